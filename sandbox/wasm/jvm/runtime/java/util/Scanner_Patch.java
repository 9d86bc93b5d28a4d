package java.util;

import dikast.vm.VM;
import java.io.File;
import java.io.FileInputStream;
import java.io.FileNotFoundException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Files are read without channels. A plain token between ASCII spaces that is wholly in the buffer is read without
 * regular expressions, which HotSpot runs several times faster than we do. Everything else takes the original way.
 */
abstract class Scanner_Patch {
  /** The shortcut saves the judge time, but a program pays about what HotSpot needs. */
  static final int NUMBER_NS = 400;
  static final int WORD_NS = 200;
  static final int TOKENS_PER_CHARGE = 64;

  static Pattern WHITESPACE_PATTERN;
  static Pattern FIND_ANY_PATTERN;
  CharBuffer buf;
  int position;
  Matcher matcher;
  Pattern delimPattern;
  Pattern hasNextPattern;
  Object typeCache;
  boolean closed;
  boolean skipped;
  boolean matchValid;
  int defaultRadix;
  int modCount;

  /** Where the last plain token starts, and whether it was read as a number, as long as modCount is this. */
  int plainStart;
  boolean plainIsNumber;
  int plainModCount;
  int plainCount;

  native void original$init(InputStream source);
  native void original$init(Readable source);
  native String original$next();
  native boolean original$hasNext();
  native MatchResult original$match();
  native int nextInt(int radix);
  native long nextLong(int radix);
  native Pattern integerPattern();

  void $init(File source) throws FileNotFoundException { original$init(new FileInputStream(source)); }

  void $init(File source, CharsetDecoder decoder) throws FileNotFoundException {
    original$init(new InputStreamReader(new FileInputStream(source), decoder));
  }

  boolean hasNext() {
    if (plainEnd() < 0) return original$hasNext();
    modCount++;
    matchValid = false;
    return true;
  }

  String next() {
    int end = plainEnd();
    if (end < 0) return original$next();
    take(end, false);
    return new String(buf.array(), plainStart, end - plainStart);
  }

  int nextInt() {
    long value = plainNumber(9);
    return value == Long.MIN_VALUE ? nextInt(defaultRadix) : (int) value;
  }

  long nextLong() {
    long value = plainNumber(18);
    return value == Long.MIN_VALUE ? nextLong(defaultRadix) : value;
  }

  MatchResult match() {
    if (!matchValid && plainModCount == modCount && modCount != 0) {
      matcher.usePattern(plainIsNumber ? integerPattern() : FIND_ANY_PATTERN);
      matchValid = matcher.region(plainStart, position).matches();
    }
    return original$match();
  }

  /** Long.MIN_VALUE if the next token is not a plain number of at most this many digits. */
  private long plainNumber(int digitsMax) {
    int end = defaultRadix == 10 ? plainEnd() : -1;
    if (end < 0) return Long.MIN_VALUE;
    char[] chars = buf.array();
    boolean negative = chars[plainStart] == '-';
    int start = negative ? plainStart + 1 : plainStart;
    if (start == end || end - start > digitsMax) return Long.MIN_VALUE;
    long value = 0;
    for (int at = start; at < end; at++) {
      char digit = (char) (chars[at] - '0');
      if (digit > 9) return Long.MIN_VALUE;
      value = 10 * value + digit;
    }
    take(end, true);
    return negative ? -value : value;
  }

  /** The end of the next token, or -1 if it is not plain. */
  private int plainEnd() {
    if (delimPattern != WHITESPACE_PATTERN || hasNextPattern != null || typeCache != null || closed || skipped) return -1;
    char[] chars = buf.array();
    int limit = buf.limit();
    int at = position;
    while (at < limit && isSpace(chars[at])) at++;
    plainStart = at;
    plainModCount = 0;
    while (at < limit && (char) (chars[at] - '!') <= '~' - '!') at++;
    return at < limit && isSpace(chars[at]) ? at : -1;
  }

  private void take(int end, boolean isNumber) {
    position = end;
    matchValid = false;
    plainIsNumber = isNumber;
    plainModCount = ++modCount;
    if (++plainCount % TOKENS_PER_CHARGE == 0) VM.spend(TOKENS_PER_CHARGE * (isNumber ? NUMBER_NS : WORD_NS));
  }

  private static boolean isSpace(char c) {
    return c == ' ' || c == '\n' || c == '\r' || c == '\t';
  }
}
