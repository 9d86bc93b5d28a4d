/** Tells work that is slow because the machine is busy from work that has stopped. */

/** The processor time of this process's other threads. The calling one only watches them. */
export function workedMs(): number {
  const [all, own] = [process.cpuUsage(), process.threadCpuUsage()];
  return (all.user + all.system - own.user - own.system) / 1000;
}

/** Less processor time than this may be rounding, since Windows counts in ticks of 16 ms. */
export const PROGRESS_MS_MIN = 20;
