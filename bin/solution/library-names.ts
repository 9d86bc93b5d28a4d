/** What the languages' own libraries offer to a contest program. A contestant's file may have the same name. */

const setOf = (names: string): ReadonlySet<string> => new Set(names.trim().split(/\s+/));

export const PYTHON_MODULES = setOf(`
  abc argparse array ast atexit base64 binascii bisect builtins calendar cmath code codecs collections contextlib copy
  csv ctypes dataclasses datetime decimal difflib enum fileinput fnmatch fractions functools gc glob graphlib hashlib
  heapq html inspect io ipaddress itertools json keyword locale logging math mmap numbers numpy operator os pathlib
  pickle platform pprint queue random re resource secrets select shlex signal stat statistics string struct sys
  textwrap threading time timeit token tokenize traceback types typing unicodedata unittest uuid warnings weakref zlib`);

/** By the beginning of the import that makes them visible. */
const JAVA_CLASSES = Object.entries({
  "": setOf(`
    Boolean Byte CharSequence Character Class Cloneable Comparable Double Enum Error Exception Float Integer Iterable
    Long Math Number Object Override Process Record Runnable Runtime RuntimeException Short String StringBuffer
    StringBuilder System Thread Throwable Void`),
  "java.util.": setOf(`
    AbstractList AbstractMap ArrayDeque ArrayList Arrays Base64 BiFunction BitSet Calendar Collection Collections
    Collectors Comparator Consumer Currency Date Deque Dictionary EmptyStackException Entry EnumMap EnumSet Enumeration
    Formatter Function GregorianCalendar HashMap HashSet Hashtable InputMismatchException IntStream Iterator
    LinkedHashMap LinkedHashSet LinkedList List ListIterator Locale Map Matcher NavigableMap NavigableSet
    NoSuchElementException Objects Optional Pattern Predicate PriorityQueue Properties Queue Random Scanner Set SortedMap
    SortedSet Stack Stream StringJoiner StringTokenizer Supplier Timer TreeMap TreeSet Vector`),
  "java.io.": setOf(`
    BufferedInputStream BufferedOutputStream BufferedReader BufferedWriter Console DataInputStream File FileInputStream
    FileReader FileWriter IOException InputStream InputStreamReader OutputStream OutputStreamWriter PrintStream
    PrintWriter Reader Serializable StreamTokenizer StringReader Writer`),
  "java.math.": setOf("BigDecimal BigInteger MathContext RoundingMode"),
  "java.text.": setOf("DecimalFormat Format NumberFormat SimpleDateFormat"),
  "java.time.": setOf("Clock DayOfWeek Duration Instant LocalDate LocalTime Month Period Year"),
  "java.awt.": setOf("Area Color Dimension Line2D List Path2D Point Point2D Polygon Rectangle Rectangle2D Shape"),
});

const KOTLIN_NAMES = setOf(`
  Array ArrayDeque ArrayList HashMap HashSet List Map Pair Regex Result Sequence Set Triple abs binarySearch check count
  filter find first indexOf last map max maxOf min minOf pow print println readLine readln repeat reverse reversed run
  second shuffle size sort sorted split sqrt sum`);

const GO_NAMES = setOf("any append cap clear close copy delete len make max min new print println");

/** `wildcards` has the imports that end in an asterisk. */
export function isLibraryName(name: string, extension: string, wildcards: readonly string[]): boolean {
  if (extension === ".go") return GO_NAMES.has(name);
  if (extension === ".kt" && KOTLIN_NAMES.has(name)) return true;
  const isImported = (prefix: string): boolean => prefix === "" || wildcards.some((each) => each.startsWith(prefix));
  return JAVA_CLASSES.some(([prefix, classes]) => classes.has(name) && isImported(prefix));
}
