package jdk.internal.util;

import dikast.vm.VM;
import java.util.List;
import java.util.function.BiFunction;

/** The check behind {@code ArrayList.get}, as one comparison. */
class Preconditions_Patch {
  static int checkIndex(int index, int length, BiFunction<String, List<Number>, ? extends RuntimeException> format) {
    if (VM.isOutside(index, Math.max(length, 0))) throw outOfBoundsCheckIndex(format, index, length);
    return index;
  }

  private static native RuntimeException outOfBoundsCheckIndex(
      BiFunction<String, List<Number>, ? extends RuntimeException> format, int index, int length);
}
