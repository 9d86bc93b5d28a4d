import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import jdk.internal.org.objectweb.asm.ClassReader;
import jdk.internal.org.objectweb.asm.ClassWriter;
import jdk.internal.org.objectweb.asm.ModuleVisitor;
import jdk.internal.org.objectweb.asm.Opcodes;
import jdk.internal.org.objectweb.asm.tree.AnnotationNode;
import jdk.internal.org.objectweb.asm.tree.ClassNode;
import jdk.internal.org.objectweb.asm.tree.MethodNode;
import jdk.internal.org.objectweb.asm.tree.ModuleExportNode;

/**
 * What programs are compiled against. It covers the whole JDK, also the parts that cannot run, because editors leave
 * unused imports of any package behind.
 */
final class Signatures {
  private static final int VISIBLE = Opcodes.ACC_PUBLIC | Opcodes.ACC_PROTECTED;
  private static final int WITHOUT_CODE = ClassReader.SKIP_CODE | ClassReader.SKIP_DEBUG;
  private static final Pattern CLASS_IN_DESCRIPTOR = Pattern.compile("L([^;]+);");

  static SortedMap<String, byte[]> of(List<SortedMap<String, byte[]>> modules) {
    Map<String, byte[]> all = new TreeMap<>();
    Set<String> exported = new TreeSet<>();
    for (Map<String, byte[]> module : modules) {
      all.putAll(module);
      List<ModuleExportNode> exports = parse(module.get("module-info")).module.exports;
      if (exports == null) continue;
      for (ModuleExportNode each : exports)
        if (each.modules == null || each.modules.isEmpty()) exported.add(each.packaze);
    }
    Deque<String> wanted = new ArrayDeque<>();
    all.forEach((name, bytes) -> {
      String folder = name.substring(0, Math.max(0, name.lastIndexOf('/')));
      boolean isOffered = (exported.contains(folder) || folder.equals("jdk/internal/javac")) && !name.contains(".");
      if (isOffered && isPublicClass(bytes)) wanted.add(name);
    });
    SortedMap<String, byte[]> stubs = new TreeMap<>(Map.of("module-info", moduleExporting(exported)));
    while (!wanted.isEmpty()) {
      String name = wanted.remove();
      if (all.containsKey(name) && !stubs.containsKey(name)) stubs.put(name, strip(parse(all.get(name)), wanted));
    }
    return stubs;
  }

  private static boolean isPublicClass(byte[] bytes) {
    return PackTool.isClassFile(bytes) && (new ClassReader(bytes).getAccess() & VISIBLE) != 0;
  }

  private static ClassNode parse(byte[] bytes) {
    ClassNode node = new ClassNode();
    new ClassReader(bytes).accept(node, WITHOUT_CODE);
    return node;
  }

  /** Adds to `wanted` the classes that a compiler needs to understand this one. */
  private static byte[] strip(ClassNode node, Deque<String> wanted) {
    if (node.superName != null) wanted.add(node.superName);
    if (node.nestHostClass != null) wanted.add(node.nestHostClass);
    if (node.permittedSubclasses != null) wanted.addAll(node.permittedSubclasses);
    wanted.addAll(node.interfaces);
    node.nestMembers = null;
    node.innerClasses.removeIf(inner -> inner.outerName == null);
    for (var inner : node.innerClasses) if (inner.outerName.equals(node.name)) wanted.add(inner.name);
    node.fields.removeIf(field -> (field.access & VISIBLE) == 0);
    node.methods.removeIf(method -> (method.access & VISIBLE) == 0 && !isPlainConstructor(method));
    node.fields.forEach(field -> addClassesOf(field.desc, wanted));
    node.methods.forEach(method -> addClassesOf(method.desc, wanted));
    dropInternal(node.visibleAnnotations);
    node.fields.forEach(field -> dropInternal(field.visibleAnnotations));
    node.methods.forEach(method -> dropInternal(method.visibleAnnotations));
    ClassWriter writer = new ClassWriter(0);
    node.accept(writer);
    return writer.toByteArray();
  }

  /** Kept even if it is private, so that `new Math()` gets the usual message. */
  private static boolean isPlainConstructor(MethodNode method) {
    return method.name.equals("<init>") && method.desc.equals("()V");
  }

  private static void addClassesOf(String descriptor, Deque<String> wanted) {
    CLASS_IN_DESCRIPTOR.matcher(descriptor).results().forEach(match -> wanted.add(match.group(1)));
  }

  private static void dropInternal(List<AnnotationNode> annotations) {
    if (annotations != null) annotations.removeIf(annotation -> !annotation.desc.startsWith("Ljava/lang/"));
  }

  private static byte[] moduleExporting(Set<String> packages) {
    ClassWriter writer = new ClassWriter(0);
    writer.visit(Opcodes.V21, Opcodes.ACC_MODULE, "module-info", null, null, null);
    ModuleVisitor module = writer.visitModule("java.base", 0, null);
    for (String name : packages) module.visitExport(name, 0);
    module.visitEnd();
    return writer.toByteArray();
  }
}
