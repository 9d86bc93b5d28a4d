/** Which parts of Kotlin's compiler are translated. See `sandbox/wasm/jvm/classes/patterns.ts` for the notation. */

const inKotlin = (patterns: readonly string[]): string[] =>
  patterns.map((pattern) => pattern.replace(/^!?/, "$&org/jetbrains/kotlin/"));

/** Other platforms, the command line, IntelliJ's editor, and libraries that only they use. */
export const CUT_FROM_KOTLINC: readonly string[] = [
  "com/fasterxml/*",
  "com/sun/*",
  "io/opentelemetry/*",
  "java/awt/*",
  "java/text/SimpleDateFormat",
  "java/time/*",
  "java/util/GregorianCalendar",
  "kotlinx/coroutines/*",
  "org/jdom/*",
  "org/jline/*",
  ...inKotlin([
    "asJava/*",
    "backend/common/serialization/proto/*",
    "backend/jvm/serialization/proto/*",
    "ir/backend/js/*",
    "js/*",
    "konan/*",
    "psi2ir/generators/*",
    "!psi2ir/generators/GeneratorExtensions",
    "wasm/*",
  ]),
];

export const EMPTY_IN_KOTLINC: readonly string[] = [
  // Node types look up the constructors of PSI elements, which a compilation from the light tree never creates.
  "java/lang/Class#getConstructor",
  // The log keeps only its errors, which are thrown.
  "com/intellij/openapi/diagnostic/DefaultLogger",
  "!com/intellij/openapi/diagnostic/DefaultLogger#error",
  // It prepares hash tables from a library that is not there.
  "com/intellij/openapi/util/io/FileUtil#<clinit>",
  // The driver passes no IntelliJ project.
  "kotlin/jvm/internal/Intrinsics#checkNotNullParameter",
  ...inKotlin([
    // Folding `::f.name` needs method handles, so it is left to the program.
    "ir/interpreter/preprocessor/IrInterpreterKCallableNamePreprocessor$Companion#isInterpretableKCallableNameCall",
    // It names constants for debugging, by reflection.
    "util/slicedMap/BasicWritableSlice#initSliceDebugNames",
  ]),
];

/** The services that the compiler loads, and the one function that the driver cannot name. */
export const REFLECTED_IN_KOTLINC: readonly string[] = inKotlin([
  "cli/common/ModuleVisibilityHelperImpl#<init>",
  "cli/jvm/compiler/legacy/pipeline/JvmCompilerPipelineKt#convertToIrAndActualizeForJvm-_I1IR-w",
  "codegen/signature/KotlinToJvmSignatureMapperImpl#<init>",
  "load/java/ErasedOverridabilityCondition#<init>",
  "load/java/FieldOverridabilityCondition#<init>",
  "load/java/JavaIncompatibilityRulesOverridabilityCondition#<init>",
  "serialization/deserialization/builtins/BuiltInsLoaderImpl#<init>",
]);
