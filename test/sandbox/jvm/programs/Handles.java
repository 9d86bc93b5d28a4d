import static java.lang.invoke.MethodHandles.*;
import static java.nio.ByteOrder.*;

import java.lang.invoke.VarHandle;
import java.nio.*;
import java.util.*;
import java.util.concurrent.Callable;

/** Elements, and views of arrays and buffers, through VarHandles of every type and call sites of many. */
public class Handles {
  static final VarHandle LONGS = byteArrayViewVarHandle(long[].class, LITTLE_ENDIAN);
  static final VarHandle TEXTS = arrayElementVarHandle(String[].class);
  static final VarHandle OBJECTS = arrayElementVarHandle(Object[].class);
  static final List<Class<?>> VIEWED =
      List.of(short[].class, char[].class, int[].class, long[].class, float[].class, double[].class);

  static byte[] bytes() {
    byte[] bytes = new byte[24];
    for (int i = 0; i < bytes.length; i++) bytes[i] = (byte) (i * 37 + 150);
    return bytes;
  }

  /** An exception is shown by the capitals of its name. */
  static void show(Callable<?>... actions) {
    StringJoiner line = new StringJoiner(" ");
    for (Callable<?> action : actions)
      try {
        line.add(String.valueOf(action.call()));
      } catch (Exception e) {
        line.add(e.getClass().getSimpleName().replaceAll("[a-z]", ""));
      }
    System.out.println(line);
  }

  static void explain(Callable<?> action) {
    try {
      System.out.println(action.call());
    } catch (Exception e) {
      System.out.println(e);
    }
  }

  static Callable<Integer> after(byte[] bytes, Runnable change) {
    return () -> {
      change.run();
      return Arrays.hashCode(bytes) & 0xfff;
    };
  }

  static void viewArray(VarHandle h, byte[] b, int i) {
    show(() -> (short) h.get(b, i), () -> (int) (char) h.get(b, i), () -> (int) h.get(b, i), () -> (long) h.get(b, i),
        () -> (float) h.getAcquire(b, i), () -> (double) h.getVolatile(b, i), () -> h.getOpaque(b, i).hashCode(),
        after(b, () -> h.set(b, i, (byte) -2)), after(b, () -> h.set(b, i, (short) -300)),
        after(b, () -> h.set(b, i, '\uabcd')), after(b, () -> h.setRelease(b, i, 0x89abcdef)),
        after(b, () -> h.setVolatile(b, i, 0x0123456789abcdefL)), after(b, () -> h.setOpaque(b, i, 1.5f)),
        after(b, () -> h.set(b, i, -2.25)));
  }

  static void viewBuffer(VarHandle h, byte[] bytes, ByteBuffer b, int i) {
    show(() -> (short) h.get(b, i), () -> (int) h.get(b, i), () -> (long) h.getVolatile(b, i),
        () -> (double) h.get(b, i), after(bytes, () -> h.set(b, i, (short) -300)),
        after(bytes, () -> h.set(b, i, '\uabcd')), after(bytes, () -> h.setVolatile(b, i, 0x0123456789abcdefL)));
  }

  static void update(VarHandle h, Object holder, int i, Object x) {
    List<Callable<Object>> steps = List.of(() -> h.getAndSet(holder, i, x), () -> h.getAndAdd(holder, i, x),
        () -> h.compareAndSet(holder, i, x, x), () -> h.compareAndExchange(holder, i, h.get(holder, i), x),
        () -> h.compareAndSet(holder, i, x, x), () -> h.getAndAddRelease(holder, i, x),
        () -> h.getAndBitwiseOr(holder, i, x), () -> h.getAndBitwiseXor(holder, i, x),
        () -> h.getAndBitwiseAndAcquire(holder, i, x), () -> h.get(holder, i));
    show(steps.stream().map(step -> (Callable<?>) () -> printable(step.call())).toArray(Callable[]::new));
  }

  static Object printable(Object value) {
    return value instanceof Character character ? "#" + (int) character : value;
  }

