import java.util.*;
import java.util.function.*;

/** The corners of the JVM's instructions. Semantics.out is what HotSpot prints. */
public class Semantics {
  static final int[] INTS = {0, 1, -1, 7, -7, 33, 65, Integer.MIN_VALUE, Integer.MAX_VALUE};
  static final long[] LONGS = {0, 1, -1, 7, -7, 1L << 40, Long.MIN_VALUE, Long.MAX_VALUE};
  static final double[] DOUBLES = {
    0.0, -0.0, 1, -2.5, 0.1, 3e9, -1e19, 1e300, 4.9e-324, 3e-310, Double.NaN, Double.NEGATIVE_INFINITY
  };
  static long hash;
  static int counter;
  long wide;
  byte narrow;
  Semantics next;

  static void mix(long... values) {
    for (long value : values) hash = hash * 1000003 + value;
  }

  static void mixReal(double... values) {
    for (double value : values) mix(Double.doubleToLongBits(value));
  }

  static int bit(boolean condition) {
    return condition ? 1 : 0;
  }

  static void report(String what) {
    System.out.println(what + " " + hash);
    hash = 0;
  }

  static void arithmetic() {
    for (int a : INTS)
      for (int b : INTS) {
        mix(a + b, a - b, a * b, a << b, a >> b, a >>> b, a & b, a | b, a ^ b, -a, (byte) a, (char) a, (short) a);
        mix(Math.min(a, b), Math.max(a, b), Math.abs(a), Integer.rotateLeft(a, b), Integer.numberOfLeadingZeros(a));
        mix(a / 7, a % 7, a / -1, a % -1, bit(a < b), bit(a >= b), Integer.compare(a, b));
        if (b != 0) mix(a / b, a % b, Math.floorMod(a, b));
      }
    report("int");
    for (long a : LONGS)
      for (long b : LONGS) {
        mix(a + b, a - b, a * b, a << b, a >> b, a >>> b, -a, (int) a, Long.compare(a, b), Long.bitCount(a), a / -1);
        mix(bit(a < b), bit(a <= b), bit(a > b), bit(a != b), Long.rotateRight(a, (int) b), Math.abs(a), Math.max(a, b));
        mixReal(a, (float) a);
        if (b != 0) mix(a / b, a % b);
      }
    report("long");
    for (double a : DOUBLES)
      for (double b : DOUBLES) {
        float f = (float) a, g = (float) b;
        mixReal(a + b, a - b, a * b, a / b, a % b, -a, f + g, f / g, f % g, Math.min(a, b), Math.max(f, g));
        mixReal(Math.sqrt(a), Math.floor(a), Math.ceil(a), Math.rint(a), Math.abs(f));
        mix((int) a, (long) a, (int) f, (long) f, Math.round(a), bit(a < b), bit(a <= b), bit(a > b), bit(a >= b));
        mix(bit(a == b), bit(a != b), bit(!(a < b)), bit(!(f >= g)), bit(f < g), bit(f == g));
      }
    report("real");
  }

  static int bump() {
    return ++counter;
  }

  static void evaluationOrder() {
    int[] a = {1, 2, 3, 4};
    int i = 0;
    a[i++] = a[i] + (a[i] = 9) + a[i++] + i;
    mix(a[0], a[1], i, i + (i = 5) + i, counter + bump() + counter);
    Semantics s = new Semantics();
    long[] longs = new long[2];
    mix(s.wide++ + ++s.wide, longs[1] += s.wide--, longs[1]++, s.narrow -= 200, s.wide = longs[0] = 7);
    mix(a[3] + (i > 0 ? a[3]++ : bump()) + a[3], i += 30000, i -= 200);
    report("order");
  }

  static void attempt(String what, Runnable action) {
    try {
      action.run();
      System.out.println(what + ": fine");
    } catch (NullPointerException | ClassCastException e) {
      System.out.println(what + ": " + e.getClass().getName());
    } catch (RuntimeException | LinkageError | StackOverflowError e) {
      System.out.println(what + ": " + e + (e.getCause() == null ? "" : " from " + e.getCause()));
    }
  }

