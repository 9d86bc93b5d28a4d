package org.jetbrains.kotlin.extensions;

import com.intellij.openapi.project.Project;
import java.util.List;

class ProjectExtensionDescriptor_Patch {
  /** There are no plugins. */
  List<?> getInstances(Project project) { return List.of(); }
}