  static void views() {
    for (Class<?> type : VIEWED)
      for (ByteOrder order : List.of(LITTLE_ENDIAN, BIG_ENDIAN)) {
        VarHandle array = byteArrayViewVarHandle(type, order), buffer = byteBufferViewVarHandle(type, order);
        byte[] bytes = bytes();
        viewArray(array, bytes(), order == BIG_ENDIAN ? 16 : 8);
        viewBuffer(buffer, bytes, ByteBuffer.wrap(bytes, 3, 16).slice(), 5);
        if (order == BIG_ENDIAN) update(array, bytes, 8, (byte) -7);
        else update(buffer, ByteBuffer.wrap(bytes), 8, (byte) -7);
      }
    VarHandle buffer = byteBufferViewVarHandle(long[].class, BIG_ENDIAN);
    for (int i : new int[] {-1, 3, 17, Integer.MAX_VALUE}) {
      byte[] bytes = bytes();
      viewArray(LONGS, bytes, i);
      viewBuffer(buffer, bytes, ByteBuffer.wrap(bytes), i);
    }
    viewArray(LONGS, new byte[2], 0);
    viewArray(LONGS, null, -1);
    viewArray(null, bytes(), 0);
    viewArray(LONGS.withInvokeExactBehavior(), bytes(), 0);
    viewArray(arrayElementVarHandle(byte[].class), bytes(), 23);
    viewArray(buffer, bytes(), 0);
    viewBuffer(buffer, null, ByteBuffer.wrap(bytes()).asReadOnlyBuffer(), 8);
    viewBuffer(buffer, null, null, 8);
  }

  static void elements() {
    Object[][] cases = {
      {new boolean[2], true}, {new byte[2], (byte) -100}, {new short[2], (short) -3}, {new char[2], '\uf000'},
      {new int[2], 'a'}, {new long[2], -5}, {new float[2], 3L}, {new double[2], 0.5f}, {new String[2], "a"},
      {new int[2], 1L}, {new int[2], null}, {new String[2], 1}, {new int[1], 1},
    };
    for (Object[] each : cases) update(arrayElementVarHandle(each[0].getClass()), each[0], 1, each[1]);

    VarHandle ints = arrayElementVarHandle(int[].class), flags = arrayElementVarHandle(boolean[].class);
    int[] numbers = {1, 2, 3};
    boolean[] truths = new boolean[2];
    String[] texts = {"a", "b"};
    ints.set(numbers, (byte) 1, 'x');
    ints.setVolatile(numbers, 2, Short.valueOf((short) 9));
    ints.getAndAdd(numbers, 0, 4);
    flags.setRelease(truths, 1, true);
    TEXTS.set(texts, 0, null);
    TEXTS.setVolatile(texts, 1, "c");
    VarHandle.fullFence();
    VarHandle longs = arrayElementVarHandle(long[].class);
    long[] sums = {1L << 40};
    show(() -> (long) longs.getAndAdd(sums, 0, -1), () -> longs.compareAndSet(sums, 0, 1, 2L),
        () -> longs.getAndSet(sums, 0, 'a'), () -> (double) longs.compareAndExchange(sums, 0, 97L, -3),
        () -> longs.weakCompareAndSet(sums, 0, -3, 4), () -> (long) longs.getAndBitwiseXor(sums, 1, 1L),
        () -> (int) longs.getAndAdd(sums, 0, 1), () -> (long) ints.getAndBitwiseOr(numbers, 0, -8), () -> sums[0]);
    show(() -> Arrays.toString(numbers), () -> (double) ints.get(numbers, 1), () -> (Integer) ints.get(numbers, 0),
        () -> (Long) ints.get(numbers, 0), () -> (int) ints.get(numbers, 0L), () -> (int) ints.get(numbers, 3),
        () -> (boolean) flags.get(truths, 1), () -> (String) TEXTS.get(texts, 0), () -> (String) OBJECTS.get(texts, 1),
        () -> (Integer) TEXTS.get(texts, 1), () -> (int) TEXTS.get(texts, 1), () -> TEXTS.get(new Object[1], 0),
        () -> (long) OBJECTS.get(new Object[] {1}, 0), after(null, () -> TEXTS.set(texts, 0, (Object) 1)),
        after(null, () -> OBJECTS.set(texts, 0, 1)), after(null, () -> OBJECTS.set((Object[]) texts, 0, numbers)));
  }

  public static void main(String[] args) {
    views();
    elements();
    explain(() -> (long) LONGS.get(bytes(), 17));
    explain(() -> (long) LONGS.getVolatile(bytes(), 4));
    explain(() -> (int) LONGS.get(bytes(), 0));
    explain(() -> LONGS.get(bytes()));
    explain(() -> LONGS.withInvokeExactBehavior().get(bytes(), 0));
    explain(() -> (double) LONGS.withInvokeExactBehavior().withInvokeBehavior().get(bytes(), 0));
    explain(() -> (int) byteBufferViewVarHandle(int[].class, BIG_ENDIAN).get(ByteBuffer.allocate(9).limit(5), 2));
    explain(() -> byteArrayViewVarHandle(byte[].class, BIG_ENDIAN));
    explain(() -> arrayElementVarHandle(int.class));
    explain(() -> LONGS + " " + TEXTS.varType());
  }
}
