package dikast.kotlinc;

import dikast.rt.Resources;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import kotlin.Unit;
import org.jetbrains.kotlin.KtInMemoryTextSourceFile;
import org.jetbrains.kotlin.KtSourceFile;
import org.jetbrains.kotlin.backend.common.output.OutputFile;
import org.jetbrains.kotlin.backend.jvm.JvmGeneratorExtensionsImpl;
import org.jetbrains.kotlin.backend.jvm.JvmIrCodegenFactory;
import org.jetbrains.kotlin.backend.jvm.JvmIrDeserializerImpl;
import org.jetbrains.kotlin.cli.FrontendConfigurationKeysKt;
import org.jetbrains.kotlin.cli.jvm.compiler.legacy.pipeline.JvmCompilerPipelineKt;
import org.jetbrains.kotlin.codegen.ClassBuilderFactories;
import org.jetbrains.kotlin.codegen.state.CompiledCodeProvider;
import org.jetbrains.kotlin.codegen.state.GenerationState;
import org.jetbrains.kotlin.config.*;
import org.jetbrains.kotlin.diagnostics.DiagnosticReporterFactory;
import org.jetbrains.kotlin.diagnostics.KtRegisteredDiagnosticFactoriesStorage;
import org.jetbrains.kotlin.diagnostics.impl.BaseDiagnosticsCollector;
import org.jetbrains.kotlin.fir.*;
import org.jetbrains.kotlin.fir.backend.jvm.FirJvmBackendClassResolver;
import org.jetbrains.kotlin.fir.backend.jvm.FirJvmBackendExtension;
import org.jetbrains.kotlin.fir.backend.jvm.JvmFir2IrExtensions;
import org.jetbrains.kotlin.fir.deserialization.SingleModuleDataProvider;
import org.jetbrains.kotlin.fir.pipeline.*;
import org.jetbrains.kotlin.fir.session.FirJvmSessionFactory;
import org.jetbrains.kotlin.name.Name;
import org.jetbrains.kotlin.platform.jvm.JvmPlatforms;

/** The stages of kotlinc, without its command line, its plugins and IntelliJ's model of a project. */
final class Compiler {
  private static final String MODULE = "main";
  private static final String CLASS_EXTENSION = ".class";

  private final CompilerConfiguration configuration = new CompilerConfiguration();
  private final Messages messages = new Messages();
  private final FirModuleData libraries;
  private final FirJvmSessionFactory.Context context;

  Compiler() {
    LanguageVersionSettings language = LanguageVersionSettingsImpl.DEFAULT;
    configuration.put(CommonConfigurationKeys.MODULE_NAME, MODULE);
    configuration.put(CommonConfigurationKeys.USE_FIR, true);
    configuration.put(CommonConfigurationKeys.USE_LIGHT_TREE, true);
    configuration.put(CommonConfigurationKeys.LANGUAGE_VERSION_SETTINGS, language);
    configuration.put(CommonConfigurationKeys.MESSAGE_COLLECTOR_KEY, messages);
    configuration.put(CommonConfigurationKeys.IGNORE_CONST_OPTIMIZATION_ERRORS, true);
    configuration.put(JVMConfigurationKeys.JVM_TARGET, JvmTarget.JVM_1_8);
    configuration.put(JVMConfigurationKeys.NO_SOURCE_DEBUG_EXTENSION, true);
    FrontendConfigurationKeysKt.setDiagnosticFactoriesStorage(
        configuration, new KtRegisteredDiagnosticFactoriesStorage());
    CommonConfigurationKeysKt.setTargetPlatform(configuration, JvmPlatforms.INSTANCE.getDefaultJvmPlatform());

    Environment environment = new Environment(language);
    context = new FirJvmSessionFactory.Context(JvmTarget.JVM_1_8, environment, Environment.LIBRARIES, true);
    libraries = new FirBinaryDependenciesModuleData(
        Name.special("<libraries>"), FirModuleCapabilities.Companion.getEmpty());
    FirJvmSessionFactory factory = FirJvmSessionFactory.INSTANCE;
    FirSession shared = factory.createSharedLibrarySession(Name.special("<main>"), List.of(), language, context);
    factory.createLibrarySession(shared, new SingleModuleDataProvider(libraries), List.of(), language, context);
  }

