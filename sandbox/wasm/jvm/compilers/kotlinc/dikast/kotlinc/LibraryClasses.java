package dikast.kotlinc;

import dikast.rt.Resources;
import java.io.InputStream;
import java.util.*;
import kotlin.jvm.functions.Function1;
import org.jetbrains.kotlin.load.java.JavaClassFinder;
import org.jetbrains.kotlin.load.java.structure.JavaAnnotation;
import org.jetbrains.kotlin.load.java.structure.JavaClass;
import org.jetbrains.kotlin.load.java.structure.JavaPackage;
import org.jetbrains.kotlin.load.java.structure.impl.classFiles.BinaryClassSignatureParser;
import org.jetbrains.kotlin.load.java.structure.impl.classFiles.BinaryJavaClass;
import org.jetbrains.kotlin.load.java.structure.impl.classFiles.ClassifierResolutionContext;
import org.jetbrains.kotlin.load.kotlin.VirtualFileFinder;
import org.jetbrains.kotlin.name.ClassId;
import org.jetbrains.kotlin.name.FqName;
import org.jetbrains.kotlin.name.Name;
import org.jetbrains.kotlin.serialization.deserialization.builtins.BuiltInSerializerProtocol;

/** The class files of the JDK and of Kotlin's standard library, which are the host's resources. */
public final class LibraryClasses extends VirtualFileFinder implements JavaClassFinder {
  public static final LibraryClasses ALL = new LibraryClasses(Resources.lines("packages"));
  static final LibraryClasses NONE = new LibraryClasses(new String[0]);
  static final String ROOT = "signatures/";

  private final Map<FqName, Set<String>> packages = new HashMap<>();
  private final Map<ClassId, JavaClass> classes = new HashMap<>();
  private final BinaryClassSignatureParser signatures = new BinaryClassSignatureParser();

  private LibraryClasses(String[] packageNames) {
    for (String name : packageNames) packages.put(new FqName(name), null);
  }

  private static String folderOf(FqName packageName) {
    return packageName.isRoot() ? ROOT : ROOT + packageName.asString().replace('.', '/') + "/";
  }

  public Set<String> knownClassNamesInPackage(FqName name) {
    if (!packages.containsKey(name)) return Set.of();
    return packages.computeIfAbsent(name, key -> new HashSet<>(Arrays.asList(Resources.lines(folderOf(key)))));
  }

  public ResourceFile findVirtualFileWithHeader(ClassId id) {
    String name = id.getRelativeClassName().asString().replace('.', '$');
    boolean exists = knownClassNamesInPackage(id.getPackageFqName()).contains(name);
    return exists ? new ResourceFile(folderOf(id.getPackageFqName()), name) : null;
  }

  public JavaClass findClass(Request request) {
    ClassId id = request.getClassId();
    if (!classes.containsKey(id)) classes.put(id, read(id, request.getPreviouslyFoundClassFileContent()));
    return classes.get(id);
  }

  private JavaClass read(ClassId id, byte[] content) {
    if (id.getOuterClassId() != null) {
      JavaClass outer = findClass(id.getOuterClassId());
      return outer == null ? null : outer.findInnerClass(id.getShortClassName());
    }
    ResourceFile file = findVirtualFileWithHeader(id);
    if (file == null || id.getShortClassName().asString().contains("$")) return null;
    ClassifierResolutionContext context = new ClassifierResolutionContext(other -> findClass(other));
    return new BinaryJavaClass(file, id.asSingleFqName(), context, signatures, 0, null, content);
  }

  public List<JavaClass> findClasses(Request request) {
    JavaClass found = findClass(request);
    return found == null ? List.of() : List.of(found);
  }

  public InputStream findBuiltInsData(FqName name) {
    return Resources.open(ROOT + BuiltInSerializerProtocol.INSTANCE.getBuiltInsFilePath(name));
  }

  public JavaPackage findPackage(FqName name, boolean mayHaveAnnotations) {
    return packages.containsKey(name) ? new Package(name) : null;
  }

  public ResourceFile findSourceOrBinaryVirtualFile(ClassId id) { return findVirtualFileWithHeader(id); }
  public boolean canComputeKnownClassNamesInPackage() { return true; }
  public InputStream findMetadata(ClassId id) { return null; }
  public Set<String> findMetadataTopLevelClassesInPackage(FqName name) { return Set.of(); }
  public boolean hasMetadataPackage(FqName name) { return false; }

  private record Package(FqName getFqName) implements JavaPackage {
    public Collection<JavaPackage> getSubPackages() { return List.of(); }
    public Collection<JavaClass> getClasses(Function1<? super Name, Boolean> filter) { return List.of(); }
    public Collection<JavaAnnotation> getAnnotations() { return List.of(); }
    public JavaAnnotation findAnnotation(FqName name) { return null; }
    public boolean isDeprecatedInJavaDoc() { return false; }
  }
}
