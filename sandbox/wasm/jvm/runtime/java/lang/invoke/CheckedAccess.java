package java.lang.invoke;

import static java.lang.invoke.VarHandle.*;

import dikast.vm.VM;
import java.nio.ByteBuffer;
import java.nio.ByteBuffer_Patch;
import java.util.Arrays;
import java.util.Objects;
import java.util.StringJoiner;

/** Any access to an array or a buffer through a VarHandle, with the JVM's checks and conversions. */
public final class CheckedAccess {
  private CheckedAccess() {}

  /** Each of these kinds widens to those after it. So does a char, from `I` on. */
  private static final String NUMBERS = "BSIJFD";
  private static final String KINDS = NUMBERS + "CZ";
  private static final Class<?>[] BOXES = {
    Byte.class, Short.class, Integer.class, Long.class, Float.class, Double.class, Character.class, Boolean.class,
  };

  /**
   * @param called the types of the call's arguments, and then that of its result.
   * @param arguments boxed, as the result is.
   */
  public static Object invoke(VarHandle handle, String mode, int operation, Class<?>[] called, Object[] arguments) {
    checkTypes(handle, mode, operation, called);
    Object holder = handle.holder.cast(arguments[0]);
    int index = (Integer) converted(arguments[1], int.class);
    for (int i = 2; i < arguments.length; i++) arguments[i] = converted(arguments[i], handle.type);

    boolean isAtomic = !mode.equals("get") && !mode.equals("set");
    if (holder instanceof ByteBuffer buffer) {
      if (operation == GET) index = ArrayViews.toRead(buffer, index, handle.width, isAtomic);
      else index = ArrayViews.toWrite(buffer, index, handle.width, isAtomic);
      holder = ByteBuffer_Patch.bytesOf(buffer);
    } else if (handle.place != Place.ELEMENT) ArrayViews.check((byte[]) holder, index, handle.width, isAtomic);
    else if (holder instanceof Object[] array && operation != GET)
      checkStore(array, index, arguments[arguments.length - 1]);

    Object old = access(handle, operation, holder, index, arguments);
    Class<?> result = called[called.length - 1];
    return result == void.class ? null : converted(old, result);
  }

  private static void checkStore(Object[] array, int index, Object value) {
    Class<?> component = array.getClass().getComponentType();
    if (index >= 0 && index < array.length && value != null && !component.isInstance(value))
      throw new ArrayStoreException();
  }

  private static Object access(VarHandle handle, int operation, Object holder, int index, Object[] arguments) {
    if (operation == GET_AND_ADD) {
      if (arguments[2] instanceof Float step) return getAndAdd((float[]) holder, index, step);
      if (arguments[2] instanceof Double step) return getAndAdd((double[]) holder, index, step);
    }
    long first = arguments.length > 2 ? bitsOf(arguments[2], handle.kind) : 0;
    long second = arguments.length > 3 ? bitsOf(arguments[3], handle.kind) : 0;
    long old = handle.access(holder, index, first, second, operation);
    return valueOf(old, operation == COMPARE_AND_SET ? 'Z' : handle.kind);
  }

  private static float getAndAdd(float[] array, int index, float step) {
    float old = array[index];
    array[index] = old + step;
    return old;
  }

  private static double getAndAdd(double[] array, int index, double step) {
    double old = array[index];
    array[index] = old + step;
    return old;
  }

  private static long bitsOf(Object value, char kind) {
    return switch (kind) {
      case 'L' -> VM.address(value);
      case 'Z' -> (Boolean) value ? 1 : 0;
      case 'C' -> (short) (char) (Character) value;
      case 'F' -> Float.floatToRawIntBits((Float) value);
      case 'D' -> Double.doubleToRawLongBits((Double) value);
      default -> ((Number) value).longValue();
    };
  }

  private static Object valueOf(long bits, char kind) {
    return switch (kind) {
      case 'L' -> VM.object((int) bits);
      case 'Z' -> bits != 0;
      case 'C' -> (char) bits;
      case 'B' -> (byte) bits;
      case 'S' -> (short) bits;
      case 'I' -> (int) bits;
      case 'F' -> Float.intBitsToFloat((int) bits);
      case 'D' -> Double.longBitsToDouble(bits);
      default -> bits;
    };
  }

