// Textbook programs whose time depends on how well their branches are predicted, or on small objects.
import java.util.*;

class Levenshtein {
  public static void main(String[] args) {
    int n = 7000;
    int[] a = Rng.ints(n, 26), b = Rng.ints(n, 26), above = new int[n + 1], row = new int[n + 1];
    for (int i = 0; i <= n; i++) {
      for (int j = 0; j <= n; j++) {
        if (i == 0) row[j] = j;
        else if (j == 0) row[j] = i;
        else if (a[i - 1] == b[j - 1]) row[j] = above[j - 1];
        else row[j] = 1 + Math.min(above[j - 1], Math.min(above[j], row[j - 1]));
      }
      int[] spare = above;
      above = row;
      row = spare;
    }
    System.out.println(above[n]);
  }
}

class OpenGrid {
  static final int[] DX = {0, 1, 0, -1}, DY = {1, 0, -1, 0};

  public static void main(String[] args) {
    int n = 300;
    boolean[][] wall = new boolean[n][n];
    for (int i = 0; i < n * n / 100; i++) wall[Rng.next(n)][Rng.next(n)] = true;
    int[][] distance = new int[n][n];
    int[] queue = new int[n * n];
    long total = 0;
    for (int start = 0; start < 100; start++) {
      for (int[] row : distance) Arrays.fill(row, -1);
      distance[0][queue[0] = start] = 0;
      for (int head = 0, tail = 1; head < tail; head++) {
        int x = queue[head] >> 10, y = queue[head] & 1023;
        for (int d = 0; d < 4; d++) {
          int toX = x + DX[d], toY = y + DY[d];
          if (toX < 0 || toY < 0 || toX >= n || toY >= n || wall[toX][toY] || distance[toX][toY] >= 0) continue;
          total += distance[toX][toY] = distance[x][y] + 1;
          queue[tail++] = toX << 10 | toY;
        }
      }
    }
    System.out.println(total);
  }
}

class DensePrim {
  public static void main(String[] args) {
    int n = 7000;
    int[] x = Rng.ints(n, 30000), y = Rng.ints(n, 30000), nearest = new int[n];
    boolean[] used = new boolean[n];
    Arrays.fill(nearest, 1, n, Integer.MAX_VALUE);
    long total = 0;
    for (int i = 0; i < n; i++) {
      int v = -1;
      for (int j = 0; j < n; j++) if (!used[j] && (v < 0 || nearest[j] < nearest[v])) v = j;
      used[v] = true;
      total += nearest[v];
      for (int j = 0; j < n; j++) {
        int distance = Math.abs(x[v] - x[j]) + Math.abs(y[v] - y[j]);
        if (distance < nearest[j]) nearest[j] = distance;
      }
    }
    System.out.println(total);
  }
}

class RarePairs {
  public static void main(String[] args) {
    int[] values = Rng.ints(25000, 1000000);
    List<Integer> found = new ArrayList<>();
    for (int i = 0; i < values.length; i++)
      for (int j = 0; j < i; j++) if (values[i] + values[j] == 1000000) found.add(i);
    System.out.println(found.hashCode());
  }
}

class InsertionSort {
  public static void main(String[] args) {
    int[] values = Rng.ints(30000, 1000000);
    for (int i = 1; i < values.length; i++) {
      int value = values[i], j = i;
      for (; j > 0 && values[j - 1] > value; j--) values[j] = values[j - 1];
      values[j] = value;
    }
    System.out.println(Arrays.hashCode(values));
  }
}

class BellmanFord {
  public static void main(String[] args) {
    int n = 5000, m = 20000;
    int[] from = Rng.ints(m, n), to = Rng.ints(m, n), weight = Rng.ints(m, 1000);
    long[] distance = new long[n];
    Arrays.fill(distance, 1, n, Long.MAX_VALUE);
    from[0] = 0;
    for (int round = 0; round < n; round++)
      for (int e = 0; e < m; e++)
        if (distance[from[e]] != Long.MAX_VALUE && distance[from[e]] + weight[e] < distance[to[e]])
          distance[to[e]] = distance[from[e]] + weight[e];
    System.out.println(Arrays.hashCode(distance));
  }
}

class RandomBranches {
  public static void main(String[] args) {
    int[] values = Rng.ints(1_000_000, 256), low = new int[256], high = new int[256];
    for (int round = 0; round < 30; round++)
      for (int value : values) {
        if (value < 128) low[value]++;
        else high[value] += round;
      }
    System.out.println(Arrays.hashCode(low) + Arrays.hashCode(high));
  }
}

class SmallLists {
  static long choose(List<Integer> chosen, int next) {
    if (chosen.size() == 6) return chosen.get(2) * chosen.get(5);
    long total = 0;
    for (int value = next; value < 36; value++) {
      List<Integer> longer = new ArrayList<>(chosen);
      longer.add(value);
      total += choose(longer, value + 1);
    }
    return total;
  }

  public static void main(String[] args) {
    System.out.println(choose(new ArrayList<>(), 0));
  }
}

class SmallMatrices {
  static long[][] multiply(long[][] a, long[][] b) {
    long[][] product = new long[2][2];
    for (int i = 0; i < 2; i++)
      for (int j = 0; j < 2; j++) product[i][j] = (a[i][0] * b[0][j] + a[i][1] * b[1][j]) % 1_000_000_007;
    return product;
  }

  public static void main(String[] args) {
    long[][] product = {{1, 0}, {0, 1}};
    for (int i = 0; i < 3_000_000; i++) product = multiply(product, new long[][] {{i, 1}, {1, 0}});
    System.out.println(product[0][0]);
  }
}
