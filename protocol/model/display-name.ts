/** A name for the scoreboard. Every command reads one from its settings, so this file imports nothing. */

export const DISPLAY_NAME_CHARACTERS_MAX = 60;
/**
 * No control characters, no surrounding white space: names appear on terminals and boards. Persian, the Indic scripts
 * and emoji need zero-width joiners, so one may follow a character beyond ASCII.
 */
export const DISPLAY_NAME =
  /^(?! )(?:[^\p{Cc}\p{Cf}\p{Zl}\p{Zp}]|(?<=[^\p{ASCII}\p{Cf}\p{Z}])(?:\u200c|\u200d))+(?<! )$/u;

/**
 * Cleans a name as someone typed it. Line breaks and tabs become spaces, and invisible marks are dropped. Returns
 * undefined if it is still not a valid name.
 */
export function readDisplayName(text: string): string | undefined {
  const line = text.replaceAll(/[\t\n\r\p{Zl}\p{Zp}]+/gu, " ").trim();
  const name = DISPLAY_NAME.test(line) ? line : line.replaceAll(/\p{Cf}/gu, "").trim();
  return name.length <= DISPLAY_NAME_CHARACTERS_MAX && name.isWellFormed() && DISPLAY_NAME.test(name)
    ? name
    : undefined;
}

/** The name of a node whose owner has chosen none. */
export function generatedNameOf(node: string): string {
  return `node ${node.slice(-6)}`;
}
