package jdk.internal.misc;

import dikast.rt.Os;
import dikast.rt.Platform;
import dikast.vm.Classes;
import dikast.vm.Layout;
import dikast.vm.VM;

class UnsafeConstants_Patch {
  static final int ADDRESS_SIZE0 = 4;
  static final int PAGE_SIZE = 65_536;
  static final boolean BIG_ENDIAN = false;
  static final boolean UNALIGNED_ACCESS = true;
}

/** With one thread, volatile and atomic accesses are plain ones. */
class Unsafe_Patch {
  static final int ARRAY_BOOLEAN_BASE_OFFSET = Layout.ELEMENTS;
  static final int ARRAY_BOOLEAN_INDEX_SCALE = 1;
  static final int ARRAY_BYTE_BASE_OFFSET = Layout.ELEMENTS;
  static final int ARRAY_BYTE_INDEX_SCALE = 1;
  static final int ARRAY_SHORT_BASE_OFFSET = Layout.ELEMENTS;
  static final int ARRAY_SHORT_INDEX_SCALE = 2;
  static final int ARRAY_CHAR_BASE_OFFSET = Layout.ELEMENTS;
  static final int ARRAY_CHAR_INDEX_SCALE = 2;
  static final int ARRAY_INT_BASE_OFFSET = Layout.ELEMENTS;
  static final int ARRAY_INT_INDEX_SCALE = 4;
  static final int ARRAY_LONG_BASE_OFFSET = Layout.ELEMENTS;
  static final int ARRAY_LONG_INDEX_SCALE = 8;
  static final int ARRAY_FLOAT_BASE_OFFSET = Layout.ELEMENTS;
  static final int ARRAY_FLOAT_INDEX_SCALE = 4;
  static final int ARRAY_DOUBLE_BASE_OFFSET = Layout.ELEMENTS;
  static final int ARRAY_DOUBLE_INDEX_SCALE = 8;
  static final int ARRAY_OBJECT_BASE_OFFSET = Layout.ELEMENTS;
  static final int ARRAY_OBJECT_INDEX_SCALE = 4;

  static int at(Object base, long offset) { return VM.address(base) + (int) offset; }

  boolean getBoolean(Object base, long offset) { return getByte(base, offset) != 0; }
  void putBoolean(Object base, long offset, boolean x) { putByte(base, offset, (byte) (x ? 1 : 0)); }
  boolean getBooleanVolatile(Object base, long offset) { return getByte(base, offset) != 0; }
  void putBooleanVolatile(Object base, long offset, boolean x) { putByte(base, offset, (byte) (x ? 1 : 0)); }
  byte getByte(Object base, long offset) { return VM.getByte(at(base, offset)); }
  void putByte(Object base, long offset, byte x) { VM.putByte(at(base, offset), x); }
  byte getByteVolatile(Object base, long offset) { return VM.getByte(at(base, offset)); }
  void putByteVolatile(Object base, long offset, byte x) { VM.putByte(at(base, offset), x); }
  short getShort(Object base, long offset) { return VM.getShort(at(base, offset)); }
  void putShort(Object base, long offset, short x) { VM.putShort(at(base, offset), x); }
  short getShortUnaligned(Object base, long offset) { return VM.getShort(at(base, offset)); }
  void putShortUnaligned(Object base, long offset, short x) { VM.putShort(at(base, offset), x); }
  char getChar(Object base, long offset) { return VM.getChar(at(base, offset)); }
  void putChar(Object base, long offset, char x) { VM.putChar(at(base, offset), x); }
  char getCharUnaligned(Object base, long offset) { return VM.getChar(at(base, offset)); }
  void putCharUnaligned(Object base, long offset, char x) { VM.putChar(at(base, offset), x); }
  int getInt(Object base, long offset) { return VM.getInt(at(base, offset)); }
  void putInt(Object base, long offset, int x) { VM.putInt(at(base, offset), x); }
  int getIntVolatile(Object base, long offset) { return VM.getInt(at(base, offset)); }
  void putIntVolatile(Object base, long offset, int x) { VM.putInt(at(base, offset), x); }
  int getIntUnaligned(Object base, long offset) { return VM.getInt(at(base, offset)); }
  void putIntUnaligned(Object base, long offset, int x) { VM.putInt(at(base, offset), x); }
  long getLong(Object base, long offset) { return VM.getLong(at(base, offset)); }
  void putLong(Object base, long offset, long x) { VM.putLong(at(base, offset), x); }
  long getLongVolatile(Object base, long offset) { return VM.getLong(at(base, offset)); }
  void putLongVolatile(Object base, long offset, long x) { VM.putLong(at(base, offset), x); }
  long getLongUnaligned(Object base, long offset) { return VM.getLong(at(base, offset)); }
  void putLongUnaligned(Object base, long offset, long x) { VM.putLong(at(base, offset), x); }
  float getFloat(Object base, long offset) { return VM.getFloat(at(base, offset)); }
  void putFloat(Object base, long offset, float x) { VM.putFloat(at(base, offset), x); }
  double getDouble(Object base, long offset) { return VM.getDouble(at(base, offset)); }
  void putDouble(Object base, long offset, double x) { VM.putDouble(at(base, offset), x); }
  Object getReference(Object base, long offset) { return VM.getObject(at(base, offset)); }
  void putReference(Object base, long offset, Object x) { VM.putObject(at(base, offset), x); }
  Object getReferenceVolatile(Object base, long offset) { return VM.getObject(at(base, offset)); }
  void putReferenceVolatile(Object base, long offset, Object x) { VM.putObject(at(base, offset), x); }