  /** Returns whether the sources in a folder of the resources have no errors. */
  boolean compile(String folder) {
    List<KtSourceFile> sources = new ArrayList<>();
    for (String name : Resources.lines(folder)) {
      String text = new String(Resources.read(folder + name), StandardCharsets.UTF_8);
      sources.add(new KtInMemoryTextSourceFile(name, name, text));
    }
    BaseDiagnosticsCollector diagnostics = DiagnosticReporterFactory.INSTANCE.createPendingReporter();
    List<SingleModuleFrontendOutput> analyzed = analyze(sources, diagnostics);
    List<OutputFile> files = diagnostics.getHasErrors() ? List.of() : generate(analyzed, diagnostics);
    messages.reportAll(diagnostics, sources);
    if (messages.hasErrors()) return false;
    for (OutputFile file : files) {
      String path = file.getRelativePath();
      if (path.endsWith(CLASS_EXTENSION))
        Resources.result(path.substring(0, path.length() - CLASS_EXTENSION.length()), file.asByteArray());
    }
    return true;
  }

  private List<SingleModuleFrontendOutput> analyze(List<KtSourceFile> sources, BaseDiagnosticsCollector diagnostics) {
    FirModuleData module = new FirSourceModuleData(
        Name.special("<main>"), List.of(libraries), List.of(), List.of(),
        JvmPlatforms.INSTANCE.getUnspecifiedJvmPlatform(), false);
    FirSession session = FirJvmSessionFactory.INSTANCE.createSourceSession(
        module, Environment.NOTHING, ignored -> null, List.of(), configuration, context, true, false,
        ignored -> Unit.INSTANCE);
    var files = FirUtilsKt.buildFirViaLightTree(session, sources, diagnostics, null);
    List<SingleModuleFrontendOutput> analyzed = List.of(FirUtilsKt.resolveAndCheckFir(session, files, diagnostics));
    ConvertToIrKt.runPlatformCheckers(analyzed, diagnostics);
    return analyzed;
  }

  private List<OutputFile> generate(List<SingleModuleFrontendOutput> analyzed, BaseDiagnosticsCollector diagnostics) {
    JvmFir2IrExtensions extensions = new JvmFir2IrExtensions(configuration, new JvmIrDeserializerImpl());
    Fir2IrActualizedResult ir = convertToIr(analyzed, extensions, diagnostics);
    if (diagnostics.getHasErrors()) return List.of();
    GenerationState state = new GenerationState(
        null, ir.getIrModuleFragment().getDescriptor(), configuration, ClassBuilderFactories.BINARIES, null, null,
        MODULE, new FirJvmBackendClassResolver(ir.getComponents()), false, diagnostics,
        CompiledCodeProvider.Empty.INSTANCE);
    JvmIrCodegenFactory.BackendInput input = new JvmIrCodegenFactory.BackendInput(
        ir.getIrModuleFragment(), ir.getIrBuiltIns(), ir.getSymbolTable(), ir.getComponents().getIrProviders(),
        new JvmGeneratorExtensionsImpl(configuration, true), new FirJvmBackendExtension(ir.getComponents(), null),
        ir.getPluginContext());
    new JvmIrCodegenFactory(configuration, null, null, new JvmGeneratorExtensionsImpl(configuration, true), null,
        new JvmIrCodegenFactory.IdeCodegenSettings()).generateModule(state, input);
    return diagnostics.getHasErrors() ? List.of() : state.getFactory().asList();
  }

  /** The function's name in the class file has hyphens, so Java can only call it by reflection. */
  private Fir2IrActualizedResult convertToIr(
      List<SingleModuleFrontendOutput> analyzed, JvmFir2IrExtensions extensions, BaseDiagnosticsCollector diagnostics) {
    for (java.lang.reflect.Method method : JvmCompilerPipelineKt.class.getDeclaredMethods()) {
      if (!method.getName().startsWith("convertToIrAndActualizeForJvm-")) continue;
      try {
        Object converted = method.invoke(null, analyzed, extensions, configuration, diagnostics, List.of());
        return (Fir2IrActualizedResult) converted;
      } catch (ReflectiveOperationException failure) {
        throw new IllegalStateException(failure);
      }
    }
    throw new IllegalStateException("this version of the compiler has no convertToIrAndActualizeForJvm");
  }
}
