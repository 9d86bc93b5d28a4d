package java.util.zip;

/** The JDK takes this from zlib. Time zones need it. */
class CRC32_Patch {
  static void $clinit() {}

  static int update(int checksum, int value) {
    int rest = ~checksum ^ value & 0xff;
    for (int bit = 0; bit < 8; bit++) rest = rest >>> 1 ^ 0xedb88320 & -(rest & 1);
    return ~rest;
  }

  static int updateBytes0(int checksum, byte[] bytes, int offset, int length) {
    for (int i = 0; i < length; i++) checksum = update(checksum, bytes[offset + i]);
    return checksum;
  }
}
