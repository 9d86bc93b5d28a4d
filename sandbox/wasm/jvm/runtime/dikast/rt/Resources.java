package dikast.rt;

import static java.nio.charset.StandardCharsets.UTF_8;

import dikast.vm.Host;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.util.HashMap;
import java.util.Map;

/** Named files that the host serves, and results that go back to it. */
public final class Resources {
  private static final Map<String, byte[]> kept = new HashMap<>();

  private Resources() {}

  /** Returns null if there is no such resource. */
  public static byte[] read(String name) {
    byte[] known = kept.get(name);
    if (known != null) return known;
    byte[] encoded = name.getBytes(UTF_8);
    int size = lookUp(encoded, null);
    if (size < 0) return null;
    byte[] bytes = new byte[size];
    lookUp(encoded, bytes);
    return bytes;
  }

  /** Returns null if there is no such resource. */
  public static InputStream open(String name) {
    byte[] bytes = read(name);
    return bytes == null ? null : new ByteArrayInputStream(bytes);
  }

  /** The lines of a text resource, or none if it is missing. */
  public static String[] lines(String name) {
    byte[] bytes = read(name);
    return bytes == null || bytes.length == 0 ? new String[0] : new String(bytes, UTF_8).split("\n");
  }

  /** Puts a resource into the snapshot, so that it can be read later without the host. */
  public static void keep(String name) {
    kept.put(name, read(name));
  }

  public static void result(String name, byte[] bytes) {
    send(name.getBytes(UTF_8), bytes);
  }

  private static int lookUp(byte[] name, byte[] target) {
    return Host.resource(Os.pointer(name), name.length, target == null ? 0 : Os.pointer(target));
  }

  private static void send(byte[] name, byte[] bytes) {
    Host.result(Os.pointer(name), name.length, Os.pointer(bytes), bytes.length);
  }
}
