/** Which languages this browser's WebAssembly can run. */
import { fromHex } from "../../src/model/bytes.ts";
import type { Language } from "../../src/model/language.ts";

/** The sections of a small module that needs the feature. */
const PROBES = {
  /** For the meter's model of caches. */
  memories: "05050200000000",
  /** CPython's trampoline tests the types of functions. */
  typeTests: "010401600000030201000a0a010800d070fb14001a0b",
  vectors: "01050160017b00",
} as const;

const NEEDS: Readonly<Partial<Record<Language, readonly (keyof typeof PROBES)[]>>> = {
  c: ["memories", "vectors"],
  cpp: ["memories", "vectors"],
  python3: ["memories", "typeTests"],
  javascript: [],
  typescript: [],
  java: ["memories"],
  kotlin: ["memories"],
  go: ["memories"],
};

const isValid = (feature: keyof typeof PROBES): boolean =>
  WebAssembly.validate(fromHex(`0061736d01000000${PROBES[feature]}`) as Uint8Array<ArrayBuffer>);

export function isSupported(language: Language): boolean {
  if (typeof WebAssembly === "undefined" || typeof DecompressionStream === "undefined") return false;
  return NEEDS[language]?.every(isValid) ?? false;
}
