package org.jetbrains.kotlin.backend.common.phaser;

import java.util.ArrayList;
import java.util.List;
import kotlin.jvm.functions.Function1;

/** The originals read generic signatures by reflection, only to name the phases. Any distinct class does for that. */
@SuppressWarnings({"rawtypes", "unchecked"})
class PhaseFactoriesKt_Patch {
  static List createFilePhases(Function1... passes) {
    List phases = new ArrayList();
    for (Function1 pass : passes) if (pass != null) phases.add(new FileLoweringPhase(pass.getClass(), pass));
    return phases;
  }

  static List createModulePhases(Function1... passes) {
    List phases = new ArrayList();
    for (Function1 pass : passes) if (pass != null) phases.add(new ModuleLoweringPhase(pass.getClass(), pass));
    return phases;
  }
}
