package sun.security.provider;

import java.security.MessageDigestSpi;
import java.security.NoSuchAlgorithmException;
import java.util.Locale;

/** The common digests, without the search for providers. Kotlin's compiler needs MD5 to name some methods. */
public final class Digests {
  private Digests() {}

  public static MessageDigestSpi named(String algorithm) throws NoSuchAlgorithmException {
    return switch (algorithm.toUpperCase(Locale.ROOT).replace("-", "")) {
      case "MD5" -> new MD5();
      case "SHA", "SHA1" -> new SHA();
      case "SHA256" -> new SHA2.SHA256();
      case "SHA512" -> new SHA5.SHA512();
      default -> throw new NoSuchAlgorithmException(algorithm + " MessageDigest not available");
    };
  }
}