  private static void checkTypes(VarHandle handle, String mode, int operation, Class<?>[] called) {
    Class<?>[] declared = typesOf(handle, mode, operation);
    if (handle.hasInvokeExactBehavior() && !Arrays.equals(declared, called))
      throw new WrongMethodTypeException("handle's method type " + text(declared) + " but found " + text(called));
    if (!supports(handle, mode, operation)) throw new UnsupportedOperationException();

    int last = declared.length - 1;
    boolean fits = called.length == declared.length && converts(declared[last], called[last]);
    for (int i = 0; fits && i < last; i++) fits = converts(called[i], declared[i]);
    if (fits) return;
    String from = text(declared, "VarHandle"), to = text(called, "VarHandle");
    throw new WrongMethodTypeException("cannot convert MethodHandle" + from + " to " + to);
  }

  private static Class<?>[] typesOf(VarHandle handle, String mode, int operation) {
    Class<?> holder = handle.holder, type = handle.type;
    return switch (operation) {
      case GET -> new Class<?>[] {holder, int.class, type};
      case COMPARE_AND_SET -> new Class<?>[] {holder, int.class, type, type, boolean.class};
      case COMPARE_AND_EXCHANGE -> new Class<?>[] {holder, int.class, type, type, type};
      default -> new Class<?>[] {holder, int.class, type, mode.charAt(0) == 's' ? void.class : type};
    };
  }

  private static boolean supports(VarHandle handle, String mode, int operation) {
    if (operation == GET || mode.charAt(0) == 's') return true;
    boolean isView = handle.place != Place.ELEMENT;
    String kinds;
    if (operation < GET_AND_ADD) kinds = isView ? "IJFD" : "BSIJFDCZL";
    else if (operation == GET_AND_ADD) kinds = isView ? "IJ" : "BSIJFDC";
    else kinds = isView ? "IJ" : "BSIJCZ";
    return kinds.indexOf(handle.kind) >= 0;
  }

  private static String text(Class<?>[] types, String... leading) {
    StringJoiner parameters = new StringJoiner(",", "(", ")");
    for (String name : leading) parameters.add(name);
    for (int i = 0; i < types.length - 1; i++) parameters.add(types[i].getSimpleName());
    return parameters + types[types.length - 1].getSimpleName();
  }

  /** Whether a value of one type may turn out to be one of the other. */
  private static boolean converts(Class<?> from, Class<?> to) {
    if (from == to || to == void.class) return true;
    if (from == void.class) return false;
    if (from.isPrimitive())
      return to.isPrimitive() ? widens(kindOf(from), kindOf(to)) : to.isAssignableFrom(boxOf(from));
    return !to.isPrimitive() || from.isAssignableFrom(boxOf(to)) || widens(kindIn(from), kindOf(to));
  }

  private static Object converted(Object value, Class<?> to) {
    if (!to.isPrimitive()) return to.cast(value);
    char from = kindIn(Objects.requireNonNull(value).getClass()), kind = kindOf(to);
    if (from == kind || !widens(from, kind)) return boxOf(to).cast(value);
    Number number = value instanceof Character character ? Integer.valueOf(character) : (Number) value;
    if (kind == 'F') return number.floatValue();
    if (kind == 'D') return number.doubleValue();
    return valueOf(number.longValue(), kind);
  }

  private static boolean widens(char from, char to) {
    int rank = NUMBERS.indexOf(from == 'C' ? 'I' : from);
    return from == to || rank >= 0 && rank <= NUMBERS.indexOf(to);
  }

  private static Class<?> boxOf(Class<?> primitive) {
    return BOXES[KINDS.indexOf(kindOf(primitive))];
  }

  /** The kind that a class boxes, or `L`. */
  private static char kindIn(Class<?> box) {
    for (int i = 0; i < BOXES.length; i++) if (BOXES[i] == box) return KINDS.charAt(i);
    return 'L';
  }
}