  static class Broken {
    static int value = 1 / (counter - counter);
  }

  static int endless(int depth) {
    return endless(depth + 1) + 1;
  }

  static void checks() {
    int[] none = null, three = new int[3];
    Object[] strings = new String[2];
    attempt("index", () -> three[3]++);
    attempt("negative index", () -> mix(three[-1]));
    attempt("null array", () -> mix(none[0]));
    attempt("null length", () -> mix(none.length));
    attempt("null field", () -> new Semantics().next.wide = 1);
    attempt("null call", () -> new Semantics().next.hashCode());
    attempt("null throw", () -> { throw null; });
    attempt("division", () -> mix(1L % three[0]));
    attempt("size", () -> mix(new int[2][three[0] - 1].length));
    attempt("cast", () -> mix((Integer) (Object) "x"));
    attempt("null cast", () -> mix(bit((Comparable<?>) strings[0] == null)));
    attempt("array cast", () -> mix(((Integer[]) strings).length));
    attempt("store", () -> strings[0] = 1);
    attempt("library store", () -> Arrays.fill(strings, 1));
    attempt("copy", () -> System.arraycopy(three, 1, three, 0, 3));
    attempt("copy store", () -> System.arraycopy(new Object[] {"a"}, 0, strings, 0, 1));
    attempt("initializer", () -> mix(Broken.value));
    attempt("overflow", () -> endless(0));
    for (int length = 0; length < 50; length++)
      for (int to = 0; to < 5; to++) {
        byte[] bytes = new byte[60];
        for (int i = 0; i < bytes.length; i++) bytes[i] = (byte) i;
        System.arraycopy(bytes, 2, bytes, to, length);
        mix(Arrays.hashCode(bytes));
      }
    report("copies");
  }

  static int nested(int kind) {
    int state = 0;
    outer:
    for (int i = 0; i < 3; i++) {
      try {
        try {
          state += 1;
          if (kind == 0) continue outer;
          if (kind == 1) break;
          if (kind == 2) return state;
          state += 10 / (kind - 3);
          if (kind == 4) throw new IllegalStateException();
        } catch (ArithmeticException e) {
          state += 100;
          if (i == 1) throw new IllegalArgumentException();
        } finally {
          state *= 2;
        }
      } catch (IllegalStateException | IllegalArgumentException e) {
        synchronized (INTS) {
          state += 1000;
        }
      }
    }
    return state;
  }

  static int switches(int key) {
    switch (key) {
      case Integer.MIN_VALUE: return 1;
      case -7: key++;
      case 0: case 1: case 2: case 4: return key;
      case 65: case 1000000: break;
      case Integer.MAX_VALUE: return 2;
      default: return switch ("k" + key) { case "k7", "Aa" -> 3; case "BB" -> 4; default -> 5; };
    }
    return 6;
  }

  sealed interface Shape {}

  record Circle(double radius, String name) implements Shape {}

  record Box(long side, char mark, int[] none) implements Shape {}

  enum Unit implements Shape { SMALL, LARGE { public String toString() { return "large"; } } }

  static String describe(Object value) {
    return switch (value) {
      case null -> "null";
      case Circle(double radius, String name) when radius > 1 -> name;
      case Unit unit when unit == Unit.SMALL -> "small";
      case Shape shape -> switch (shape) { case Unit.LARGE -> "constant"; default -> shape.toString(); };
      case Integer number -> switch (number) { case 1 -> "one"; case Integer other -> "many"; };
      case int[][] table -> "table";
      case CharSequence[] texts -> "texts";
      default -> value.getClass().getName();
    };
  }

  interface Greeter {
    default String greet() { return "hello"; }
  }

  interface Loud extends Greeter {
    default String greet() { return Greeter.super.greet() + "!"; }
  }

