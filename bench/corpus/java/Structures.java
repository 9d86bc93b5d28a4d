// Programs that use objects and collections.
import java.util.*;
import java.util.stream.*;

class Dijkstra {
  record Edge(int to, long weight) implements Comparable<Edge> {
    public int compareTo(Edge other) {
      return Long.compare(weight, other.weight);
    }
  }

  public static void main(String[] args) {
    int n = 200000;
    List<List<Edge>> edges = new ArrayList<>();
    for (int i = 0; i < n; i++) edges.add(new ArrayList<>());
    for (int i = 0; i < 4 * n; i++) edges.get(Rng.next(n)).add(new Edge(Rng.next(n), Rng.next(1000000)));
    long[] distance = new long[n];
    Arrays.fill(distance, Long.MAX_VALUE);
    PriorityQueue<Edge> queue = new PriorityQueue<>(List.of(new Edge(0, distance[0] = 0)));
    while (!queue.isEmpty()) {
      Edge at = queue.poll();
      if (at.weight > distance[at.to]) continue;
      for (Edge edge : edges.get(at.to))
        if (at.weight + edge.weight < distance[edge.to])
          queue.add(new Edge(edge.to, distance[edge.to] = at.weight + edge.weight));
    }
    System.out.println(Arrays.hashCode(distance));
  }
}

class GridSearch {
  static final int[] DX = {0, 1, 0, -1}, DY = {1, 0, -1, 0};

  public static void main(String[] args) {
    int n = 2000;
    int[][] distance = new int[n][n];
    for (int[] row : distance) for (int j = 1; j < n; j++) row[j] = Rng.next(5) == 0 ? -1 : 0;
    Queue<int[]> queue = new ArrayDeque<>();
    queue.add(new int[] {0, 0});
    long total = 0;
    while (!queue.isEmpty()) {
      int[] at = queue.poll();
      for (int d = 0; d < 4; d++) {
        int x = at[0] + DX[d], y = at[1] + DY[d];
        if (x < 0 || y < 0 || x >= n || y >= n || distance[x][y] != 0) continue;
        total += distance[x][y] = distance[at[0]][at[1]] + 1;
        queue.add(new int[] {x, y});
      }
    }
    System.out.println(total);
  }
}

class TreeSearch {
  static ArrayList<Integer>[] children;

  static long size(int node, int depth) {
    long total = depth;
    for (int child : children[node]) total += size(child, depth + 1);
    return total;
  }

  @SuppressWarnings("unchecked")
  public static void main(String[] args) {
    children = new ArrayList[200000];
    for (int i = 0; i < children.length; i++) children[i] = new ArrayList<>();
    for (int i = 1; i < children.length; i++) children[Math.max(0, i - 1 - Rng.next(200))].add(i);
    long total = 0;
    for (int round = 0; round < 40; round++) total += size(0, round);
    System.out.println(total);
  }
}

class MaxFlow {
  static class Arc {
    int to, capacity;
    Arc reverse, next;
  }

  static int n = 20000;
  static Arc[] first = new Arc[n], current;
  static int[] level = new int[n];

  static Arc add(int from, int to, int capacity) {
    Arc arc = new Arc();
    arc.to = to;
    arc.capacity = capacity;
    arc.next = first[from];
    return first[from] = arc;
  }

  static int augment(int node, int limit) {
    if (node == 1) return limit;
    for (; current[node] != null; current[node] = current[node].next) {
      Arc arc = current[node];
      int sent = arc.capacity > 0 && level[arc.to] == level[node] + 1 ? augment(arc.to, Math.min(limit, arc.capacity)) : 0;
      arc.capacity -= sent;
      arc.reverse.capacity += sent;
      if (sent > 0) return sent;
    }
    return 0;
  }

  public static void main(String[] args) {
    for (int i = 0; i < 6 * n; i++) {
      int from = i % 20 == 0 ? 0 : Rng.next(n), to = i % 20 == 1 ? 1 : Rng.next(n);
      Arc forward = add(from, to, Rng.next(i % 20 < 2 ? 4000 : 1000)), backward = add(to, from, 0);
      forward.reverse = backward;
      backward.reverse = forward;
    }
    long flow = 0;
    do {
      Arrays.fill(level, 0);
      level[0] = 1;
      for (LinkedList<Integer> queue = new LinkedList<>(List.of(0)); !queue.isEmpty(); ) {
        int node = queue.poll();
        for (Arc arc = first[node]; arc != null; arc = arc.next)
          if (arc.capacity > 0 && level[arc.to] == 0 && queue.add(arc.to)) level[arc.to] = level[node] + 1;
      }
      current = first.clone();
      for (int sent; (sent = augment(0, 1 << 30)) > 0; ) flow += sent;
    } while (level[1] > 0);
    System.out.println(flow);
  }
}

