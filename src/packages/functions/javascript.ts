/** JavaScript and TypeScript share one grader. A long is a bigint, because a number has only 53 bits. */
import { type FunctionCode, OFFER, REPLY, REPLY_MARK, SUBMITTED_FILE } from "../../model/functions/grader-contract.ts";
import type { Signature, ValueType } from "../../model/functions/signature.ts";
import { PLACEHOLDER, ZEROS } from "./types.ts";

const SCALARS = { int: "number", long: "bigint", float: "number", bool: "boolean", string: "string" };

const typeOf = ({ scalar, depth }: ValueType): string => SCALARS[scalar] + "[]".repeat(depth);

export function javaScriptCode(signature: Signature): FunctionCode {
  const { name, parameters, result } = signature;
  const declaration = `function ${name}(${parameters.map((each) => each.name).join(", ")})`;
  const tags = parameters.map((each) => ` * @param {${typeOf(each.type)}} ${each.name}\n`);
  const starter = `/**\n${tags.join("")} * @returns {${typeOf(result)}}\n */\n${declaration} {\n  // ${PLACEHOLDER}\n}\n`;
  return { declaration, starter, grader: graderOf(signature) };
}

export function typeScriptCode(signature: Signature): FunctionCode {
  const { name, parameters, result } = signature;
  const list = parameters.map((each) => `${each.name}: ${typeOf(each.type)}`);
  const declaration = `function ${name}(${list.join(", ")}): ${typeOf(result)}`;
  const zero = result.depth > 0 ? "[]" : { ...ZEROS, long: "0n", float: "0" }[result.scalar];
  const starter = `${declaration} {\n  // ${PLACEHOLDER}\n  return ${zero};\n}\n`;
  return { declaration, starter, grader: graderOf(signature) };
}

function graderOf({ name, parameters }: Signature): string {
  return `const NAME = "${name}";\nconst TYPES = ${JSON.stringify(parameters.map(({ type }) => type))};\n${GRADER}`;
}

const GRADER = String.raw`
const fs = require("fs");
const PATH = "./" + ${SUBMITTED_FILE};

function readArguments() {
  const data = fs.readFileSync(0);
  const view = new DataView(data.buffer, data.byteOffset, data.length);
  let at = 4;
  const int = () => view.getInt32((at += 4) - 4, true);
  const scalars = {
    int,
    long: () => view.getBigInt64((at += 8) - 8, true),
    float: () => view.getFloat64((at += 8) - 8, true),
    bool: () => data[at++] !== 0,
    string: () => { const n = int(); return data.toString("utf8", at, (at += n)); },
  };
  function ints() {
    const n = int(), list = [], start = at;
    at += 4 * n;
    if (n < 32) for (let i = 0; i < n; i++) list[i] = view.getInt32(start + 4 * i, true);
    else {
      const words = new Int32Array(data.buffer.slice(data.byteOffset + start, data.byteOffset + at));
      for (let i = 0; i < n; i++) list[i] = words[i];
    }
    return list;
  }
  function readerOf(scalar, depth) {
    if (depth === 0) return scalars[scalar];
    if (depth === 1 && scalar === "int") return ints;
    const element = readerOf(scalar, depth - 1);
    return () => {
      const list = [];
      for (let i = 0, n = int(); i < n; i++) list[i] = element();
      return list;
    };
  }
  return TYPES.map(({ scalar, depth }) => readerOf(scalar, depth)());
}

// JSON.stringify knows neither bigints nor infinities.
function textOf(value, depth) {
  if (typeof value === "string") return JSON.stringify(value);
  if (typeof value !== "object" || value === null) return Object.is(value, -0) ? "-0" : String(value);
  if (depth > 4 || !(Array.isArray(value) || ArrayBuffer.isView(value))) return require("util").inspect(value);
  if (value.length > 32 && value.findIndex((each) => typeof each !== "number" || 1 / each === -Infinity) < 0) return "[" + value.join(", ") + "]";
  let text = "";
  for (let i = 0; i < value.length; i++) text += (i > 0 ? ", " : "") + textOf(value[i], depth + 1);
  return "[" + text + "]";
}

const exit = process.exit;
function reply(kind, text) {
  const bytes = Buffer.from(text), n = bytes.length;
  const head = Buffer.from([${REPLY_MARK.join(", ")}, kind, n & 255, (n >> 8) & 255, (n >> 16) & 255, n >> 24]);
  process.stdout.write(Buffer.concat([head, bytes]), () => exit(0));
}

const values = readArguments();
const EXITED = new Error("process.exit was called outside the function");
let offered;
globalThis.${OFFER} = (find) => { offered = find; };
process.exit = () => { throw EXITED; };

// Declared functions exist even if the submission's own test code has failed.
function call(exported, failure) {
  process.exit = exit;
  let found;
  try { found = offered(); } catch {}
  found = [found, exported?.[NAME], exported].find((each) => typeof each === "function");
  if (found === undefined && failure !== undefined) throw failure;
  if (found === undefined) return reply(${REPLY.uncallable}, "");
  if (failure !== undefined && failure !== EXITED) console.error("The code outside the function failed: " + failure);
  const result = found(...values);
  const finish = (value) => {
    // Callbacks of the submission's own test code may still run before the output is written.
    process.on("uncaughtException", () => {});
    if (value === undefined) reply(${REPLY.nothing}, "");
    else reply(${REPLY.json}, textOf(value, 0));
  };
  if (result instanceof Promise) result.then(finish);
  else finish(result);
}

let exported, failure;
try { exported = require(PATH); } catch (error) { failure = error; }
if (failure !== undefined && offered === undefined) import(PATH).then((all) => call(all), (error) => call(undefined, error));
else call(exported, failure);
`;
