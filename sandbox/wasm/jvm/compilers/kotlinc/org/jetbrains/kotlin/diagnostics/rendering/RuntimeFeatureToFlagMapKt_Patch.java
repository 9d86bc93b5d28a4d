package org.jetbrains.kotlin.diagnostics.rendering;

import java.util.Map;

class RuntimeFeatureToFlagMapKt_Patch {
  /** Messages suggest no flags of the command line, because contestants cannot pass any. */
  static Map<?, ?> buildRuntimeFeatureToFlagMap(ClassLoader loader) { return Map.of(); }
}
