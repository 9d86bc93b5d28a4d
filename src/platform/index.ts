/**
 * What differs between Linux, macOS and Windows. Every function takes the platform as a parameter, so that tests can
 * cover all three on any machine.
 */
export { commandLine, quoted } from "./command-line.ts";
export { jsonable } from "./json.ts";
export { isMemoryShort } from "./memory.ts";
export { isAlive } from "./processes.ts";
export { expandHome, expandPatterns } from "./paths.ts";
export { preventSleep, sleepInhibitor } from "./sleep.ts";
export { isPipe, pipeOf, socketIn, socketOf } from "./sockets.ts";
export { lowerBackgroundPriority, lowerProcessPriority, threadStackMib } from "./threads.ts";
