package java.security;

import java.util.Random;

/** Not secure at all: like every other source of randomness, it gives the same numbers in every run. */
public class SecureRandom extends Random {
  public SecureRandom() {}
  public SecureRandom(byte[] seed) {}

  public static SecureRandom getInstance(String algorithm) { return new SecureRandom(); }
  public static SecureRandom getInstanceStrong() { return new SecureRandom(); }
  public static byte[] getSeed(int length) { return new SecureRandom().generateSeed(length); }
  public void setSeed(byte[] seed) {}

  public byte[] generateSeed(int length) {
    byte[] seed = new byte[length];
    nextBytes(seed);
    return seed;
  }
}
