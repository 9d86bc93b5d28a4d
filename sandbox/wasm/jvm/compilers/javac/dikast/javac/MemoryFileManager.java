package dikast.javac;

import dikast.rt.Resources;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import javax.tools.FileObject;
import javax.tools.JavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.JavaFileObject.Kind;
import javax.tools.StandardLocation;

/** Shows javac the whole JDK as one module, whose class files are the host's resources. */
final class MemoryFileManager implements JavaFileManager {
  static final String LIBRARY = "signatures/";

  private static final Location MODULE = new Location() {
    public String getName() { return "java.base"; }
    public boolean isOutputLocation() { return false; }
  };

  public boolean hasLocation(Location place) { return place == StandardLocation.SYSTEM_MODULES || place == MODULE; }
  public String inferModuleName(Location location) { return location.getName(); }
  public String inferBinaryName(Location location, JavaFileObject file) { return file.getName(); }
  public boolean isSameFile(FileObject left, FileObject right) { return left.getName().equals(right.getName()); }
  public boolean contains(Location location, FileObject file) { return false; }
  public ClassLoader getClassLoader(Location location) { return null; }
  public boolean handleOption(String option, Iterator<String> rest) { return false; }
  public int isSupportedOption(String option) { return -1; }
  public FileObject getFileForInput(Location location, String folder, String name) { return null; }
  public FileObject getFileForOutput(Location location, String folder, String name, FileObject sibling) { return null; }
  public void flush() {}
  public void close() {}

  public Iterable<Set<Location>> listLocationsForModules(Location location) {
    return location == StandardLocation.SYSTEM_MODULES ? List.of(Set.of(MODULE)) : List.of();
  }

  public Iterable<JavaFileObject> list(Location location, String packageName, Set<Kind> kinds, boolean recurse) {
    List<JavaFileObject> files = new ArrayList<>();
    if (location != MODULE || !kinds.contains(Kind.CLASS) || packageName.isEmpty()) return files;
    for (String name : Resources.lines(LIBRARY + packageName.replace('.', '/') + "/"))
      files.add(MemoryFile.classFile(packageName + "." + name));
    return files;
  }

  public JavaFileObject getJavaFileForInput(Location location, String name, Kind kind) {
    return location == MODULE && kind == Kind.CLASS && name.equals("module-info") ? MemoryFile.classFile(name) : null;
  }

  public JavaFileObject getJavaFileForOutput(Location location, String name, Kind kind, FileObject sibling) {
    return MemoryFile.classFile(name);
  }
}
