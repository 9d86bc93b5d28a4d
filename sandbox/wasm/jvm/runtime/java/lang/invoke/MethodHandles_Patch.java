package java.lang.invoke;

import java.lang.invoke.VarHandle.Place;
import java.nio.ByteOrder;

class MethodHandles_Patch {
  /** Rewritten calls of `findVarHandle` do not need a lookup. */
  static MethodHandles.Lookup lookup() { return null; }
  static MethodHandles.Lookup privateLookupIn(Class<?> type, MethodHandles.Lookup caller) { return null; }

  static VarHandle arrayElementVarHandle(Class<?> arrayType) {
    return new VarHandle(Place.ELEMENT, arrayType.getComponentType(), 0);
  }

  static VarHandle byteArrayViewVarHandle(Class<?> viewType, ByteOrder order) {
    Place place = order == ByteOrder.BIG_ENDIAN ? Place.BIG_ENDIAN_BYTES : Place.LITTLE_ENDIAN_BYTES;
    return new VarHandle(place, viewType.getComponentType(), 0);
  }
}
