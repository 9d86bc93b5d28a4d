package java.util.concurrent;

class ConcurrentHashMap_Patch {
  /** The original reads generic signatures, which are not kept. Other keys that collide are searched one by one. */
  static Class<?> comparableClassFor(Object key) {
    return key instanceof String || key instanceof Long ? key.getClass() : null;
  }
}
