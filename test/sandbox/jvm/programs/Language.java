package contest.round1;

import java.util.*;
import java.util.function.*;
// Editors leave such imports behind.
import java.sql.Array;
import javax.swing.*;
import org.w3c.dom.Node;

class Language implements Runnable {
  sealed interface Shape {}
  record Circle(double radius) implements Shape {}
  record Pair<A, B>(A first, B second) implements Shape {}
  enum Turn implements Shape { LEFT, RIGHT }

  static class Broken { static int value = 1 / Integer.parseInt("0"); }

  static String describe(Object shape) {
    return switch (shape) {
      case null -> "nothing";
      case Circle(double radius) when radius > 1 -> "large";
      case Pair(String text, Circle inner) -> text + inner;
      case Turn turn -> switch (turn) { case LEFT -> "<"; case RIGHT -> ">"; };
      case int[] array -> "ints" + array.length;
      default -> shape.getClass().getSimpleName();
    };
  }

  static void failing(Runnable action) {
    try {
      action.run();
      System.out.println("nothing was thrown");
    } catch (NullPointerException | ClassCastException | ArrayStoreException | ExceptionInInitializerError thrown) {
      System.out.println(thrown.getClass().getName());
    } catch (RuntimeException thrown) {
      System.out.println(thrown);
    }
  }

  static int depth(int n) { return n == 0 ? 0 : depth(n - 1) + 1; }

  public void run() {
    System.out.println(depth(500_000) + " " + Thread.currentThread().getName());
    for (Object shape : new Object[] {null, new Circle(2), new Circle(1), new Pair<>("p", new Circle(0)), Turn.RIGHT, new int[2], 1L})
      System.out.print(describe(shape) + " ");
    System.out.println(new Pair<>(1, "a").equals(new Pair<>(1, "a")) + " " + new Pair<>(1, 2).hashCode() + """
        \ttext block""");
    Function<Integer, Supplier<int[][]>> grid = n -> () -> new int[n][n + 1];
    BiFunction<String, Integer, Character> at = String::charAt;
    System.out.println(grid.apply(2).get()[1].length + " " + at.apply("xy", 1) + (char) ('a' + 2) + (byte) 200 + (-7 >>> 28) + 7 / -2);
    System.out.println(Pair.class.getName() + int[][].class.getSimpleName() + new Object() {}.getClass() + Turn.LEFT.getDeclaringClass());
    try (AutoCloseable resource = () -> { throw new Exception("close"); }) {
      throw new IllegalStateException("body");
    } catch (Exception thrown) {
      System.out.println(thrown.getMessage() + Arrays.toString(thrown.getSuppressed()));
    }
    int[] two = new int[2];
    failing(() -> two[2]++);
    failing(() -> two[0] = 1 / two[1]);
    failing(() -> two[0] = new int[two[0] - 1].length);
    failing(() -> "ab".charAt(2));
    failing(() -> "ab".substring(3));
    failing(() -> new ArrayList<>().get(0));
    failing(() -> Integer.parseInt("1x"));
    failing(() -> Math.addExact(Integer.MAX_VALUE, 1));
    failing(() -> new Scanner("a").nextInt());
    failing(() -> new ArrayDeque<>().pop());
    failing(() -> List.of().add(1));
    failing(() -> Turn.valueOf("UP"));
    failing(() -> { List<Integer> list = new ArrayList<>(List.of(1, 2, 3)); for (int i : list) list.add(i); });
    failing(() -> two[0] = new HashMap<Integer, Integer>().get(1));
    failing(() -> two[0] = (Integer) (Object) "text");
    failing(() -> ((Object[]) new String[1])[0] = 1);
    failing(() -> two[0] = Broken.value);
  }

  public static void main(String[] args) throws InterruptedException {
    Runtime.getRuntime().addShutdownHook(new Thread(() -> System.out.println("hook")));
    Thread thread = new Thread(null, new Language(), "deep", 1 << 28);
    thread.start();
    thread.join();
    assert false;
    System.out.println(thread.isAlive());
  }
}
