package java.lang;

// Most input consists of short decimal numbers, which need no table of digits and cannot overflow.

class Integer_Patch {
  static int parseInt(String text) {
    long value = Long_Patch.parseShortDecimal(text, 9);
    return value == Long.MIN_VALUE ? Integer.parseInt(text, 10) : (int) value;
  }
}

class Long_Patch {
  static long parseLong(String text) {
    long value = parseShortDecimal(text, 18);
    return value == Long.MIN_VALUE ? Long.parseLong(text, 10) : value;
  }

  /** Long.MIN_VALUE if the text is anything else. */
  static long parseShortDecimal(String text, int digitsMax) {
    if (text == null || !text.isLatin1()) return Long.MIN_VALUE;
    byte[] bytes = text.value();
    int start = bytes.length > 1 && bytes[0] == '-' ? 1 : 0;
    if (bytes.length == 0 || bytes.length - start > digitsMax) return Long.MIN_VALUE;
    long value = 0;
    for (int at = start; at < bytes.length; at++) {
      char digit = (char) (bytes[at] - '0');
      if (digit > 9) return Long.MIN_VALUE;
      value = 10 * value + digit;
    }
    return start == 0 ? value : -value;
  }
}
