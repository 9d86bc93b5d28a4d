package dikast.kotlinc;

import com.intellij.openapi.vfs.VirtualFile;
import dikast.rt.Resources;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import kotlin.Unit;
import org.jetbrains.kotlin.KtSourceFile;
import org.jetbrains.kotlin.config.LanguageVersionSettings;
import org.jetbrains.kotlin.fir.FirModuleData;
import org.jetbrains.kotlin.fir.FirSession;
import org.jetbrains.kotlin.fir.java.FirJavaFacade;
import org.jetbrains.kotlin.fir.java.FirJavaFacadeForSource;
import org.jetbrains.kotlin.fir.session.environment.AbstractProjectEnvironment;
import org.jetbrains.kotlin.fir.session.environment.AbstractProjectFileSearchScope;
import org.jetbrains.kotlin.load.java.structure.JavaAnnotation;
import org.jetbrains.kotlin.load.kotlin.JvmPackagePartProviderBase;
import org.jetbrains.kotlin.load.kotlin.KotlinClassFinder;
import org.jetbrains.kotlin.load.kotlin.ModuleMappingUtilKt;
import org.jetbrains.kotlin.load.kotlin.PackagePartProvider;
import org.jetbrains.kotlin.metadata.jvm.deserialization.ModuleMapping;
import org.jetbrains.kotlin.name.ClassId;
import org.jetbrains.kotlin.name.FqName;
import org.jetbrains.kotlin.resolve.JvmCompilerDeserializationConfiguration;
import org.jetbrains.kotlin.resolve.jvm.modules.JavaModuleResolver;
import org.jetbrains.kotlin.serialization.deserialization.DeserializationConfiguration;

/** Tells the compiler where the libraries are. A submission has no Java sources and no modules. */
final class Environment implements AbstractProjectEnvironment, JavaModuleResolver {
  static final AbstractProjectFileSearchScope LIBRARIES = AbstractProjectFileSearchScope.ANY.INSTANCE;
  static final AbstractProjectFileSearchScope NOTHING = AbstractProjectFileSearchScope.EMPTY.INSTANCE;

  private final PackageParts packageParts;

  Environment(LanguageVersionSettings language) {
    packageParts = new PackageParts(new JvmCompilerDeserializationConfiguration(language));
  }

  public KotlinClassFinder getKotlinClassFinder(AbstractProjectFileSearchScope scope) { return LibraryClasses.ALL; }
  public PackagePartProvider getPackagePartProvider(AbstractProjectFileSearchScope scope) { return packageParts; }
  public JavaModuleResolver getJavaModuleResolver() { return this; }
  public AccessError checkAccessibility(VirtualFile from, VirtualFile to, FqName packageName) { return null; }
  public List<JavaAnnotation> getAnnotationsForModuleOwnerOfClass(ClassId id) { return null; }
  public void registerAsJavaElementFinder(FirSession session) {}
  public AbstractProjectFileSearchScope getSearchScopeForProjectLibraries() { return LIBRARIES; }
  public AbstractProjectFileSearchScope getSearchScopeForProjectJavaSources() { return NOTHING; }
  public AbstractProjectFileSearchScope getSearchScopeByClassPath(Iterable<? extends Path> paths) { return LIBRARIES; }
  public AbstractProjectFileSearchScope getSearchScopeByDirectories(Iterable<? extends File> all) { return NOTHING; }

  public AbstractProjectFileSearchScope getSearchScopeByIoFiles(Iterable<? extends File> all, boolean anywhere) {
    return NOTHING;
  }

  public AbstractProjectFileSearchScope getSearchScopeBySourceFiles(
      Iterable<? extends KtSourceFile> all, boolean anywhere) {
    return NOTHING;
  }

  public FirJavaFacade getFirJavaFacade(
      FirSession session, FirModuleData module, AbstractProjectFileSearchScope scope) {
    return new FirJavaFacadeForSource(session, module, scope == LIBRARIES ? LibraryClasses.ALL : LibraryClasses.NONE);
  }

  /** Which classes hold the top-level functions of each package. */
  private static final class PackageParts extends JvmPackagePartProviderBase<String> {
    private final List<ModuleMappingInfo<String>> modules = new ArrayList<>();
    private final DeserializationConfiguration configuration;

    PackageParts(DeserializationConfiguration configuration) {
      this.configuration = configuration;
      String folder = LibraryClasses.ROOT + "META-INF/";
      for (String name : Resources.lines(folder)) {
        if (!name.endsWith(".kotlin_module")) continue;
        ModuleMapping mapping = ModuleMappingUtilKt.loadModuleMapping(
            ModuleMapping.Companion, Resources.read(folder + name), name, configuration, version -> Unit.INSTANCE);
        modules.add(new ModuleMappingInfo<>(name, mapping, name.substring(0, name.lastIndexOf('.'))));
      }
    }

    protected List<ModuleMappingInfo<String>> getLoadedModules() { return modules; }
    public DeserializationConfiguration getDeserializationConfiguration() { return configuration; }
  }
}
