/** The files of the Java and Kotlin packs. */
export const PACK_FILES = {
  /** The class library, translated and initialized. */
  library: "library.image",
  /** An archive of the library's class files, which submissions are linked against. */
  libraryClasses: "library.classes",
  /** An archive of classes that are translated with each submission that uses them: Kotlin's standard library. */
  classPath: "class-path.classes",
  /** In Kotlin's packs up to 0.10.0: the prices of a submission's own code. */
  costs: "costs.json",
  compiler: "compiler.image",
  /** An archive of what the compiler reads, such as the signatures of the JDK. */
  compilerResources: "compiler.resources",
} as const;

/** The one file of a compiled program. */
export const SUBMISSION_FILE = "submission";
