import process from "node:process";

/** True if a process with this id exists, even if it belongs to another user. */
export function isAlive(pid: number): boolean {
  // Zero and negative ids address whole process groups.
  if (!Number.isSafeInteger(pid) || pid <= 0) return false;
  try {
    process.kill(pid, 0);
    return true;
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === "EPERM";
  }
}
