import static jdk.internal.org.objectweb.asm.Opcodes.*;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import jdk.internal.org.objectweb.asm.ClassReader;
import jdk.internal.org.objectweb.asm.ClassWriter;
import jdk.internal.org.objectweb.asm.Type;
import jdk.internal.org.objectweb.asm.tree.*;

/**
 * Rewrites a class that uses VarHandles or field updaters, which the JVM links through reflection, into plain calls of
 * the runtime's VarHandle and FieldUpdaters.
 */
final class VarHandleCalls {
  private static final String HANDLE = "java/lang/invoke/VarHandle";
  private static final String UNSAFE = "jdk/internal/misc/Unsafe";
  private static final String OFFSET_BY_NAME = "(Ljava/lang/Class;Ljava/lang/String;)J";
  /** Each pattern's index is the number of its operation in the runtime's VarHandle. */
  private static final List<String> OPERATIONS = List.of(
      "get(Volatile|Acquire|Opaque)?", "(set|getAndSet).*", "(weakC|c)ompareAndSet.*", "compareAndExchange.*",
      "getAndAdd.*", "getAndBitwiseOr.*", "getAndBitwiseAnd.*", "getAndBitwiseXor.*");
  private static final int[] VALUE_COUNTS = {0, 1, 2, 2, 1, 1, 1, 1};
  private static final Map<String, String> UPDATERS = Map.of(
      "java/util/concurrent/atomic/AtomicReferenceFieldUpdater", "ofReference",
      "java/util/concurrent/atomic/AtomicIntegerFieldUpdater", "ofInteger",
      "java/util/concurrent/atomic/AtomicLongFieldUpdater", "ofLong");

  private final ClassNode owner = new ClassNode();
  private final List<MethodNode> bridges = new ArrayList<>();

  static byte[] rewrite(String name, byte[] bytes) {
    String text = new String(bytes, StandardCharsets.ISO_8859_1);
    boolean isAffected = text.contains(HANDLE) || text.contains("newUpdater") || text.contains("objectFieldOffset");
    return name.startsWith("java/lang/invoke/") || !isAffected ? bytes : new VarHandleCalls().rewrite(bytes);
  }

  private byte[] rewrite(byte[] bytes) {
    new ClassReader(bytes).accept(owner, ClassReader.SKIP_DEBUG);
    for (MethodNode method : owner.methods) {
      for (AbstractInsnNode instruction : method.instructions.toArray()) {
        if (!(instruction instanceof MethodInsnNode call)) continue;
        if (call.owner.equals(HANDLE)) redirectAccess(call);
        else if (call.owner.equals(UNSAFE) && call.name.equals("objectFieldOffset")) skipReflection(method, call);
        else if (call.name.equals("findVarHandle")) redirectLookup(method, call);
        else if (call.name.equals("newUpdater") && UPDATERS.containsKey(call.owner)) redirectUpdater(method, call);
      }
    }
    owner.methods.addAll(bridges);
    ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
    owner.accept(writer);
    return writer.toByteArray();
  }

  /** Turns `objectFieldOffset(type.getDeclaredField(name))` into `objectFieldOffset(type, name)`. */
  private static void skipReflection(MethodNode method, MethodInsnNode call) {
    if (!(call.getPrevious() instanceof MethodInsnNode lookup && lookup.name.equals("getDeclaredField"))) return;
    method.instructions.remove(lookup);
    call.desc = OFFSET_BY_NAME;
  }

  private void redirectLookup(MethodNode method, MethodInsnNode call) {
    if (!(call.getPrevious().getPrevious() instanceof LdcInsnNode name)) return;
    if (!pushOffset(method, call, sourceOf(name.getPrevious()), name)) return;
    redirect(call, HANDLE, "ofField", "(L" + call.owner + ";" + call.desc.substring(1).replace(")", "J)"));
  }

  /** If an instruction reads a variable, returns the one that computed what was last stored there. */
  private static AbstractInsnNode sourceOf(AbstractInsnNode instruction) {
    if (!(instruction instanceof VarInsnNode load)) return instruction;
    for (AbstractInsnNode at = load; at != null; at = at.getPrevious())
      if (at instanceof VarInsnNode store && store.getOpcode() == ASTORE && store.var == load.var)
        return store.getPrevious();
    return instruction;
  }

  private void redirectUpdater(MethodNode method, MethodInsnNode call) {
    AbstractInsnNode type = call;
    for (int i = 0; i < Type.getArgumentTypes(call.desc).length; i++) type = type.getPrevious();
    if (!pushOffset(method, call, type, call.getPrevious())) return;
    redirect(call, "dikast/rt/FieldUpdaters", UPDATERS.get(call.owner), call.desc.replace(")", "J)"));
  }