class Counting {
  public static void main(String[] args) {
    Map<Integer, Integer> counts = new HashMap<>();
    for (int i = 0; i < 3_000_000; i++) {
      int key = Rng.next(200000);
      counts.put(key, counts.getOrDefault(key, 0) + 1);
    }
    System.out.println(counts.hashCode());
  }
}

class Memoized {
  record State(int a, long b) {}

  public static void main(String[] args) {
    Set<State> seen = new HashSet<>();
    for (int i = 0; i < 1_500_000; i++) seen.add(new State(Rng.next(500), Rng.next(500) * 1009L));
    System.out.println(seen.size());
  }
}

class OrderedMap {
  public static void main(String[] args) {
    TreeMap<Integer, Integer> map = new TreeMap<>();
    long total = 0;
    for (int i = 0; i < 600000; i++) {
      map.merge(Rng.next(1000000), 1, Integer::sum);
      Integer above = map.ceilingKey(Rng.next(1000000));
      if (above != null && i % 4 != 0) total += map.remove(above);
    }
    System.out.println(total);
  }
}

class SortObjects {
  public static void main(String[] args) {
    List<int[]> pairs = new ArrayList<>();
    for (int i = 0; i < 400000; i++) pairs.add(new int[] {Rng.next(1000), Rng.next(1000000)});
    pairs.sort((a, b) -> a[0] != b[0] ? a[0] - b[0] : a[1] - b[1]);
    pairs.sort(Comparator.comparingInt(pair -> pair[1]));
    System.out.println(pairs.get(1000)[0]);
  }
}

class Treap {
  Treap left, right;
  int size = 1, priority = Rng.next(1 << 30);

  static int size(Treap node) {
    return node == null ? 0 : node.size;
  }

  Treap with(Treap newLeft, Treap newRight) {
    left = newLeft;
    right = newRight;
    size = size(left) + size(right) + 1;
    return this;
  }

  static Treap merge(Treap a, Treap b) {
    if (a == null || b == null) return a == null ? b : a;
    return a.priority > b.priority ? a.with(a.left, merge(a.right, b)) : b.with(merge(a, b.left), b.right);
  }

  static Treap[] split(Treap node, int count) {
    if (node == null) return new Treap[2];
    boolean goesLeft = size(node.left) >= count;
    Treap[] parts = goesLeft ? split(node.left, count) : split(node.right, count - size(node.left) - 1);
    if (goesLeft) parts[1] = node.with(parts[1], node.right);
    else parts[0] = node.with(node.left, parts[0]);
    return parts;
  }

  public static void main(String[] args) {
    Treap root = null;
    for (int i = 0; i < 300000; i++) {
      Treap[] parts = split(root, Rng.next(i + 1));
      root = merge(merge(parts[1], new Treap()), parts[0]);
    }
    System.out.println(size(root.left));
  }
}

class Garbage {
  record Tree(Tree left, Tree right) {
    static Tree of(int depth) {
      return depth == 0 ? new Tree(null, null) : new Tree(of(depth - 1), of(depth - 1));
    }

    int count() {
      return left == null ? 1 : 1 + left.count() + right.count();
    }
  }

  public static void main(String[] args) {
    Tree kept = Tree.of(18);
    long total = 0;
    for (int i = 0; i < 800; i++) total += Tree.of(13).count();
    System.out.println(total + kept.count());
  }
}

class Geometry {
  record Point(double x, double y) {
    Point minus(Point other) {
      return new Point(x - other.x, y - other.y);
    }

    double cross(Point other) {
      return x * other.y - y * other.x;
    }
  }

  public static void main(String[] args) {
    Point[] points = new Point[330];
    for (int i = 0; i < points.length; i++) points[i] = new Point(Rng.next(10000), Rng.next(10000));
    double area = 0;
    for (Point a : points) for (Point b : points) for (Point c : points) area += Math.abs(b.minus(a).cross(c.minus(a)));
    System.out.println(area);
  }
}

class Expressions {
  interface Node {
    long value(long x);
  }

  static Node random(int depth) {
    if (depth == 0) return Rng.next(2) == 0 ? x -> x : x -> 7;
    Node a = random(depth - 1), b = random(depth - 1);
    return switch (Rng.next(3)) {
      case 0 -> x -> a.value(x) + b.value(x);
      case 1 -> x -> a.value(x) * b.value(x);
      default -> x -> a.value(x) ^ b.value(x);
    };
  }

  public static void main(String[] args) {
    Node root = random(8);
    long total = 0;
    for (int x = 0; x < 80000; x++) total += root.value(x);
    System.out.println(total);
  }
}

class Pipelines {
  public static void main(String[] args) {
    long total = 0;
    for (int round = 0; round < 12; round++) {
      Map<Integer, List<Integer>> groups =
          IntStream.range(0, 200000).map(i -> Rng.next(100000)).boxed().collect(Collectors.groupingBy(x -> x % 1000));
      total += groups.values().stream().flatMap(List::stream).filter(x -> x % 3 == 0).mapToLong(x -> x).distinct().sum();
    }
    System.out.println(total);
  }
}
