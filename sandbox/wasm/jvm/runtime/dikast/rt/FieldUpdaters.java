package dikast.rt;

import dikast.vm.VM;
import java.util.concurrent.atomic.AtomicIntegerFieldUpdater;
import java.util.concurrent.atomic.AtomicLongFieldUpdater;
import java.util.concurrent.atomic.AtomicReferenceFieldUpdater;

/** Field updaters without reflection. The pack's build redirects `newUpdater` here and adds the field's offset. */
public final class FieldUpdaters {
  private FieldUpdaters() {}

  private static int at(Object owner, long offset) {
    return VM.address(java.util.Objects.requireNonNull(owner)) + (int) offset;
  }

  public static <T, V> AtomicReferenceFieldUpdater<T, V> ofReference(
      Class<T> type, Class<V> valueType, String name, long offset) {
    return new AtomicReferenceFieldUpdater<>() {
      @SuppressWarnings("unchecked")
      public V get(T owner) { return (V) VM.getObject(at(owner, offset)); }
      public void set(T owner, V value) { VM.putObject(at(owner, offset), value); }
      public void lazySet(T owner, V value) { set(owner, value); }
      public boolean weakCompareAndSet(T owner, V expected, V value) { return compareAndSet(owner, expected, value); }
      public boolean compareAndSet(T owner, V expected, V value) {
        if (get(owner) != expected) return false;
        set(owner, value);
        return true;
      }
    };
  }

  public static <T> AtomicIntegerFieldUpdater<T> ofInteger(Class<T> type, String name, long offset) {
    return new AtomicIntegerFieldUpdater<>() {
      public int get(T owner) { return VM.getInt(at(owner, offset)); }
      public void set(T owner, int value) { VM.putInt(at(owner, offset), value); }
      public void lazySet(T owner, int value) { set(owner, value); }
      public boolean weakCompareAndSet(T owner, int expected, int value) {
        return compareAndSet(owner, expected, value);
      }
      public boolean compareAndSet(T owner, int expected, int value) {
        if (get(owner) != expected) return false;
        set(owner, value);
        return true;
      }
    };
  }

  public static <T> AtomicLongFieldUpdater<T> ofLong(Class<T> type, String name, long offset) {
    return new AtomicLongFieldUpdater<>() {
      public long get(T owner) { return VM.getLong(at(owner, offset)); }
      public void set(T owner, long value) { VM.putLong(at(owner, offset), value); }
      public void lazySet(T owner, long value) { set(owner, value); }
      public boolean weakCompareAndSet(T owner, long expected, long value) {
        return compareAndSet(owner, expected, value);
      }
      public boolean compareAndSet(T owner, long expected, long value) {
        if (get(owner) != expected) return false;
        set(owner, value);
        return true;
      }
    };
  }
}
