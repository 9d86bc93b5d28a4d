/** Whether this device should run programs on its own, when a host could do it instead. */
import type { Language } from "../../protocol/model/language.ts";
import { isStorageBlocked } from "../state/settings.ts";

/** Their compilers need about a gigabyte. */
const LARGE: ReadonlySet<Language> = new Set(["c", "cpp", "java", "kotlin", "go"]);
const MEMORY_GIB_MIN = { large: 4, small: 2 } as const;
/** A smaller touch screen is a phone's. Browsers tell their memory only over HTTPS. */
const SCREEN_PIXELS_MIN = 600;
/** The tab's storage has this while a language starts. If a new page finds it, the last one ran out of memory. */
const STARTING = "dikast/sandbox-starting";

const tab = isStorageBlocked() ? undefined : sessionStorage;
const hasCrashed = tab?.getItem(STARTING) != null;
if (!hasCrashed) addEventListener("pagehide", () => tab?.removeItem(STARTING));

export function isTooSmallFor(language: Language): boolean {
  const { deviceMemory = Infinity, connection } = navigator as {
    readonly deviceMemory?: number;
    readonly connection?: { readonly saveData?: boolean };
  };
  const isPhone = matchMedia("(pointer: coarse)").matches && Math.min(screen.width, screen.height) < SCREEN_PIXELS_MIN;
  const lacksMemory = deviceMemory < MEMORY_GIB_MIN[LARGE.has(language) ? "large" : "small"];
  return hasCrashed || isPhone || lacksMemory || connection?.saveData === true;
}

/** If the page does not survive `start`, this tab leaves programs to the host from then on. */
export async function watchingForCrash<T>(start: () => Promise<T>): Promise<T> {
  tab?.setItem(STARTING, "1");
  return await start().finally(() => tab?.removeItem(STARTING));
}