  static class Base implements Greeter {
    static { System.out.println("Base is initialized"); }
  }

  static class Derived extends Base implements Loud, Cloneable {
    static { System.out.println("Derived is initialized"); }
    int[] shared = {1};

    Derived copy() throws CloneNotSupportedException { return (Derived) clone(); }
  }

  /** Its methods have the names of package-private ones of the superclass, and must not override them. */
  static class Table extends HashMap<Integer, Integer> {
    void reinitialize() { throw new IllegalStateException(); }

    public Integer get(Object key) { return getOrDefault(key, -1); }
  }

  static void dispatch() throws Exception {
    Object[] values = {null, new Circle(2, "big"), new Circle(-0.0, null), new Box(1L << 40, 'x', null), Unit.SMALL,
      Unit.LARGE, 1, 2, new int[1][1], new String[0], new long[0], new Object[0][]};
    for (Object value : values) System.out.println(describe(value));
    System.out.println(new Circle(2, "big").equals(values[1]) + " " + values[3].hashCode() + " " + EnumSet.allOf(Unit.class));
    Derived derived = new Derived();
    System.out.println(derived.greet() + new Base().greet() + (derived.copy().shared == derived.shared));
    Table table = new Table();
    table.put(1, 2);
    System.out.println(Collections.unmodifiableMap((Table) table.clone()).get(5));
    List<Integer> squares = new AbstractList<>() {
      public Integer get(int i) { return i * i; }
      public int size() { return 4; }
    };
    ToLongFunction<Integer> widened = Integer::intValue;
    Function<Integer, Object> made = long[]::new;
    BiFunction<Integer, Integer, Long> boxed = Long::sum;
    System.out.println(squares + " " + widened.applyAsLong(-3) + describe(made.apply(2)) + boxed.apply(1, 2) + 'c' + 1.5f);
    Object grid = java.lang.reflect.Array.newInstance(Box[][].class, 2);
    System.out.println(describe(grid) + (grid instanceof Shape[][][]) + (grid instanceof Shape[][]) + ("true" == "" + true));
  }

  static Semantics chain(int length) {
    Semantics head = null;
    for (int i = 0; i < length; i++) {
      Semantics link = new Semantics();
      link.wide = new long[i % 100 + 1].length;
      link.next = head;
      head = link;
    }
    return head;
  }

  static long sum(Semantics first, Semantics second, int depth) {
    long total = depth == 0 ? 0 : sum(chain(300), chain(300), depth - 1);
    for (Semantics link = first; link != null; link = link.next) total += link.wide;
    for (; second != null; second = second.next) total += second.wide;
    return total;
  }

  /** Much more is allocated than fits into memory, while temporaries, handlers and old objects hold references. */
  static void collection() {
    Object[] kept = new Object[3000];
    Random random = new Random(1);
    for (int i = 0; i < 200000; i++) {
      int at = random.nextInt(kept.length);
      if (kept[at] instanceof int[] old) mix(old.length, old[0], old[old.length - 1]);
      else if (kept[at] != null) mix(kept[at].hashCode());
      int[] fresh = new int[1 + random.nextInt(i % 50 == 0 ? 30000 : 200)];
      mix(fresh[0], fresh[fresh.length - 1]);
      Arrays.fill(fresh, i);
      String name = "n" + i;
      try {
        kept[at] = i % 3 == 0 ? List.of(name, i + "!") : fresh;
        if (i % 100 == 0) mix(fresh[-1]);
      } catch (IndexOutOfBoundsException e) {
        mix(name.hashCode());
      }
    }
    mix(sum(chain(400000), chain(10), 300));
    report("collection");
  }

  public static void main(String[] args) throws Exception {
    arithmetic();
    evaluationOrder();
    checks();
    for (int kind = 0; kind < 6; kind++) mix(nested(kind));
    for (int key : INTS) mix(switches(key));
    report("control");
    dispatch();
    collection();
  }
}
