package org.jetbrains.kotlin.builtins.jvm;

import java.util.Set;
import org.jetbrains.kotlin.name.FqNameUnsafe;

class JvmBuiltInsSignatures_Patch {
  /** The original loads the JDK's class of each built-in type to ask it. */
  boolean isSerializableInJava(FqNameUnsafe name) {
    String text = name.asString();
    if (!text.startsWith("kotlin.")) return false;
    Set<String> serializable = Set.of(
        "", "Boolean", "Char", "Byte", "Short", "Int", "Long", "Float", "Double",
        "Number", "String", "Enum", "Throwable");
    return serializable.contains(text.substring("kotlin.".length()).replace("Array", ""));
  }
}
