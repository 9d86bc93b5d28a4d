// Programs that compute in arrays. Each class with a main method is one program of bench/java.ts.
import java.util.*;

class Rng {
  static long state = 88172645463325252L;

  static int next(int bound) {
    state ^= state << 13;
    state ^= state >>> 7;
    state ^= state << 17;
    return (int) ((state >>> 33) % bound);
  }

  static int[] ints(int count, int bound) {
    int[] values = new int[count];
    for (int i = 0; i < count; i++) values[i] = next(bound);
    return values;
  }
}

class Sieve {
  public static void main(String[] args) {
    int n = 40_000_000, count = 0;
    boolean[] composite = new boolean[n + 1];
    for (int i = 2; i <= n; i++) {
      if (composite[i]) continue;
      count++;
      for (long j = (long) i * i; j <= n; j += i) composite[(int) j] = true;
    }
    System.out.println(count);
  }
}

class Knapsack {
  public static void main(String[] args) {
    int[] weights = Rng.ints(2000, 1000), values = Rng.ints(2000, 1000000);
    long[] best = new long[100001];
    for (int i = 0; i < weights.length; i++)
      for (int w = 100000; w >= weights[i]; w--) best[w] = Math.max(best[w], best[w - weights[i]] + values[i]);
    System.out.println(best[100000]);
  }
}

class EditDistance {
  static int[][] dp;

  public static void main(String[] args) {
    int n = 4000;
    int[] a = Rng.ints(n, 4), b = Rng.ints(n, 4);
    dp = new int[n + 1][n + 1];
    for (int round = 0; round < 3; round++)
      for (int i = 0; i <= n; i++)
        for (int j = 0; j <= n; j++) {
          if (i == 0 || j == 0) dp[i][j] = i + j;
          else dp[i][j] = Math.min(Math.min(dp[i - 1][j], dp[i][j - 1]) + 1, dp[i - 1][j - 1] + (a[i - 1] == b[j - 1] ? 0 : 1));
        }
    System.out.println(dp[n][n]);
  }
}

class Floyd {
  public static void main(String[] args) {
    int n = 550;
    int[][] d = new int[n][];
    for (int i = 0; i < n; i++) d[i] = Rng.ints(n, 1000000);
    for (int k = 0; k < n; k++)
      for (int i = 0; i < n; i++)
        for (int j = 0; j < n; j++) if (d[i][k] + d[k][j] < d[i][j]) d[i][j] = d[i][k] + d[k][j];
    System.out.println(Arrays.deepHashCode(d));
  }
}

class MatrixPower {
  static final int MOD = 1_000_000_007;

  public static void main(String[] args) {
    int n = 120;
    long[][] m = new long[n][n];
    for (long[] row : m) for (int j = 0; j < n; j++) row[j] = Rng.next(MOD);
    for (int round = 0; round < 30; round++) {
      long[][] c = new long[n][n];
      for (int i = 0; i < n; i++)
        for (int k = 0; k < n; k++) for (int j = 0; j < n; j++) c[i][j] = (c[i][j] + m[i][k] * m[k][j]) % MOD;
      m = c;
    }
    System.out.println(m[1][2]);
  }
}

class ModPow {
  static long mod = 998244353;

  static long pow(long base, long exponent) {
    long result = 1;
    for (; exponent > 0; exponent >>= 1, base = base * base % mod) if ((exponent & 1) == 1) result = result * base % mod;
    return result;
  }

  public static void main(String[] args) {
    long sum = 0;
    for (int i = 1; i <= 800000; i++) sum += pow(i, mod - 2);
    System.out.println(sum);
  }
}

class Fourier {
  static void transform(double[] re, double[] im) {
    int n = re.length;
    for (int i = 1, j = 0; i < n; i++) {
      int bit = n >> 1;
      for (; (j & bit) != 0; bit >>= 1) j ^= bit;
      j ^= bit;
      if (i >= j) continue;
      double r = re[i], m = im[i];
      re[i] = re[j];
      im[i] = im[j];
      re[j] = r;
      im[j] = m;
    }
    for (int half = 1; half < n; half *= 2) {
      double cos = StrictMath.cos(Math.PI / half), sin = StrictMath.sin(Math.PI / half);
      for (int start = 0; start < n; start += 2 * half) {
        double wr = 1, wi = 0;
        for (int i = start; i < start + half; i++) {
          double r = re[i + half] * wr - im[i + half] * wi, m = re[i + half] * wi + im[i + half] * wr;
          re[i + half] = re[i] - r;
          im[i + half] = im[i] - m;
          re[i] += r;
          im[i] += m;
          double next = wr * cos - wi * sin;
          wi = wr * sin + wi * cos;
          wr = next;
        }
      }
    }
  }

  public static void main(String[] args) {
    double[] re = new double[1 << 18], im = new double[1 << 18];
    for (int i = 0; i < re.length; i++) re[i] = Rng.next(10);
    for (int round = 0; round < 16; round++) transform(re, im);
    System.out.println(re[5]);
  }
}

