import java.awt.Point;
import java.awt.Polygon;
import java.awt.geom.*;
import java.math.*;
import java.text.SimpleDateFormat;
import java.time.*;
import java.time.format.*;
import java.time.temporal.ChronoUnit;
import java.util.*;
import java.util.concurrent.*;
import java.util.concurrent.atomic.*;
import java.util.regex.*;
import java.util.stream.*;

public class Library {
  enum Suit { CLUBS, HEARTS { @Override public String toString() { return "h"; } } }

  static void show(Object... values) {
    System.out.println(Arrays.deepToString(values));
  }

  static void collections() {
    TreeMap<String, Integer> counts = new TreeMap<>(Comparator.comparing(String::length).thenComparing(Comparator.reverseOrder()));
    for (String word : "a bb a ccc b".split(" ")) counts.merge(word, 1, Integer::sum);
    show(counts, counts.headMap("bb").lastEntry(), new HashMap<>(counts), new LinkedHashSet<>(counts.values()).reversed());
    PriorityQueue<int[]> queue = new PriorityQueue<>((a, b) -> b[0] - a[0]);
    for (int i = 0; i < 5; i++) queue.add(new int[] {i * 7 % 5, i});
    BitSet bits = new BitSet();
    bits.set(60, 70);
    show(queue.poll(), bits.nextClearBit(60), EnumSet.allOf(Suit.class), new EnumMap<>(Map.of(Suit.HEARTS, 1)), Suit.valueOf("CLUBS"));
    List<Integer> list = new LinkedList<>(List.of(1, 2, 3, 4, 5));
    Collections.shuffle(list, new Random(7));
    show(list, new Stack<>().empty(), new ArrayDeque<>(list).descendingIterator().next(), new Hashtable<>(Map.of(1, 2)));
    long[] longs = new long[301];
    Arrays.fill(longs, 1, 300, -3);
    int[] ints = new int[1001];
    Arrays.fill(ints, -2);
    Arrays.fill(ints, 3, 8, 9);
    Arrays.parallelSort(ints);
    Arrays.parallelPrefix(longs, Long::sum);
    show(longs[300], Arrays.stream(ints).sum(), Arrays.hashCode(ints), Arrays.mismatch(new char[40], new char[41]));
    show(new Random(1).nextGaussian(), new SplittableRandom(2).nextInt(9), ThreadLocalRandom.current().nextInt(1), Math.random() < 1);
  }

  static void streams() {
    show(IntStream.rangeClosed(1, 1000).parallel().mapToLong(i -> (long) i * i).filter(i -> i % 3 == 0).summaryStatistics());
    show(Stream.of("x", "yy", "zz").collect(Collectors.groupingBy(String::length, Collectors.joining("+"))));
    show(Stream.iterate(1, i -> i * 3).limit(6).flatMap(i -> Stream.of(i, -i)).distinct().sorted().toArray(Integer[]::new), 0);
    show(List.of(3, 1).parallelStream().sorted().findFirst(), "héllo".chars().boxed().toList(), DoubleStream.of(0.1, 0.2).average());
  }

  static void text() {
    Matcher matcher = Pattern.compile("(?<key>\\p{L}+)=(\\d+)", Pattern.CASE_INSENSITIVE).matcher("ä=1, Bc=22");
    while (matcher.find()) show(matcher.group("key"), matcher.end(2));
    show("a.b..".split("\\."), "aXb".replaceAll("[A-Z]", "<$0>"), " x ".strip().repeat(3), "İß".toLowerCase(), "ß".toUpperCase());
    show(new StringBuilder("a😀b").reverse(), "abcdefghi".equals("abcdefghj"), "abc".compareTo("abd"), "abc".hashCode(), new String("k").intern() == "k");
  }

  static void numbers() {
    BigInteger big = BigInteger.valueOf(3).pow(5000);
    show(big.multiply(big).sqrt().equals(big), big.toString().length(), big.modPow(big, BigInteger.valueOf(1_000_000_007)));
    Random random = new Random(5);
    int checksum = 0;
    for (int i = 0; i < 400; i++) {
      BigInteger[] three = new BigInteger[3];
      for (int j = 0; j < 3; j++) {
        int bits = 2 + random.nextInt(j == 0 ? 1500 : 400);
        three[j] = random.nextInt(3) == 0 ? BigInteger.ONE.shiftLeft(bits + 31 & -32).subtract(BigInteger.ONE) : new BigInteger(bits, random);
      }
      checksum = Objects.hash(checksum, three[0].multiply(three[1]), three[0].pow(2), three[0].modPow(three[1], three[2].setBit(i % 2)));
    }
    show(checksum);
    show(BigInteger.TEN.pow(20).nextProbablePrime(), big.gcd(BigInteger.valueOf(81)), BigInteger.TWO.pow(127).subtract(BigInteger.ONE).isProbablePrime(10));
    show(BigDecimal.ONE.divide(new BigDecimal("7"), 20, RoundingMode.HALF_UP), new BigDecimal(2).sqrt(MathContext.DECIMAL128));
    show(Math.floorMod(-7, 3), Math.round(-2.5), Math.hypot(3, 4), Math.pow(2, 10), Math.multiplyHigh(-1L << 40, 1L << 40), Math.cbrt(27));
    show(StrictMath.sin(1), StrictMath.log(10), Math.atan2(1, 2), Long.divideUnsigned(-1, 10), Math.fma(2.0, 3, 4), 5.5 % 2, (int) 1e20);
  }

