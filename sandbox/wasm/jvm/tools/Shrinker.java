import jdk.internal.org.objectweb.asm.ClassReader;
import jdk.internal.org.objectweb.asm.ClassWriter;
import jdk.internal.org.objectweb.asm.Opcodes;
import jdk.internal.org.objectweb.asm.tree.*;

/** Removes from Kotlin's compiler its assertions that values are not null, which are a large part of its code. */
final class Shrinker {
  static byte[] shrink(byte[] bytes) {
    ClassNode node = new ClassNode();
    new ClassReader(bytes).accept(node, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
    node.visibleAnnotations = null;
    node.invisibleAnnotations = null;
    for (MethodNode method : node.methods) {
      for (AbstractInsnNode instruction : method.instructions.toArray()) {
        if (!isAssertion(instruction) || !(instruction.getPrevious() instanceof LdcInsnNode message)) continue;
        AbstractInsnNode value = message.getPrevious();
        if (value.getOpcode() != Opcodes.ALOAD && value.getOpcode() != Opcodes.DUP) continue;
        method.instructions.remove(value);
        method.instructions.remove(message);
        // An instruction stays, so that no range of an exception handler becomes empty.
        method.instructions.set(instruction, new InsnNode(Opcodes.NOP));
      }
    }
    ClassWriter writer = new ClassWriter(0);
    node.accept(writer);
    return writer.toByteArray();
  }

  private static boolean isAssertion(AbstractInsnNode instruction) {
    return instruction instanceof MethodInsnNode call
        && call.owner.equals("kotlin/jvm/internal/Intrinsics")
        && (call.name.equals("checkNotNullParameter") || call.name.equals("checkNotNullExpressionValue"));
  }
}
