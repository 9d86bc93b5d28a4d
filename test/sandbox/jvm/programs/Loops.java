import java.util.*;

/** Loops whose checks the translator moves, at the edges where it must not, and the limits of stack and heap. */
public class Loops {
  static int[] shared;
  static long hash;
  int count;

  interface Loop { void run(int[] a, int from, int to); }

  static class Late { static int value = (int) ++hash; }

  static final Loop[] LOOPS = {
    (a, from, to) -> { for (int i = from; i < to; i++) a[i] += i; },
    (a, from, to) -> { for (int i = from; i <= to; i += 3) a[i + 1] += a[i - 1]; },
    (a, from, to) -> { for (int i = to; i > from; i--) a[7 - i]++; },
    (a, from, to) -> { for (int i = to, k = 2; i >= from; i--, k++) a[k] += a[i]; },
    (a, from, to) -> { int i = from; do a[i]++; while (++i < to); },
    (a, from, to) -> { int i = from; for (; ; i++) { a[i] += i; if (i == to) break; } hash += i; },
    (a, from, to) -> { int i = from; for (; ; i--) { a[i] += i; if (i == to) break; } hash += i; },
    (a, from, to) -> { int i = from; for (; ; i += 2) { a[i]++; if (i == to) break; } hash += i; },
    (a, from, to) -> { int i = to - 2; for (; ; i++) { hash += Integer.valueOf(i).hashCode(); if (i == to) break; } hash += i; },
    (a, from, to) -> {
      Map<Object, Integer> map = new HashMap<>();
      hash += map.getOrDefault(from, 9);
      for (Object key : new Object[] {(long) to, 1, 17, (short) 6, null, Integer.MIN_VALUE, to}) map.put(key, map.size());
      hash += map.getOrDefault(from, 9) + (Integer.valueOf(from + 120) == Integer.valueOf(from + 120) ? 100 : 0);
    },
    (a, from, to) -> { for (int i = from; i < to && a[i] != 5; i++) if (i > 0) a[i - 1] = a[from]; },
    (a, from, to) -> { for (int i = 0; i < 6; i++) { hash += i; a[2] += a[2] + 60 / from + a[to]; } },
    (a, from, to) -> { for (int i = 0; i < 6; i++) if (a != null && from > 1) hash += a[from] / to; },
    (a, from, to) -> { for (int i = from; i < to; i++) { a[i]++; if (i == 3) i += 4; } },
    (a, from, to) -> { shared = a; for (int i = 0; i < 6; i++) { shared[i] += to; if (i == from) shared = new int[4]; } },
    (a, from, to) -> { int[][] m = {a, new int[2]}; for (int i = 0; i < 6; i++) { m[0][i]++; if (i == to) m[0] = m[1]; } },
    (a, from, to) -> { Loops o = from > 0 ? new Loops() : null; for (int i = 0; i < 4; i++) if (o != null) hash += o.count++; },
    (a, from, to) -> { for (int i = 0; i < 4; i++) { hash *= 3; if (i == to) hash += Late.value; } },
    (a, from, to) -> { String s = from > 1 ? "abcdefg" : "ab\u20acdefg"; for (int i = from; i < to; i++) hash += s.charAt(i); },
    (a, from, to) -> {
      List<Integer> list = from > 1 ? new ArrayList<>(List.of(1, 2, 3)) : Collections.nCopies(5, 4);
      for (int i = 0; i < to; i++) hash += list.get(i);
      for (int x : list) if (x == to) list.add(x);
    },
    (a, from, to) -> {
      Object o = from > 1 ? a : "x";
      for (int i = 0; i < 4; i++) try { hash += i; ((int[]) o)[i + to]++; } catch (RuntimeException e) { hash *= 7; }
    },
  };

  static List<List<int[]>> edges = new ArrayList<>();

  static long search(int node, int parent) {
    long sum = 1;
    for (int[] edge : edges.get(node)) if (edge[0] != parent) sum += search(edge[0], node) * edge[1];
    return sum;
  }

  static int testCase() {
    int[] table = new int[20_000_000];
    return Arrays.toString(Arrays.copyOf(table, 2)).length() + table.length;
  }

  static void scan() {
    String text = "12 -3 +4 0007 2147483647 9999999999 1,000 x-y - \u00e9t\u00e9 5\r\nrest of line\n" + "123456 ".repeat(500) + "9";
    Scanner in = new Scanner(text);
    in.hasNext();
    System.out.println(in.nextInt() + " " + in.match().group() + " " + in.nextLong() + " " + in.nextInt() + " " + in.nextInt());
    System.out.println(in.hasNextInt() + " " + in.nextInt() + " " + in.hasNextInt() + " " + in.nextLong() + " " + in.nextInt());
    try { in.nextInt(); } catch (InputMismatchException e) { System.out.println(in.next() + in.next() + in.next()); }
    System.out.println(in.nextInt() + "|" + in.nextLine() + "|" + in.nextLine());
    long sum = 0;
    while (in.hasNext()) sum += in.nextInt();
    for (String number : new String[] {"-", "", "-0", "+7", "999999999", "-2147483648", "2147483648", "1a", "\u0663"})
      try { sum = sum * 3 + Integer.parseInt(number) + Long.parseLong(number); } catch (NumberFormatException e) { sum++; }
    System.out.println(sum);
  }

  public static void main(String[] args) throws Exception {
    int[] bounds = {Integer.MIN_VALUE, -1, 0, 1, 2, 6, 7, 8, 9, Integer.MAX_VALUE - 1, Integer.MAX_VALUE};
    for (Loop loop : LOOPS) {
      for (int from : bounds)
        for (int to : bounds)
          for (int[] a : new int[][] {{1, 2, 3, 4, 5, 6, 7, 8}, null}) {
            try {
              loop.run(a, from, to);
            } catch (RuntimeException e) {
              hash += e.getClass().getName().hashCode();
            }
            hash = hash * 31 + Arrays.hashCode(a);
          }
      System.out.println(hash);
    }
    scan();
    // The limit has no room for two of these arrays.
    for (int i = 0; i < 3; i++) {
      long[] table = new long[10_000_000];
      hash += Objects.hash(i, "" + i) + table[i];
    }
    System.out.println(hash + testCase() + testCase());
    for (int i = 0; i < 500_000; i++) edges.add(List.of(new int[] {Math.max(0, i - 1), 1}, new int[] {i + 1, 1}));
    edges.add(List.of());
    Thread deep = new Thread(null, () -> System.out.println(search(1, 0)), "", 1 << 28);
    deep.start();
    deep.join();
    edges = null;
    // The gaps between the survivors are too small for the large array, and must not count against the limit.
    long[][] kept = new long[1_000_000][];
    for (int i = 0; i < kept.length; i++) kept[i] = new long[new int[20].length / 5];
    System.out.println(new int[19_000_000].length + kept[5].length);
  }
}
