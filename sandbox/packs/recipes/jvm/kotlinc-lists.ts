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
  ...inKotlin(["asJava/*", "ir/backend/js/*", "js/*", "konan/*", "psi2ir/generators/*", "wasm/*"]),
];

export const EMPTY_IN_KOTLINC: readonly string[] = [
  // Node types look up the constructors of PSI elements, which a compilation from the light tree never creates.
  "java/lang/Class#getConstructor",
  // The driver passes no IntelliJ project.
  "kotlin/jvm/internal/Intrinsics#checkNotNullParameter",
  ...inKotlin(["util/slicedMap/BasicWritableSlice#initSliceDebugNames"]),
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
