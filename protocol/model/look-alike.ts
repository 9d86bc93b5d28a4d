/**
 * Finds names that a reader cannot tell apart, such as "Ada" with a Cyrillic А. This follows the skeletons of Unicode's
 * UTS #39, reduced to the letters that look the same in ordinary fonts. Accents do distinguish names.
 */
import { nameKey } from "./messages/registration.ts";

/** Pairs of a letter and the ASCII character that it looks like: Cyrillic, Greek, Armenian, then Latin and signs. */
const PAIRS =
  "АAВBЕEКKМMНHОOРPСCТTХXУYЅSІIЈJӀIԚQԜWҮYаaеeоoрpсcуyхxѕsіiјjԁdһhԛqԝwӏlүyѵv" +
  "ΑAΒBΕEΖZΗHΙIΚKΜMΝNΟOΡPΤTΥYΧXϹCͿJαaιiνvοoρpυuϲcϳjγy" +
  "ՕOՍUՏSօoոnսuհhցgզq" +
  "ıiɑaɡgɩiǀlᴏoᴄcᴠvᴡwᴢzꜱs|l’'‘'ʼ'`'‐-‒-–-—-−-";
const ASCII_OF: ReadonlyMap<string, string> = new Map(
  (PAIRS.match(/../gu) ?? []).map((pair) => [pair.charAt(0), pair.charAt(1)]),
);
const INVISIBLE = /[\p{Default_Ignorable_Code_Point}\u2800]/gu;

/** Two names look alike if they share one of these keys. The first key is {@link nameKey}. */
export function lookAlikeKeys(name: string): readonly string[] {
  const plain = /^[ -{]*$/.test(name)
    ? name
    : Array.from(name.normalize("NFKD").replaceAll(INVISIBLE, ""), (letter) => ASCII_OF.get(letter) ?? letter).join("");
  const letters = plain.replaceAll(/\s+/g, " ").trim();
  // "I" looks like "l" but "i" does not, so this key keeps the letter case: Lia and Ila are different people.
  const shapes = letters.replaceAll(/[I1]/g, "l").replaceAll("0", "O");
  return [nameKey(name), `\n${letters.toLowerCase()}`, `\t${shapes}`];
}
