import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * Prepares class files while a pack is built. It runs on an ordinary JVM.
 *
 * <pre>
 * PackTool merge OUTPUT INPUT…        all files of folders, jars and jmods; of equal names the first wins
 * PackTool shrink OUTPUT INPUT…       the same, without Kotlin's checks for null
 * PackTool signatures OUTPUT JMOD…    the public API without code, as one module
 * </pre>
 *
 * The output is the archive that class-archive.ts reads. Class files are named without their extension.
 */
public final class PackTool {
  public static void main(String[] arguments) throws IOException {
    List<SortedMap<String, byte[]>> inputs = new ArrayList<>();
    for (int i = 2; i < arguments.length; i++) inputs.add(read(Path.of(arguments[i])));
    String command = arguments[0];
    var files = command.equals("signatures") ? Signatures.of(inputs) : merge(inputs, command.equals("shrink"));
    write(Path.of(arguments[1]), files);
  }

  private static SortedMap<String, byte[]> merge(List<SortedMap<String, byte[]>> inputs, boolean shrinks) {
    SortedMap<String, byte[]> merged = new TreeMap<>();
    for (Map<String, byte[]> input : inputs) input.forEach(merged::putIfAbsent);
    merged.replaceAll((name, bytes) -> {
      if (!isClassFile(bytes)) return bytes;
      byte[] rewritten = VarHandleCalls.rewrite(name, bytes);
      return shrinks ? Shrinker.shrink(rewritten) : rewritten;
    });
    return merged;
  }

  private static SortedMap<String, byte[]> read(Path input) throws IOException {
    SortedMap<String, byte[]> files = new TreeMap<>();
    if (Files.isDirectory(input)) {
      try (Stream<Path> paths = Files.walk(input)) {
        for (Path path : paths.filter(Files::isRegularFile).toList()) {
          String name = input.relativize(path).toString().replace(File.separatorChar, '/');
          files.put(nameOf(name), Files.readAllBytes(path));
        }
      }
      return files;
    }
    String prefix = input.toString().endsWith(".jmod") ? "classes/" : "";
    try (ZipFile zip = new ZipFile(input.toFile())) {
      for (ZipEntry entry : Collections.list(zip.entries())) {
        if (entry.isDirectory() || !entry.getName().startsWith(prefix)) continue;
        files.put(nameOf(entry.getName().substring(prefix.length())), zip.getInputStream(entry).readAllBytes());
      }
    }
    return files;
  }

  static boolean isClassFile(byte[] bytes) {
    return bytes.length > 4 && ByteBuffer.wrap(bytes).getInt() == 0xcafebabe;
  }

  private static String nameOf(String path) {
    return path.endsWith(".class") ? path.substring(0, path.length() - ".class".length()) : path;
  }

  private static void write(Path output, SortedMap<String, byte[]> files) throws IOException {
    try (DataOutputStream stream = new DataOutputStream(new BufferedOutputStream(Files.newOutputStream(output)))) {
      for (Map.Entry<String, byte[]> file : files.entrySet()) {
        stream.writeUTF(file.getKey());
        stream.writeInt(file.getValue().length);
        stream.write(file.getValue());
      }
    }
  }
}
