package java.lang.invoke;

import java.lang.invoke.VarHandle.Place;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

class MethodHandles_Patch {
  /** Rewritten calls of `findVarHandle` do not need a lookup. */
  static MethodHandles.Lookup lookup() { return null; }
  static MethodHandles.Lookup privateLookupIn(Class<?> type, MethodHandles.Lookup caller) { return null; }

  static VarHandle arrayElementVarHandle(Class<?> arrayType) {
    return new VarHandle(Place.ELEMENT, arrayType, componentOf(arrayType), 0, false);
  }

  static VarHandle byteArrayViewVarHandle(Class<?> viewType, ByteOrder order) {
    return view(byte[].class, viewType, order);
  }

  static VarHandle byteBufferViewVarHandle(Class<?> viewType, ByteOrder order) {
    return view(ByteBuffer.class, viewType, order);
  }

  private static VarHandle view(Class<?> holder, Class<?> viewType, ByteOrder order) {
    Place place = order.equals(ByteOrder.BIG_ENDIAN) ? Place.BIG_ENDIAN_BYTES : Place.LITTLE_ENDIAN_BYTES;
    Class<?> type = componentOf(viewType);
    if (!type.isPrimitive() || type == byte.class || type == boolean.class) throw new UnsupportedOperationException();
    return new VarHandle(place, holder, type, 0, false);
  }

  private static Class<?> componentOf(Class<?> arrayType) {
    if (!arrayType.isArray()) throw new IllegalArgumentException("not an array: " + arrayType);
    return arrayType.getComponentType();
  }
}
