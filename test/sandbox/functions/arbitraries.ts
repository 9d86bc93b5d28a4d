/** Values of every type of function problems, with their boundaries. */
import { fc } from "../../support/properties.ts";

export const BOUNDARIES = {
  int: [0, -1, 255, 2 ** 31 - 1, -(2 ** 31)],
  long: [0n, -1n, 2n ** 31n, 2n ** 32n - 1n, 2n ** 53n + 1n, 2n ** 63n - 1n, -(2n ** 63n)],
  float: [0, -0, 0.1, 1e21, 1e-7, Number.MAX_VALUE, Number.MIN_VALUE, Infinity, -Infinity, Number.NaN],
  bool: [true, false],
  string: [
    "",
    " ",
    "\r\n\t\x01\x7f",
    `"'\\`,
    "\\u0041",
    "\ufeffa",
    "\u2028\ufffd\uffff",
    "e\u0301é",
    "😀\u{10ffff}",
    "],[",
  ],
};

const RANDOM = {
  int: fc.integer(),
  long: fc.bigInt({ min: -(2n ** 63n), max: 2n ** 63n - 1n }),
  float: fc.double(),
  bool: fc.boolean(),
  string: fc.string({ unit: "binary" }).filter((text) => !text.includes("\0")),
};

export function valueOf({ scalar, depth }) {
  if (depth === 0) return fc.oneof(fc.constantFrom(...BOUNDARIES[scalar]), RANDOM[scalar]);
  return fc.array(valueOf({ scalar, depth: depth - 1 }), { maxLength: depth === 1 ? 12 : 4 });
}

/** Every boundary, and an empty and a long list at every level. */
export function edgeCasesOf({ scalar, depth }) {
  if (depth === 0) return BOUNDARIES[scalar];
  const inner = edgeCasesOf({ scalar, depth: depth - 1 });
  return [[], inner, Array.from({ length: 40 }, (_, index) => inner[index % 2])];
}

/** As the judge must write it. */
export function textOf(value, type) {
  if (Array.isArray(value)) return `[${value.map((each) => textOf(each, type)).join(", ")}]`;
  if (typeof value === "string") return JSON.stringify(value);
  const text = Object.is(value, -0) ? "-0" : String(value);
  return type.scalar === "float" && /^-?\d+$/.test(text) ? `${text}.0` : text;
}