class Travelling {
  public static void main(String[] args) {
    int n = 19;
    int[][] distance = new int[n][], dp = new int[1 << n][n];
    for (int i = 0; i < n; i++) distance[i] = Rng.ints(n, 1000);
    for (int[] row : dp) Arrays.fill(row, 1 << 29);
    dp[1][0] = 0;
    for (int mask = 1; mask < 1 << n; mask++)
      for (int u = 0; u < n; u++) {
        if ((mask >> u & 1) == 0) continue;
        for (int v = 0; v < n; v++)
          if ((mask >> v & 1) == 0) dp[mask | 1 << v][v] = Math.min(dp[mask | 1 << v][v], dp[mask][u] + distance[u][v]);
      }
    System.out.println(dp[(1 << n) - 1][1]);
  }
}

class Fenwick {
  static long[] tree = new long[200001];

  static void add(int i, long x) {
    for (; i < tree.length; i += i & -i) tree[i] += x;
  }

  static long sum(int i) {
    long sum = 0;
    for (; i > 0; i -= i & -i) sum += tree[i];
    return sum;
  }

  public static void main(String[] args) {
    long total = 0;
    for (int i = 0; i < 3_000_000; i++) {
      add(1 + Rng.next(200000), i);
      total ^= sum(Rng.next(200000));
    }
    System.out.println(total);
  }
}

class SegmentTree {
  final long[] sum = new long[1 << 18], lazy = new long[1 << 18];

  long update(int node, int low, int high, int from, int to, long x) {
    if (to <= low || high <= from) return 0;
    if (from <= low && high <= to) {
      lazy[node] += x;
      return sum[node] += x * (high - low);
    }
    int middle = (low + high) / 2;
    push(2 * node, lazy[node], middle - low);
    push(2 * node + 1, lazy[node], high - middle);
    lazy[node] = 0;
    long result = update(2 * node, low, middle, from, to, x) + update(2 * node + 1, middle, high, from, to, x);
    sum[node] = sum[2 * node] + sum[2 * node + 1];
    return result;
  }

  void push(int node, long x, int length) {
    lazy[node] += x;
    sum[node] += x * length;
  }

  public static void main(String[] args) {
    SegmentTree tree = new SegmentTree();
    long total = 0;
    for (int i = 0; i < 500000; i++) {
      int a = Rng.next(100000), b = Rng.next(100000);
      total ^= tree.update(1, 0, 100000, Math.min(a, b), Math.max(a, b), Rng.next(100));
    }
    System.out.println(total);
  }
}

class Queens {
  static int n = 12;
  static boolean[] column = new boolean[n], up = new boolean[2 * n], down = new boolean[2 * n];

  static int place(int row) {
    if (row == n) return 1;
    int count = 0;
    for (int c = 0; c < n; c++) {
      if (column[c] || up[row + c] || down[row - c + n]) continue;
      column[c] = up[row + c] = down[row - c + n] = true;
      count += place(row + 1);
      column[c] = up[row + c] = down[row - c + n] = false;
    }
    return count;
  }

  public static void main(String[] args) {
    System.out.println(place(0) + place(0) + place(0));
  }
}

class Fibonacci {
  static int fibonacci(int n) {
    return n < 2 ? n : fibonacci(n - 1) + fibonacci(n - 2);
  }

  public static void main(String[] args) {
    System.out.println(fibonacci(39));
  }
}

class UnionFind {
  static int[] parent = new int[1_000_000];

  static int find(int x) {
    return parent[x] == x ? x : (parent[x] = find(parent[x]));
  }

  public static void main(String[] args) {
    int merges = 0;
    for (int round = 0; round < 4; round++) {
      Arrays.setAll(parent, i -> i);
      for (int i = 0; i < parent.length; i++) {
        int a = find(Rng.next(parent.length)), b = find(Rng.next(parent.length));
        if (a != b) merges++;
        parent[Math.max(a, b)] = Math.min(a, b);
      }
    }
    System.out.println(merges);
  }
}

class PrefixFunction {
  public static void main(String[] args) {
    char[] letters = new char[2_000_000];
    for (int i = 0; i < letters.length; i++) letters[i] = (char) ('a' + Rng.next(2));
    String text = new String(letters);
    int[] border = new int[text.length()];
    long total = 0;
    for (int round = 0; round < 10; round++)
      for (int i = 1; i < text.length(); i++) {
        int k = border[i - 1];
        while (k > 0 && text.charAt(i) != text.charAt(k)) k = border[k - 1];
        total += border[i] = text.charAt(i) == text.charAt(k) ? k + 1 : k;
      }
    System.out.println(total);
  }
}

class Trigonometry {
  public static void main(String[] args) {
    double sum = 0;
    for (int i = 1; i <= 1_500_000; i++) sum += Math.atan2(Math.sin(i * 1e-3), Math.log(i + 1)) + Math.hypot(i, 3) / i;
    System.out.println(Math.round(sum));
  }
}

class SortNumbers {
  public static void main(String[] args) {
    int[] values = Rng.ints(3_000_000, 1 << 30);
    Arrays.sort(values);
    int found = 0;
    for (int i = 0; i < 300_000; i++) if (Arrays.binarySearch(values, Rng.next(1 << 30)) >= 0) found++;
    System.out.println(found);
  }
}
