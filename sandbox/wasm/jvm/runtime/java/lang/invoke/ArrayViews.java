package java.lang.invoke;

import static java.nio.ByteBuffer_Patch.bytesOf;
import static java.nio.ByteBuffer_Patch.offsetOf;
import static java.nio.ByteBuffer_Patch.refusesWrites;

import dikast.vm.VM;
import java.nio.ByteBuffer;
import java.nio.ReadOnlyBufferException;

/**
 * Gets and sets for a call site that has checked its handle's form. Each method is short enough to be inlined.
 * `isAtomic` stands for any mode but the plain one, and demands an aligned index.
 */
public final class ArrayViews {
  private ArrayViews() {}

  public static short getShort(VarHandle handle, byte[] bytes, int index, boolean isAtomic) {
    check(bytes, index, 2, isAtomic);
    return ordered(handle, VM.shortAt(bytes, index));
  }

  public static int getInt(VarHandle handle, byte[] bytes, int index, boolean isAtomic) {
    check(bytes, index, 4, isAtomic);
    return ordered(handle, VM.intAt(bytes, index));
  }

  public static long getLong(VarHandle handle, byte[] bytes, int index, boolean isAtomic) {
    check(bytes, index, 8, isAtomic);
    return ordered(handle, VM.longAt(bytes, index));
  }

  public static void setShort(VarHandle handle, byte[] bytes, int index, short value, boolean isAtomic) {
    check(bytes, index, 2, isAtomic);
    VM.putShortAt(bytes, index, ordered(handle, value));
  }

  public static void setInt(VarHandle handle, byte[] bytes, int index, int value, boolean isAtomic) {
    check(bytes, index, 4, isAtomic);
    VM.putIntAt(bytes, index, ordered(handle, value));
  }

  public static void setLong(VarHandle handle, byte[] bytes, int index, long value, boolean isAtomic) {
    check(bytes, index, 8, isAtomic);
    VM.putLongAt(bytes, index, ordered(handle, value));
  }

  public static short getShort(VarHandle handle, ByteBuffer buffer, int index, boolean isAtomic) {
    return ordered(handle, VM.shortAt(bytesOf(buffer), toRead(buffer, index, 2, isAtomic)));
  }

  public static int getInt(VarHandle handle, ByteBuffer buffer, int index, boolean isAtomic) {
    return ordered(handle, VM.intAt(bytesOf(buffer), toRead(buffer, index, 4, isAtomic)));
  }

  public static long getLong(VarHandle handle, ByteBuffer buffer, int index, boolean isAtomic) {
    return ordered(handle, VM.longAt(bytesOf(buffer), toRead(buffer, index, 8, isAtomic)));
  }

  public static void setShort(VarHandle handle, ByteBuffer buffer, int index, short value, boolean isAtomic) {
    VM.putShortAt(bytesOf(buffer), toWrite(buffer, index, 2, isAtomic), ordered(handle, value));
  }

  public static void setInt(VarHandle handle, ByteBuffer buffer, int index, int value, boolean isAtomic) {
    VM.putIntAt(bytesOf(buffer), toWrite(buffer, index, 4, isAtomic), ordered(handle, value));
  }

  public static void setLong(VarHandle handle, ByteBuffer buffer, int index, long value, boolean isAtomic) {
    VM.putLongAt(bytesOf(buffer), toWrite(buffer, index, 8, isAtomic), ordered(handle, value));
  }

  static void check(byte[] bytes, int index, int width, boolean isAtomic) {
    if (index > bytes.length - width || index < 0) throw outside(bytes, index, width);
    if (isAtomic && (index & width - 1) != 0) throw misaligned(index);
  }

  /** Returns the index in the buffer's array. */
  static int toRead(ByteBuffer buffer, int index, int width, boolean isAtomic) {
    if (index > buffer.limit() - width || index < 0) throw outside(buffer, index, width);
    int at = offsetOf(buffer) + index;
    if (isAtomic) checkAlignment(at, index, width);
    return at;
  }

  static int toWrite(ByteBuffer buffer, int index, int width, boolean isAtomic) {
    if (refusesWrites(buffer)) throw new ReadOnlyBufferException();
    return toRead(buffer, index, width, isAtomic);
  }

  private static void checkAlignment(int at, int index, int width) {
    if ((at & width - 1) != 0) throw misaligned(index);
  }

  private static RuntimeException outside(byte[] bytes, int index, int width) {
    return new ArrayIndexOutOfBoundsException(outOfBounds(index, bytes.length - width + 1));
  }

  private static RuntimeException outside(ByteBuffer buffer, int index, int width) {
    return new IndexOutOfBoundsException(outOfBounds(index, buffer.limit() - width + 1));
  }

  private static String outOfBounds(int index, int length) {
    return "Index " + index + " out of bounds for length " + length;
  }

  private static RuntimeException misaligned(int index) {
    return new IllegalStateException("Misaligned access at index: " + index);
  }

  private static short ordered(VarHandle handle, short value) {
    return handle.isBigEndian ? Short.reverseBytes(value) : value;
  }

  private static int ordered(VarHandle handle, int value) {
    if (!handle.isBigEndian) return value;
    return Integer.rotateLeft(value & 0xff00ff00, 8) | Integer.rotateRight(value & 0x00ff00ff, 8);
  }

  private static long ordered(VarHandle handle, long value) {
    return handle.isBigEndian ? reversed(value) : value;
  }

  private static long reversed(long value) {
    long pairs = Long.rotateLeft(value & 0x0000ffff0000ffffL, 32) | value & 0xffff0000ffff0000L;
    return Long.rotateLeft(pairs & 0xff00ff00ff00ff00L, 8) | Long.rotateLeft(pairs & 0x00ff00ff00ff00ffL, 24);
  }
}
