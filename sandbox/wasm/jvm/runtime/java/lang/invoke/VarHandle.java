package java.lang.invoke;

import dikast.rt.Os;
import dikast.vm.VM;
import java.lang.reflect.Array;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;

/**
 * A field, an array element, or a number among bytes. With one thread, the access modes differ only in what they
 * compute. The pack's build rewrites the library's calls of a VarHandle into calls of `access`, and the translator
 * links those of a submission to `ArrayViews` and `CheckedAccess`.
 */
public final class VarHandle {
  // The build tool's VarHandleCalls and the translator's var-handles.ts use the same numbers.
  static final int GET = 0;
  static final int SET = 1;
  static final int COMPARE_AND_SET = 2;
  static final int COMPARE_AND_EXCHANGE = 3;
  static final int GET_AND_ADD = 4;
  static final int GET_AND_OR = 5;
  static final int GET_AND_AND = 6;

  enum Place { FIELD, ELEMENT, LITTLE_ENDIAN_BYTES, BIG_ENDIAN_BYTES }

  final Place place;
  /** The class of the object, array or buffer that has the variable. */
  final Class<?> holder;
  final Class<?> type;
  /** The first character of the type's descriptor. */
  final char kind;
  final int width;
  final boolean isBigEndian;
  /** What a call site compares before it takes its fast path: the sort of holder, and the kind. */
  final int form;
  /** The same for a call site whose types need a conversion. It is 0 if the handle refuses conversions. */
  final int convertingForm;
  private final int offset;

  VarHandle(Place place, Class<?> holder, Class<?> type, int offset, boolean isExact) {
    this.place = place;
    this.holder = holder;
    this.type = type;
    this.offset = offset;
    kind = kindOf(type);
    width = kind == 'J' || kind == 'D' ? 8 : kind == 'S' || kind == 'C' ? 2 : kind == 'B' || kind == 'Z' ? 1 : 4;
    isBigEndian = place == Place.BIG_ENDIAN_BYTES;
    int sort = place == Place.FIELD ? 0 : place == Place.ELEMENT ? 1 : holder == ByteBuffer.class ? 3 : 2;
    form = sort << 8 | kind;
    convertingForm = isExact ? 0 : form;
  }

  static char kindOf(Class<?> type) {
    if (!type.isPrimitive()) return 'L';
    return type == long.class ? 'J' : type == boolean.class ? 'Z' : (char) (type.getName().charAt(0) - 'a' + 'A');
  }

  public static VarHandle ofField(
      MethodHandles.Lookup lookup, Class<?> owner, String name, Class<?> type, long offset) {
    return new VarHandle(Place.FIELD, owner, type, (int) offset, false);
  }

  public static void fullFence() {}
  public static void acquireFence() {}
  public static void releaseFence() {}
  public static void loadLoadFence() {}
  public static void storeStoreFence() {}

  public boolean hasInvokeExactBehavior() { return convertingForm == 0; }
  public VarHandle withInvokeExactBehavior() { return withBehavior(true); }
  public VarHandle withInvokeBehavior() { return withBehavior(false); }
  public Class<?> varType() { return type; }
  public String toString() { return "VarHandle[varType=" + type.getName() + ", coord=" + coordinateTypes() + "]"; }

  public List<Class<?>> coordinateTypes() {
    return place == Place.FIELD ? List.of(holder) : List.of(holder, int.class);
  }

  private VarHandle withBehavior(boolean isExact) {
    return isExact == hasInvokeExactBehavior() ? this : new VarHandle(place, holder, type, offset, isExact);
  }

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
    return isBigEndian ? Long.reverseBytes(bits) >> 64 - 8 * width : bits;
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
