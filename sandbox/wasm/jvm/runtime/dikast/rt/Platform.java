package dikast.rt;

import dikast.vm.Support;
import java.util.Properties;

/** What the JVM and the operating system would set up. Programs and compilers share it. */
public final class Platform {
  /** Files in this directory are resources. */
  public static final String HOME = "/jdk";
  public static final String TIME_ZONES = "lib/tzdb.dat";

  private static final String[] PROPERTIES = {
    "ONLINE_JUDGE", "true",
    "file.encoding", "UTF-8",
    "file.separator", "/",
    "java.class.path", "",
    "java.class.version", "65.0",
    "java.home", HOME,
    "java.io.tmpdir", "/tmp",
    "java.specification.version", "21",
    "java.vendor", "dikast",
    "java.version", "21",
    "java.vm.name", "dikast",
    "line.separator", "\n",
    "native.encoding", "UTF-8",
    "os.arch", "wasm32",
    "os.name", "Linux",
    "os.version", "1",
    "path.separator", ":",
    "sun.jnu.encoding", "UTF-8",
    "user.country", "US",
    "user.dir", "/",
    "user.home", "/",
    "user.language", "en",
    "user.name", "user",
    "user.timezone", "UTC",
  };

  private Platform() {}

  public static void start() {
    SystemSetup.run();
  }

  public static Properties properties() {
    Properties properties = new Properties();
    for (int i = 0; i < PROPERTIES.length; i += 2) properties.put(PROPERTIES[i], PROPERTIES[i + 1]);
    return properties;
  }

  public static void reportUncaught(Thread thread, Throwable thrown) {
    try {
      thread.getUncaughtExceptionHandler().uncaughtException(thread, thrown);
    } catch (Throwable ignored) {
      // The JVM also ignores what a handler throws.
    }
  }

  public static Error notAvailable(String what) {
    return new Support.NotAvailableError(what + " is not available");
  }

  /** A thread runs to its end when it is started, so nothing can wake one that waits without a timeout. */
  public static Error deadlock() {
    return notAvailable("Waiting for another thread");
  }
}
