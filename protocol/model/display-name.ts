/** Reads a name for the scoreboard as people type and paste it. */
import { DISPLAY_NAME, DISPLAY_NAME_CHARACTERS_MAX } from "./messages/registration.ts";

/** Undefined if no registration could carry it. Line breaks and tabs become spaces, and invisible marks are dropped. */
export function readDisplayName(text: string): string | undefined {
  const line = text.replaceAll(/[\t\n\r\p{Zl}\p{Zp}]+/gu, " ").trim();
  const name = DISPLAY_NAME.test(line) ? line : line.replaceAll(/\p{Cf}/gu, "").trim();
  return name.length <= DISPLAY_NAME_CHARACTERS_MAX && name.isWellFormed() && DISPLAY_NAME.test(name)
    ? name
    : undefined;
}
