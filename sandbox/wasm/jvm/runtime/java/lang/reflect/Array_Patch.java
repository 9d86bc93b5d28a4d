package java.lang.reflect;

import dikast.rt.Os;
import dikast.vm.Classes;
import dikast.vm.VM;

class Array_Patch {
  static Object newArray(Class<?> component, int length) {
    if (component.isPrimitive() && component == void.class) throw new IllegalArgumentException();
    if (length < 0) throw new NegativeArraySizeException(String.valueOf(length));
    return Classes.newArray(component, length);
  }

  static Object multiNewArray(Class<?> element, int[] lengths) {
    if (lengths.length == 0) throw new IllegalArgumentException("Empty dimensions array.");
    Class<?> component = element;
    for (int i = 1; i < lengths.length; i++) component = component.arrayType();
    return nested(component, lengths, 0);
  }

  static Object nested(Class<?> component, int[] lengths, int depth) {
    Object array = newArray(component, lengths[depth]);
    for (int i = 0; depth + 1 < lengths.length && i < lengths[depth]; i++)
      ((Object[]) array)[i] = nested(component.getComponentType(), lengths, depth + 1);
    return array;
  }

  static int getLength(Object array) {
    if (!array.getClass().isArray()) throw new IllegalArgumentException("Argument is not an array");
    return VM.getInt(VM.address(array) + 4);
  }

  static Object get(Object array, int index) {
    return Members.load(kindOf(array), addressOf(array, index));
  }

  static void set(Object array, int index, Object value) {
    if (array instanceof Object[] objects) objects[index] = value;
    else Members.store(kindOf(array), addressOf(array, index), value);
  }

  static int getInt(Object array, int index) { return (int) Members.unbox('I', get(array, index)); }
  static long getLong(Object array, int index) { return Members.unbox('J', get(array, index)); }
  static double getDouble(Object array, int index) { return ((Number) get(array, index)).doubleValue(); }
  static void setInt(Object array, int index, int value) { set(array, index, value); }
  static void setLong(Object array, int index, long value) { set(array, index, value); }
  static void setDouble(Object array, int index, double value) { set(array, index, value); }

  static char kindOf(Object array) {
    return array instanceof Object[] ? 'L' : array.getClass().getName().charAt(1);
  }

  static int addressOf(Object array, int index) {
    if (index < 0 || index >= getLength(array)) throw new ArrayIndexOutOfBoundsException(index);
    return Os.pointer(array) + (index << Classes.elementShift(array.getClass()));
  }
}
