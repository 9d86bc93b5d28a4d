/**
 * Constants of a problem (format 2025-09, "Constants"): `{{name}}` in the package's programs and texts stands for a
 * value of problem.yaml.
 */
import { utf8In } from "./decoding.ts";

/** The values by name, as written in problem.yaml. Variants are stored as `name.variant`. */
export type Constants = Readonly<Record<string, string>>;

export const CONSTANT_NAME = /^[a-zA-Z_][a-zA-Z0-9_]*$/;

/** `{{name}}`, and `\\constant{name}` of LaTeX statements. Names that are not defined stay as they are. */
export function constantsInText(text: string, constants: Constants | undefined): string {
  if (constants === undefined || Object.keys(constants).length === 0) return text;
  return text.replaceAll(
    /\{\{(\w+(?:\.\w+)?)\}\}|\\constant\{(\w+(?:\.\w+)?)\}/g,
    (sequence, plain?: string, latex?: string) => {
      const written = plain ?? latex ?? "";
      // A constant without variants is one with a `value` alone.
      const name = Object.hasOwn(constants, written) ? written : written.replace(/\.value$/, "");
      return Object.hasOwn(constants, name) ? (constants[name] ?? sequence) : sequence;
    },
  );
}

/** Does the same in a file. A file that is not valid UTF-8 stays as it is. */
export function constantsInFile(bytes: Uint8Array, constants: Constants | undefined): Uint8Array {
  if (constants === undefined) return bytes;
  const text = utf8In(bytes, { keepsBom: true });
  if (text === undefined) return bytes;
  const replaced = constantsInText(text, constants);
  return replaced === text ? bytes : new TextEncoder().encode(replaced);
}
