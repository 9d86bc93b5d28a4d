package java.lang;

import dikast.rt.Os;
import dikast.vm.Classes;
import dikast.vm.VM;
import java.util.HashMap;
import java.util.Map;
import jdk.internal.util.Preconditions;

// HotSpot replaces these methods with machine code. Here they check their bounds once and then use raw memory.

class String_Patch {
  static final boolean COMPACT_STRINGS = true;
  static Map<String, String> interned;
  byte[] value;
  byte coder;

  String intern() {
    String self = (String) (Object) this;
    String literal = Classes.literal(self);
    if (literal != null) return literal;
    if (interned == null) interned = new HashMap<>();
    String earlier = interned.putIfAbsent(self, self);
    return earlier == null ? self : earlier;
  }

  char charAt(int index) {
    byte[] bytes = value;
    if (coder != String.LATIN1) {
      VM.rare();
      return StringUTF16.charAt(bytes, index);
    }
    if (VM.isOutside(index, bytes.length)) throw outside(index, bytes.length);
    return (char) (bytes[index] & 0xff);
  }

  private static RuntimeException outside(int index, int length) {
    return Preconditions.SIOOBE_FORMATTER.apply("checkIndex", java.util.List.of(index, length));
  }

  static void checkIndex(int index, int length) {
    if (VM.isOutside(index, length)) throw outside(index, length);
  }
}

class StringLatin1_Patch {
  static boolean equals(byte[] left, byte[] right) {
    int length = left.length;
    if (length != right.length) return false;
    int a = Os.pointer(left);
    int b = Os.pointer(right);
    int i = 0;
    for (; i + 8 <= length; i += 8) if (VM.getLong(a + i) != VM.getLong(b + i)) return false;
    // Objects are padded to eight bytes, so the last word can be read whole. The shift drops the padding.
    return i == length || (VM.getLong(a + i) ^ VM.getLong(b + i)) << 64 - 8 * (length - i) == 0;
  }

  static void inflate(byte[] source, int from, char[] target, int to, int length) {
    if (length <= 0) return;
    if ((from | to | source.length - length - from | target.length - length - to) < 0)
      throw new ArrayIndexOutOfBoundsException();
    int read = Os.pointer(source) + from;
    int write = Os.pointer(target) + 2 * to;
    int end = read + length;
    for (; read + 4 <= end; read += 4, write += 8) {
      long four = VM.getInt(read) & 0xffffffffL;
      four = (four | four << 16) & 0x0000ffff0000ffffL;
      VM.putLong(write, (four | four << 8) & 0x00ff00ff00ff00ffL);
    }
    for (; read < end; read++, write += 2) VM.putChar(write, (char) (VM.getByte(read) & 0xff));
  }
}

class StringUTF16_Patch {
  static final int HI_BYTE_SHIFT = 0;
  static final int LO_BYTE_SHIFT = 8;

  static boolean isBigEndian() { return false; }

  static int compress(char[] source, int from, byte[] target, int to, int length) {
    return StringCoding_Patch.narrow(source, from, target, to, length, 0xff00ff00ff00ff00L);
  }
}

class StringCoding_Patch {
  static int implEncodeAsciiArray(char[] source, int from, byte[] target, int to, int length) {
    return narrow(source, from, target, to, length, 0xff80ff80ff80ff80L);
  }

  /** Copies characters until one has a bit of the mask, which is repeated for four of them, and returns their number. */
  static int narrow(char[] source, int from, byte[] target, int to, int length, long mask) {
    if (length <= 0) return length;
    if ((from | to | source.length - length - from | target.length - length - to) < 0)
      throw new ArrayIndexOutOfBoundsException();
    int read = Os.pointer(source) + 2 * from;
    int write = Os.pointer(target) + to;
    int count = 0;
    for (long four; count + 4 <= length && ((four = VM.getLong(read + 2 * count)) & mask) == 0; count += 4) {
      four = (four | four >>> 8) & 0x0000ffff0000ffffL;
      VM.putInt(write + count, (int) (four | four >>> 16));
    }
    for (char c; count < length && ((c = VM.getChar(read + 2 * count)) & mask) == 0; count++)
      VM.putByte(write + count, (byte) c);
    return count;
  }

  static int countPositives(byte[] bytes, int from, int length) {
    if (length <= 0) return length;
    if ((from | bytes.length - length - from) < 0) throw new ArrayIndexOutOfBoundsException();
    int at = Os.pointer(bytes) + from;
    int count = 0;
    while (count + 8 <= length && (VM.getLong(at + count) & 0x8080808080808080L) == 0) count += 8;
    while (count < length && VM.getByte(at + count) >= 0) count++;
    return count;
  }
}

class ConditionalSpecialCasing_Patch {
  /** Whether a Greek sigma ends a word. The original finds words with a break iterator. */
  static boolean isFinalCased(String text, int index, java.util.Locale locale) {
    boolean continues = index + 1 < text.length() && Character.isLetter(text.charAt(index + 1));
    return index > 0 && Character.isLetter(text.charAt(index - 1)) && !continues;
  }
}