  /** The translator computes `objectFieldOffset` if the class and the name are constants. */
  private static boolean pushOffset(
      MethodNode method, MethodInsnNode call, AbstractInsnNode type, AbstractInsnNode name) {
    if (!(type instanceof LdcInsnNode constantType && name instanceof LdcInsnNode constantName)) return false;
    InsnList code = new InsnList();
    code.add(new MethodInsnNode(INVOKESTATIC, UNSAFE, "getUnsafe", "()L" + UNSAFE + ";"));
    code.add(new LdcInsnNode(constantType.cst));
    code.add(new LdcInsnNode(constantName.cst));
    code.add(new MethodInsnNode(INVOKEVIRTUAL, UNSAFE, "objectFieldOffset", OFFSET_BY_NAME));
    method.instructions.insertBefore(call, code);
    return true;
  }

  private static void redirect(MethodInsnNode call, String owner, String name, String descriptor) {
    call.setOpcode(INVOKESTATIC);
    call.owner = owner;
    call.name = name;
    call.desc = descriptor;
  }

  private void redirectAccess(MethodInsnNode call) {
    int operation = 0;
    while (operation < OPERATIONS.size() && !call.name.matches(OPERATIONS.get(operation))) operation++;
    if (operation == OPERATIONS.size()) return;
    Type[] arguments = Type.getArgumentTypes(call.desc);
    int coordinates = arguments.length - VALUE_COUNTS[operation];
    if (coordinates != 1 && !(coordinates == 2 && arguments[1].equals(Type.INT_TYPE))) return;

    String descriptor = "(L" + HANDLE + ";" + call.desc.substring(1);
    MethodNode bridge = new MethodNode(ACC_STATIC | ACC_SYNTHETIC, "handle$" + bridges.size(), descriptor, null, null);
    bridge.visitVarInsn(ALOAD, 0);
    bridge.visitVarInsn(ALOAD, 1);
    if (coordinates == 2) bridge.visitVarInsn(ILOAD, 2);
    else bridge.visitInsn(ICONST_0);
    for (int i = coordinates, slot = coordinates + 1; i < arguments.length; slot += arguments[i++].getSize()) {
      bridge.visitVarInsn(arguments[i].getOpcode(ILOAD), slot);
      toBits(bridge, arguments[i]);
    }
    for (int i = VALUE_COUNTS[operation]; i < 2; i++) bridge.visitInsn(LCONST_0);
    bridge.visitIntInsn(BIPUSH, operation);
    bridge.visitMethodInsn(INVOKEVIRTUAL, HANDLE, "access", "(Ljava/lang/Object;IJJI)J", false);
    fromBits(bridge, Type.getReturnType(call.desc));
    bridge.visitInsn(Type.getReturnType(call.desc).getOpcode(IRETURN));
    bridges.add(bridge);
    redirect(call, owner.name, bridge.name, descriptor);
  }

  private static void toBits(MethodNode code, Type type) {
    switch (type.getSort()) {
      case Type.OBJECT, Type.ARRAY -> callStatic(code, "dikast/vm/VM", "address", "(Ljava/lang/Object;)I");
      case Type.FLOAT -> callStatic(code, "java/lang/Float", "floatToRawIntBits", "(F)I");
      case Type.DOUBLE -> callStatic(code, "java/lang/Double", "doubleToRawLongBits", "(D)J");
      default -> {}
    }
    if (type.getSize() == 1) code.visitInsn(I2L);
  }

  private static void fromBits(MethodNode code, Type type) {
    if (type.getSize() == 1) code.visitInsn(L2I);
    switch (type.getSort()) {
      case Type.VOID -> code.visitInsn(POP2);
      case Type.CHAR -> code.visitInsn(I2C);
      case Type.OBJECT, Type.ARRAY -> callStatic(code, "dikast/vm/VM", "object", "(I)Ljava/lang/Object;");
      case Type.FLOAT -> callStatic(code, "java/lang/Float", "intBitsToFloat", "(I)F");
      case Type.DOUBLE -> callStatic(code, "java/lang/Double", "longBitsToDouble", "(J)D");
      default -> {}
    }
  }

  private static void callStatic(MethodNode code, String owner, String name, String descriptor) {
    code.visitMethodInsn(INVOKESTATIC, owner, name, descriptor, false);
  }
}
