/** Remedies that differ between systems. */

export function clockAdvice(platform: NodeJS.Platform = process.platform): string {
  if (platform === "win32") return 'turn on "Set time automatically" in Settings > Time & language > Date & time';
  if (platform === "darwin")
    return 'turn on "Set time and date automatically" in System Settings > General > Date & Time';
  return "set the clock, preferably from the network (timedatectl set-ntp true)";
}

/** Why listening on a port fails with EACCES. */
export function deniedPortAdvice(platform: NodeJS.Platform = process.platform): string {
  return platform === "win32"
    ? "Windows has reserved this port, usually for Hyper-V or WSL; choose another one"
    : "ports below 1024 need privileges, see docs/guides/networking.md";
}

/** Why there may be no route to a machine on the same network. Undefined if the system itself is not the cause. */
export function localNetworkAdvice(platform: NodeJS.Platform = process.platform): string | undefined {
  return platform === "darwin"
    ? "allow your terminal or editor in System Settings > Privacy & Security > Local Network, and start it again"
    : undefined;
}
