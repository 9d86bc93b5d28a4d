/** Which languages this browser's WebAssembly can run. */
import { fromHex } from "../../protocol/model/bytes.ts";
import type { Language } from "../../protocol/model/language.ts";

/** The sections of a small module that needs the feature. */
const PROBES = {
  /** CPython's trampoline tests the types of functions. Older browsers also lack what the other languages need. */
  typeTests: "010401600000030201000a0a010800d070fb14001a0b",
  vectors: "01050160017b00",
} as const;

const NEEDS: Readonly<Partial<Record<Language, readonly (keyof typeof PROBES)[]>>> = {
  c: ["typeTests", "vectors"],
  cpp: ["typeTests", "vectors"],
  python3: ["typeTests"],
  javascript: [],
  typescript: [],
  java: ["typeTests"],
  kotlin: ["typeTests"],
  go: ["typeTests"],
};

/** Its start function traps. */
const TRAPPING = "010401600000030201000801000a05010300000b";

const moduleOf = (sections: string) => fromHex(`0061736d01000000${sections}`) as Uint8Array<ArrayBuffer>;
const probed: Partial<Record<keyof typeof PROBES, boolean>> = {};
const isValid = (feature: keyof typeof PROBES): boolean =>
  (probed[feature] ??= WebAssembly.validate(moduleOf(PROBES[feature])));

/** The lines of a crash in C, C++, Java and Kotlin follow from the offsets in stack traces, which WebKit leaves out. */
export function canFindLines(): boolean {
  try {
    void new WebAssembly.Instance(new WebAssembly.Module(moduleOf(TRAPPING)));
    return false;
  } catch (error) {
    return /wasm-function\[0\]:0x/.test((error as Error).stack ?? "");
  }
}

export function isSupported(language: Language): boolean {
  if (typeof WebAssembly === "undefined" || typeof DecompressionStream === "undefined") return false;
  return NEEDS[language]?.every(isValid) ?? false;
}
