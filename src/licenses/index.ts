/**
 * The licences of the software that dikast distributes. `licenses/README.txt` describes the files.
 *
 * @example
 * writeLicenses("public/licenses", ["java.dikast-pack"]);
 */
export { dependencyFolders, needsPlatformPackage, readLock } from "./lock.ts";
export { writeLicenses } from "./write.ts";
