package java.security;

import java.util.Locale;
import sun.security.provider.MD5;
import sun.security.provider.SHA;
import sun.security.provider.SHA2;
import sun.security.provider.SHA5;

/** The common digests, without the search for providers. Kotlin's compiler needs MD5 to name some methods. */
class MessageDigest_Patch {
  static final boolean skipDebug = true;

  static void $clinit() {}

  static MessageDigest getInstance(String algorithm) throws NoSuchAlgorithmException {
    return new PlainDigest(algorithm, switch (algorithm.toUpperCase(Locale.ROOT).replace("-", "")) {
      case "MD5" -> new MD5();
      case "SHA", "SHA1" -> new SHA();
      case "SHA256" -> new SHA2.SHA256();
      case "SHA512" -> new SHA5.SHA512();
      default -> throw new NoSuchAlgorithmException(algorithm + " MessageDigest not available");
    });
  }
}

final class PlainDigest extends MessageDigest {
  private final MessageDigestSpi engine;

  PlainDigest(String algorithm, MessageDigestSpi engine) {
    super(algorithm);
    this.engine = engine;
  }

  protected int engineGetDigestLength() { return engine.engineGetDigestLength(); }
  protected void engineUpdate(byte value) { engine.engineUpdate(value); }
  protected void engineUpdate(byte[] bytes, int offset, int length) { engine.engineUpdate(bytes, offset, length); }
  protected byte[] engineDigest() { return engine.engineDigest(); }
  protected void engineReset() { engine.engineReset(); }
}
