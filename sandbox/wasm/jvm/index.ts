/**
 * A Java virtual machine that translates bytecode to WebAssembly ahead of time.
 *
 * `buildImage` translates the class library, or a tool such as javac, when a language pack is built.
 * `translateSubmission` links a program to the library, and a `JvmMachine` runs either under the meter.
 */
export { buildImage, type BuiltImage, type ImageRecipe } from "./build-image.ts";
export { JVM_COST_TABLE, JVM_PARTS } from "./costs.ts";
export { TranslationError } from "./errors.ts";
export { type JvmImage, loadImage } from "./image.ts";
export type { HostFunctions } from "./instance.ts";
export type { ClassSource } from "./link/library.ts";
export { JvmMachine, type JvmRun } from "./machine.ts";
export { type SubmissionClasses, translateSubmission } from "./submission.ts";
