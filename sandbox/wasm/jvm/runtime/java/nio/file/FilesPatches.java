package java.nio.file;

import dikast.rt.Os;
import dikast.rt.SimplePath;
import java.io.FileInputStream;
import java.io.FileNotFoundException;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.Charset;
import java.util.Arrays;
import java.util.stream.Stream;

class Path_Patch {
  static Path of(String first, String... more) {
    String rest = String.join("/", more);
    return SimplePath.parse(first.isEmpty() ? rest : first + "/" + rest);
  }
}

class Files_Patch {
  static InputStream newInputStream(Path path, OpenOption... options) throws IOException {
    try {
      return new FileInputStream(path.toString());
    } catch (FileNotFoundException missing) {
      throw new NoSuchFileException(path.toString());
    }
  }

  static OutputStream newOutputStream(Path path, OpenOption... options) throws IOException {
    return new FileOutputStream(path.toString(), Arrays.asList(options).contains(StandardOpenOption.APPEND));
  }

  static byte[] readAllBytes(Path path) throws IOException {
    try (InputStream stream = newInputStream(path)) {
      return stream.readAllBytes();
    }
  }

  static Stream<String> lines(Path path, Charset charset) throws IOException {
    return Files.readAllLines(path, charset).stream();
  }

  static boolean exists(Path path, LinkOption... options) { return path.toFile().exists(); }
  static boolean notExists(Path path, LinkOption... options) { return !exists(path); }
  static boolean isReadable(Path path) { return exists(path); }
  static boolean isRegularFile(Path path, LinkOption... options) { return path.toFile().isFile(); }
  static boolean isDirectory(Path path, LinkOption... options) { return path.toFile().isDirectory(); }
  static boolean deleteIfExists(Path path) { return Os.delete(path.toString()); }
  static long size(Path path) { return Os.size(path.toString()); }
}
