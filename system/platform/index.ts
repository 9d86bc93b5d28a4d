/**
 * What differs between Linux, macOS and Windows. Every function takes the platform as a parameter, so that tests can
 * cover all three on any machine.
 */
export { isTunnel, isVirtualAdapter } from "./adapters.ts";
export { type Battery, readBattery } from "./battery.ts";
export { clockAdvice, deniedPortAdvice, localNetworkAdvice } from "./advice.ts";
export { commandLine, quoted } from "./command-line.ts";
export { type Confinement, confinedNodeArguments, confinement, type Visible } from "./confinement.ts";
export { inheritedDescriptors } from "./descriptors.ts";
export { jsonable, toJson } from "./json.ts";
export { listenLocally, type LocalConnection } from "./listener.ts";
export { isMemoryRunningOut, isMemoryShort, type MemoryReading, readMemory } from "./memory.ts";
export { NativeCodeError } from "./native-code.ts";
export { processWide } from "./process-wide.ts";
export { isAlive } from "./processes.ts";
export { expandHome, expandPatterns } from "./paths.ts";
export { restrictToOwner } from "./permissions.ts";
export { preventSleep, sleepInhibitor } from "./sleep.ts";
export { isPipe, pipeOf, socketIn, socketOf } from "./sockets.ts";
export { unblockTerminal } from "./terminal.ts";
export {
  lowerBackgroundPriority,
  lowerProcessPriority,
  STACK_VARIABLE,
  threadStackMib,
  usualStackMib,
} from "./threads.ts";
export { otherDrives } from "./drives.ts";
export { ADDRESS_RANGES_SYNTAX, AddressRanges } from "./address-ranges.ts";
export { type ProcessTree, processTree } from "./process-tree.ts";
export { copiesKeepBirthTime } from "./birth-times.ts";
export { isForbiddenName } from "./file-names.ts";
export { handOverLimitMs } from "./closing.ts";
export { formatTime, formatTimeOfDay } from "./local-time.ts";
export { temporaryAddresses } from "./temporary-addresses.ts";
export { FORGED_ADDRESS, hasProxyHeader } from "./proxy-headers.ts";
export { clientOf, type Rate, RateLimiter } from "./rate-limiter.ts";
