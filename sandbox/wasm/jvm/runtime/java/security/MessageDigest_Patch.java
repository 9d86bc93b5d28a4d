package java.security;

import sun.security.provider.Digests;

class MessageDigest_Patch {
  static final boolean skipDebug = true;

  static void $clinit() {}

  static MessageDigest getInstance(String algorithm) throws NoSuchAlgorithmException {
    return new PlainDigest(algorithm, Digests.named(algorithm));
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