  static void geometry() {
    Area area = new Area(new Rectangle2D.Double(0, 0, 4, 4));
    area.intersect(new Area(new Ellipse2D.Double(2, 2, 4, 4)));
    Polygon triangle = new Polygon(new int[] {0, 4, 0}, new int[] {0, 0, 4}, 3);
    show(new Point(3, 4).distance(0, 0), new Point(1, 2).hashCode(), Line2D.linesIntersect(0, 0, 2, 2, 0, 2, 2, 0), area.getBounds());
    show(triangle.contains(1, 1), AffineTransform.getQuadrantRotateInstance(1).transform(new Point2D.Double(1, 2), null));
  }

  static void dates() throws Exception {
    LocalDate day = LocalDate.parse("2024-02-28").plusDays(2);
    show(day, day.getDayOfWeek(), day.format(DateTimeFormatter.ofPattern("EEE, d MMMM yyyy")), ChronoUnit.DAYS.between(LocalDate.EPOCH, day));
    show(Duration.between(LocalTime.NOON, LocalTime.of(13, 5)), day.atStartOfDay(ZoneId.of("Europe/Berlin")).toInstant());
    show(Month.MAY.getDisplayName(TextStyle.SHORT, Locale.ENGLISH), LocalDateTime.now().getYear() > 2000, Period.ofDays(3));
    Calendar calendar = new GregorianCalendar(2000, Calendar.JANUARY, 31);
    calendar.add(Calendar.MONTH, 1);
    SimpleDateFormat format = new SimpleDateFormat("EEEE dd MMM yyyy hh:mm a");
    show(format.format(calendar.getTime()), new SimpleDateFormat("yyyy-MM-dd").parse("1970-01-02").getTime(), String.format("%tB", calendar));
  }

  static class Sum extends RecursiveTask<Integer> {
    final int n;
    Sum(int n) { this.n = n; }
    protected Integer compute() { return n == 0 ? 0 : new Sum(n - 1).fork().join() + n; }
  }

  static void concurrency() throws Exception {
    ExecutorService pool = Executors.newFixedThreadPool(2);
    AtomicLongArray cells = new AtomicLongArray(2);
    Future<Long> future = pool.submit(() -> cells.addAndGet(1, 1L << 40));
    show(future.get(), CompletableFuture.supplyAsync(() -> 1).thenApply(i -> i + 1).join(), new ForkJoinPool().invoke(new Sum(4)));
    pool.shutdown();
    ConcurrentSkipListMap<Integer, String> sorted = new ConcurrentSkipListMap<>(Map.of(2, "b", 1, "a"));
    sorted.put(0, "z");
    LongAdder adder = new LongAdder();
    adder.add(5);
    show(pool.awaitTermination(1, TimeUnit.SECONDS), sorted, adder, new AtomicBoolean().compareAndSet(false, true));
    show(new ConcurrentHashMap<>(sorted), new ConcurrentLinkedQueue<>(List.of(1, 2)).poll(), new AtomicReference<>("a").getAndSet("b"));
    show(Executors.newCachedThreadPool(task -> { Thread thread = new Thread(task); thread.setDaemon(true); return thread; }).submit(() -> 5).get());
    show(new CopyOnWriteArrayList<>(List.of(1)).clone(), java.nio.ByteBuffer.allocate(64).asIntBuffer().put(new int[] {1, 2, 3, 4, 5, 6, 7, 8}).get(7));
    show(new LinkedBlockingQueue<>(List.of(4)).take(), ThreadLocal.withInitial(() -> 3).get(), new AtomicInteger(1).incrementAndGet());
  }

  public static void main(String[] args) throws Exception {
    collections();
    streams();
    text();
    numbers();
    geometry();
    dates();
    concurrency();
  }
}
