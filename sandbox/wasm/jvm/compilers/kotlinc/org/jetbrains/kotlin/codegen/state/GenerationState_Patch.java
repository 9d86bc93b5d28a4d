package org.jetbrains.kotlin.codegen.state;

import java.util.List;

class GenerationState_Patch {
  /** There are no plugins. */
  List<?> loadClassBuilderInterceptors() { return List.of(); }
}
