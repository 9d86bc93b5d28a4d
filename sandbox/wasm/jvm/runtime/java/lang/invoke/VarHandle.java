package java.lang.invoke;

import dikast.rt.Os;
import dikast.vm.VM;
import java.lang.reflect.Array;
import java.util.Objects;

/**
 * A field or an array element. With one thread, the access modes differ only in what they compute. The pack's build
 * rewrites the library's calls of a VarHandle into calls of `access`.
 */
public final class VarHandle {
  // The build tool's VarHandleCalls uses the same numbers.
  private static final int GET = 0;
  private static final int SET = 1;
  private static final int COMPARE_AND_SET = 2;
  private static final int COMPARE_AND_EXCHANGE = 3;
  private static final int GET_AND_ADD = 4;
  private static final int GET_AND_OR = 5;
  private static final int GET_AND_AND = 6;

  enum Place { FIELD, ELEMENT, LITTLE_ENDIAN_BYTES, BIG_ENDIAN_BYTES }

  private final Place place;
  private final int width;
  private final int offset;

  VarHandle(Place place, Class<?> type, int offset) {
    this.place = place;
    this.offset = offset;
    if (type == long.class || type == double.class) width = 8;
    else if (type == short.class || type == char.class) width = 2;
    else width = type == byte.class || type == boolean.class ? 1 : 4;
  }

  public static VarHandle ofField(
      MethodHandles.Lookup lookup, Class<?> owner, String name, Class<?> type, long offset) {
    return new VarHandle(Place.FIELD, type, (int) offset);
  }

  public static void fullFence() {}
  public static void acquireFence() {}
  public static void releaseFence() {}
  public static void loadLoadFence() {}
  public static void storeStoreFence() {}

  public VarHandle withInvokeExactBehavior() { return this; }

  /** Values are raw bits, and references are addresses. */
  public long access(Object owner, int index, long first, long second, int operation) {
    int address = addressIn(Objects.requireNonNull(owner), index);
    long old = load(address);
    switch (operation) {
      case GET -> {}
      case SET -> store(address, first);
      case COMPARE_AND_SET, COMPARE_AND_EXCHANGE -> {
        if (old == first) store(address, second);
        if (operation == COMPARE_AND_SET) return old == first ? 1 : 0;
      }
      case GET_AND_ADD -> store(address, old + first);
      case GET_AND_OR -> store(address, old | first);
      case GET_AND_AND -> store(address, old & first);
      default -> store(address, old ^ first);
    }
    return old;
  }

  private int addressIn(Object owner, int index) {
    if (place == Place.FIELD) return VM.address(owner) + offset;
    int length = Array.getLength(owner) - (place == Place.ELEMENT ? 0 : width - 1);
    if (index < 0 || index >= length)
      throw new ArrayIndexOutOfBoundsException("Index " + index + " out of bounds for length " + length);
    return Os.pointer(owner) + (place == Place.ELEMENT ? index * width : index);
  }

  private long ordered(long bits) {
    return place == Place.BIG_ENDIAN_BYTES ? Long.reverseBytes(bits) >> 64 - 8 * width : bits;
  }

  private long load(int address) {
    return ordered(switch (width) {
      case 1 -> VM.getByte(address);
      case 2 -> VM.getShort(address);
      case 4 -> VM.getInt(address);
      default -> VM.getLong(address);
    });
  }

  private void store(int address, long value) {
    long bits = ordered(value);
    switch (width) {
      case 1 -> VM.putByte(address, (byte) bits);
      case 2 -> VM.putShort(address, (short) bits);
      case 4 -> VM.putInt(address, (int) bits);
      default -> VM.putLong(address, bits);
    }
  }
}
