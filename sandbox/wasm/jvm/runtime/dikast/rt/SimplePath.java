package dikast.rt;

import java.io.File;
import java.net.URI;
import java.nio.file.FileSystem;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.WatchEvent;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.util.ArrayList;
import java.util.List;

/** A path without a file system provider, which is enough for the patched methods of `Files`. */
public record SimplePath(boolean isAbsolute, List<String> names) implements Path {
  public static Path parse(String text) {
    List<String> names = new ArrayList<>();
    for (String name : text.split("/")) if (!name.isEmpty()) names.add(name);
    return new SimplePath(text.startsWith("/"), names);
  }

  public String toString() { return (isAbsolute ? "/" : "") + String.join("/", names); }
  public File toFile() { return new File(toString()); }
  public Path getRoot() { return isAbsolute ? parse("/") : null; }
  public Path getFileName() { return names.isEmpty() ? null : getName(names.size() - 1); }
  public int getNameCount() { return names.size(); }
  public Path getName(int index) { return subpath(index, index + 1); }
  public Path subpath(int from, int to) { return new SimplePath(false, names.subList(from, to)); }
  public Path resolve(Path other) { return resolve(other.toString()); }
  public Path toAbsolutePath() { return new SimplePath(true, names); }
  public Path toRealPath(LinkOption... options) { return toAbsolutePath().normalize(); }
  public int compareTo(Path other) { return toString().compareTo(other.toString()); }
  public boolean startsWith(Path other) { return (this + "/").startsWith(other + "/") || other.equals(getRoot()); }
  public boolean endsWith(Path other) { return equals(other) || ("/" + this).endsWith("/" + other); }
  public boolean startsWith(String other) { return startsWith(parse(other)); }
  public boolean endsWith(String other) { return endsWith(parse(other)); }
  public Path resolveSibling(String other) { return resolveSibling(parse(other)); }

  public Path resolve(String other) {
    return parse(other.startsWith("/") || toString().isEmpty() ? other : this + "/" + other);
  }

  public Path getParent() {
    if (names.size() < (isAbsolute ? 1 : 2)) return null;
    return new SimplePath(isAbsolute, names.subList(0, names.size() - 1));
  }

  public Path normalize() {
    List<String> kept = new ArrayList<>();
    for (String name : names) {
      if (name.equals("..") && !kept.isEmpty() && !kept.getLast().equals("..")) kept.removeLast();
      else if (!name.equals(".") && !(isAbsolute && name.equals(".."))) kept.add(name);
    }
    return new SimplePath(isAbsolute, kept);
  }

  public Path relativize(Path other) { throw Platform.notAvailable("Path.relativize"); }
  public FileSystem getFileSystem() { throw Platform.notAvailable("java.nio.file.FileSystem"); }
  public URI toUri() { throw Platform.notAvailable("Path.toUri"); }

  public WatchKey register(WatchService watcher, WatchEvent.Kind<?>[] events, WatchEvent.Modifier... modifiers) {
    throw Platform.notAvailable("Path.register");
  }
}
