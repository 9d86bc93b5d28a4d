package org.jetbrains.kotlin.load.kotlin;

import com.intellij.openapi.project.Project;
import com.intellij.openapi.vfs.VirtualFile;
import dikast.kotlinc.LibraryClasses;
import org.jetbrains.kotlin.analyzer.ModuleInfo;
import org.jetbrains.kotlin.metadata.deserialization.MetadataVersion;
import org.jetbrains.kotlin.util.PerformanceManager;

// The originals use services of IntelliJ's application and project, which are never started.

class KotlinBinaryClassCache$Companion_Patch {
  KotlinClassFinder.Result getKotlinBinaryClassOrClassFileContent(
      VirtualFile file, MetadataVersion version, byte[] content, PerformanceManager timer) {
    return VirtualFileKotlinClass.Factory.create$frontend_common_jvm(file, version, content, null);
  }
}

class VirtualFileFinder$SERVICE_Patch {
  VirtualFileFinder getInstance(Project project, ModuleInfo module) { return LibraryClasses.ALL; }
}
