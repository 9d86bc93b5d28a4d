/** Reads the charge of a laptop's battery. */
import { execFile } from "node:child_process";
import { readdir, readFile } from "node:fs/promises";
import path from "node:path";
import process from "node:process";
import { promisify } from "node:util";

export interface Battery {
  readonly percent: number;
  /** True if the machine is not plugged in. */
  readonly isDischarging: boolean;
}

const COMMAND_MS_MAX = 20_000;

/** Undefined if the machine has no battery. @throws if the system does not say */
export async function readBattery(platform: NodeJS.Platform = process.platform): Promise<Battery | undefined> {
  if (platform === "darwin") return batteryOfPmset(await outputOf("/usr/bin/pmset", "-g", "batt"));
  if (platform !== "win32") return await batteryInSysfs("/sys/class/power_supply");
  const root = process.env["SystemRoot"] ?? "C:\\Windows";
  const shell = path.win32.join(root, "System32", "WindowsPowerShell", "v1.0", "powershell.exe");
  const script =
    "Add-Type -AssemblyName System.Windows.Forms; $power = [System.Windows.Forms.SystemInformation]::PowerStatus; " +
    "[int]$power.PowerLineStatus, [int]$power.BatteryChargeStatus, [int](100 * $power.BatteryLifePercent) -join ' '";
  return batteryOfPowerStatus(await outputOf(shell, "-NoProfile", "-NonInteractive", "-Command", script));
}

async function outputOf(program: string, ...args: readonly string[]): Promise<string> {
  return (await promisify(execFile)(program, args, { timeout: COMMAND_MS_MAX, windowsHide: true })).stdout;
}

export function batteryOfPmset(output: string): Battery | undefined {
  const percent = /InternalBattery.*?(\d+)%/.exec(output)?.[1];
  return percent === undefined
    ? undefined
    : { percent: Number(percent), isDischarging: output.includes("'Battery Power'") };
}

/** This bit of `BatteryChargeStatus` is set if there is no battery, or if its state is unknown. */
const NO_SYSTEM_BATTERY = 128;
const POWER_LINE_OFFLINE = 0;

export function batteryOfPowerStatus(output: string): Battery | undefined {
  const [line, charge = NO_SYSTEM_BATTERY, percent = 100] = output.trim().split(" ").map(Number);
  return (charge & NO_SYSTEM_BATTERY) === 0 ? { percent, isDischarging: line === POWER_LINE_OFFLINE } : undefined;
}

/** A laptop with two batteries empties one after the other, so the fuller one counts. */
export async function batteryInSysfs(directory: string): Promise<Battery | undefined> {
  const batteries: Battery[] = [];
  for (const name of await readdir(directory)) {
    const uevent = await readFile(path.join(directory, name, "uevent"), "utf8");
    const field = (key: string): string | undefined => new RegExp(`^POWER_SUPPLY_${key}=(.*)$`, "m").exec(uevent)?.[1];
    const percent = field("CAPACITY");
    // A wireless mouse has a battery too, whose scope is "Device".
    if (percent === undefined || field("SCOPE") === "Device" || field("PRESENT") === "0") continue;
    batteries.push({ percent: Number(percent), isDischarging: field("STATUS") === "Discharging" });
  }
  if (batteries.length === 0) return undefined;
  return {
    percent: Math.max(...batteries.map(({ percent }) => percent)),
    isDischarging: batteries.some(({ isDischarging }) => isDischarging),
  };
}
