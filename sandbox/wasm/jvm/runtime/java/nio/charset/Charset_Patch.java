package java.nio.charset;

class Charset_Patch {
  static Charset defaultCharset() { return sun.nio.cs.UTF_8.INSTANCE; }

  /** Only the charsets that every Java platform must have. */
  static Charset lookup2(String name) {
    Charset[] known = {
      StandardCharsets.UTF_8, StandardCharsets.US_ASCII, StandardCharsets.ISO_8859_1,
      StandardCharsets.UTF_16, StandardCharsets.UTF_16BE, StandardCharsets.UTF_16LE,
    };
    for (Charset charset : known) if (charset.name().equalsIgnoreCase(name)) return charset;
    for (Charset charset : known)
      for (String alias : charset.aliases()) if (alias.equalsIgnoreCase(name)) return charset;
    return null;
  }
}