  int compareAndExchangeInt(Object base, long offset, int expected, int x) {
    int old = getInt(base, offset);
    if (old == expected) putInt(base, offset, x);
    return old;
  }

  boolean compareAndSetInt(Object base, long offset, int expected, int x) {
    return compareAndExchangeInt(base, offset, expected, x) == expected;
  }

  long compareAndExchangeLong(Object base, long offset, long expected, long x) {
    long old = getLong(base, offset);
    if (old == expected) putLong(base, offset, x);
    return old;
  }

  boolean compareAndSetLong(Object base, long offset, long expected, long x) {
    return compareAndExchangeLong(base, offset, expected, x) == expected;
  }

  Object compareAndExchangeReference(Object base, long offset, Object expected, Object x) {
    Object old = getReference(base, offset);
    if (old == expected) putReference(base, offset, x);
    return old;
  }

  boolean compareAndSetReference(Object base, long offset, Object expected, Object x) {
    return compareAndExchangeReference(base, offset, expected, x) == expected;
  }

  int arrayBaseOffset0(Class<?> type) { return Layout.ELEMENTS; }
  int arrayIndexScale0(Class<?> type) { return 1 << Classes.elementShift(type); }
  long objectFieldOffset0(java.lang.reflect.Field field) { return field.place; }
  void ensureClassInitialized0(Class<?> type) { Classes.initialize(type); }
  Object allocateInstance(Class<?> type) { return Classes.allocate(type); }
  void throwException(Throwable thrown) { VM.raise(thrown); }
  void fullFence() {}
  void unpark(Object thread) {}
  void setMemory0(Object base, long offset, long bytes, byte x) { VM.fill(at(base, offset), x, (int) bytes); }

  void copyMemory0(Object source, long from, Object target, long to, long bytes) {
    VM.copy(at(target, to), at(source, from), (int) bytes);
  }

  void copySwapMemory0(Object source, long from, Object target, long to, long bytes, long width) {
    copyMemory0(source, from, target, to, bytes);
    for (long element = to; element < to + bytes; element += width) {
      for (long low = element, high = element + width - 1; low < high; low++, high--) {
        byte first = getByte(target, low);
        putByte(target, low, getByte(target, high));
        putByte(target, high, first);
      }
    }
  }

  void park(boolean isAbsolute, long time) {
    if (!isAbsolute && time == 0) throw Platform.deadlock();
    Os.sleep(isAbsolute ? time * 1_000_000 - Os.wallNanos() : time);
  }
}
