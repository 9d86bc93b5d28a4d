/**
 * JavaScript and TypeScript share one grader. A long is a bigint, because a number has 53 bits. `BINDING` is what the
 * judge has learned from the submission's syntax.
 */
import {
  BINDING,
  type FunctionCode,
  GRADER_NAME,
  OFFER,
  REPLY,
  SUBMITTED_FILE,
} from "../../../protocol/model/functions/grader-contract.ts";
import {
  contains,
  kindOf,
  mayBeNull,
  NODE_TYPES,
  type Signature,
  type ValueType,
} from "../../../protocol/model/functions/signature.ts";
import { JAVASCRIPT_LIBRARY, LIBRARY_GLOBALS } from "./javascript-library.ts";
import {
  DESCRIBED_DEPTH_MAX,
  forNodes,
  MARK,
  partsOf,
  PLACEHOLDER,
  shapeOf,
  spell,
  type Spelling,
  ZEROS,
} from "./types.ts";

const TYPES: Spelling = {
  int: "number",
  long: "bigint",
  float: "number",
  bool: "boolean",
  string: "string",
  char: "string",
  ListNode: "ListNode | null",
  TreeNode: "TreeNode | null",
  list: (element) => (element.endsWith("null") ? `(${element})[]` : `${element}[]`),
  map: (key, value) => `${key === "string" ? "Record" : "Map"}<${key}, ${value}>`,
  optional: (type) => `${type} | null`,
  tuple: (...parts) => `[${parts.join(", ")}]`,
};

function nodeClass(name: string, links: readonly string[], isTyped: boolean): string {
  const type = isTyped ? `: ${name} | null` : "";
  const fields = isTyped ? `  val: number;\n${links.map((link) => `  ${link}${type};\n`).join("")}` : "";
  return `class ${name} {
${fields}  constructor(val = 0, ${links.map((link) => `${link}${type} = null`).join(", ")}) {
${["val", ...links].map((field) => `    this.${field} = ${field};\n`).join("")}  }
}
`;
}

const nodeClasses = (isTyped: boolean): { ListNode: string; TreeNode: string } => ({
  ListNode: nodeClass("ListNode", ["next"], isTyped),
  TreeNode: nodeClass("TreeNode", ["left", "right"], isTyped),
});

const LIBRARY_FILE = `${GRADER_NAME}Library.cjs`;
const typeOf = (type: ValueType): string => spell(type, TYPES);
const resultOf = ({ result, inPlace }: Signature): string => (inPlace ? "void" : typeOf(result));

export function javaScriptCode(signature: Signature): FunctionCode {
  const { name, parameters } = signature;
  const declaration = `function ${name}(${parameters.map((each) => each.name).join(", ")})`;
  const tags = parameters.map((each) => ` * @param {${typeOf(each.type)}} ${each.name}\n`);
  const comment = `/**\n${tags.join("")} * @returns {${resultOf(signature)}}\n */\n`;
  const starter = `${forNodes(signature, nodeClasses(false))}${comment}${declaration} {\n  // ${PLACEHOLDER}\n}\n`;
  return { declaration, starter, ...graderOf(signature) };
}

function zeroOf(type: ValueType): string {
  const kind = kindOf(type);
  if (mayBeNull(type)) return "null";
  if (kind === "tuple") return `[${partsOf(type).map(zeroOf).join(", ")}]`;
  if (kind === "map") return typeOf(type).startsWith("Map") ? "new Map()" : "{}";
  return { ...ZEROS, long: "0n", float: "0" }[kind] ?? "[]";
}

export function typeScriptCode(signature: Signature): FunctionCode {
  const { name, parameters, result, inPlace } = signature;
  const list = parameters.map((each) => `${each.name}: ${typeOf(each.type)}`);
  const declaration = `function ${name}(${list.join(", ")}): ${resultOf(signature)}`;
  const ending = inPlace ? "" : `  return ${zeroOf(result)};\n`;
  const starter = `${forNodes(signature, nodeClasses(true))}${declaration} {\n  // ${PLACEHOLDER}\n${ending}}\n`;
  return { declaration, starter, ...graderOf(signature) };
}

function graderOf({ name, parameters, result, inPlace }: Signature): Pick<FunctionCode, "grader" | "modules"> {
  const shapes = parameters.map(({ type }) => shapeOf(type)).join(", ");
  return {
    grader: `const NAME = "${name}", SHAPES = [${shapes}], IN_PLACE = ${inPlace === true}, FACTS = ${BINDING};
const MAY_BE_NULL = ${mayBeNull(result)}, HAS_NODES = ${NODE_TYPES.some((node) => contains(result, node))};${GRADER}`,
    modules: { [LIBRARY_FILE]: JAVASCRIPT_LIBRARY },
  };
}

const GRADER = String.raw`
const PATH = "./" + ${SUBMITTED_FILE};
const data = require("fs").readFileSync(0);
const view = new DataView(data.buffer, data.byteOffset, data.length);
const made = [], CYCLE = {}, UNFIT = {}, EXITED = new Error("process.exit was called outside the function");
let at = 4, hasBigInts = false, nodeClasses, finders, library;

globalThis.ListNode = ${nodeClasses(false).ListNode};
globalThis.TreeNode = ${nodeClasses(false).TreeNode};
for (const name of ${JSON.stringify(LIBRARY_GLOBALS)})
  Object.defineProperty(globalThis, name, {
    configurable: true,
    get: () => (library ??= require("./${LIBRARY_FILE}")())[name],
    set: (value) => Object.defineProperty(globalThis, name, { value, writable: true }),
  });

const int = () => view.getInt32((at += 4) - 4, true);
const long = () => view.getBigInt64((at += 8) - 8, true);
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
function several(read) {
  const list = [];
  for (let i = 0, n = int(); i < n; i++) list[i] = read(i);
  return list;
}
function readerOf([kind, ...parts], declared) {
  const readers = parts.map((part) => readerOf(part, declared)), [first, second] = readers;
  const Node = nodeClasses[kind] ?? globalThis[kind];
  switch (kind) {
    case "int": return int;
    case "long":
      if (declared.long === "number")
        return () => { const value = long(); if (Number(value) != value) throw UNFIT; return Number(value); };
      hasBigInts = true;
      return long;
    case "float": return () => view.getFloat64((at += 8) - 8, true);
    case "bool": return () => data[at++] !== 0;
    case "list": return first === int ? ints : () => several(first);
    case "tuple": return () => several((i) => readers[i]());
    case "optional": return () => (int() === 0 ? null : first());
    case "map": {
      const isObject = declared.map ? declared.map === "object" : ["string", "char"].includes(parts[0][0]);
      return () => { const entries = several(() => [first(), second()]); return isObject ? Object.fromEntries(entries) : new Map(entries); };
    }
    case "ListNode": return () => {
      const size = int(), start = {};
      let last = start;
      for (let n = size < 0 ? ~size : size; n > 0; n--) made.push((last = last.next = new Node(int())));
      last.next = size < 0 ? made[int()] : null;
      return start.next;
    };
    case "TreeNode": return () => {
      const size = int(), nodes = [];
      for (let i = 0, n = size < 0 ? ~size : size; i < n; i++) {
        if (int() === 0) continue;
        const node = new Node(int());
        node.left = node.right = null;
        nodes.push(node);
        made.push(node);
        if (i > 0) nodes[(i - 1) >> 1][i % 2 ? "left" : "right"] = node;
      }
      return size < 0 ? made[int()] : nodes[0] ?? null;
    };
    default: return () => { const n = int(); return data.toString("utf8", at, (at += n)); };
  }
}

function describeLinked(node, depth) {
  const values = [];
  let mark, pos;
  for (; node != null && node !== mark; node = node.next) {
    if ((values.length & (values.length - 1)) === 0) mark = node, pos = values.length;
    values.push(node.val);
  }
  return "ListNode" + describe(values, depth) + (node == null ? "" : ", pos = " + pos);
}
function countNodes(node, mark, depth) {
  if (node == null) return 0;
  if (node === mark) throw CYCLE;
  if ((depth & (depth - 1)) === 0) mark = node;
  return 1 + countNodes(node.left, mark, depth + 1) + countNodes(node.right, mark, depth + 1);
}
function treeValues(root) {
  const values = [], nodes = [root];
  for (let left = countNodes(root, null, 0); left > 0; ) {
    const node = nodes[values.length];
    // A node without a value must not pass for a missing node.
    values.push(node == null ? null : node.val ?? undefined);
    if (node != null) { nodes.push(node.left, node.right); left--; }
  }
  return values;
}
// Beyond 2 ** 53, the usual digits of a number are padded with zeros, which would change its value.
const isPlain = (value) => typeof value === "number" && value < 2 ** 53 && value > -(2 ** 53) && 1 / value !== -Infinity;
function describe(value, depth) {
  if (typeof value === "string") return JSON.stringify(value);
  if (typeof value === "number") return isPlain(value) ? String(value) : value === 0 ? "-0" : value.toExponential();
  if (typeof value === "function") return "<function>";
  if (typeof value !== "object" || value === null) return String(value);
  if (depth > ${DESCRIBED_DEPTH_MAX}) return "...";
  if (Array.isArray(value) || ArrayBuffer.isView(value)) {
    if (value.length > 32 && !value.includes(undefined) && value.every(isPlain)) return "[" + value.join(", ") + "]";
    let text = "";
    for (let i = 0; i < value.length; i++) text += (i > 0 ? ", " : "") + describe(value[i], depth + 1);
    return "[" + text + "]";
  }
  const entries = (all) => "{" + Array.from(all, (pair) => pair.map((each) => describe(each, depth + 1)).join(": ")).join(", ") + "}";
  if (value instanceof Map) return entries(value);
  if (value instanceof String || value instanceof Number || value instanceof Boolean) return describe(value.valueOf(), depth);
  if (Symbol.iterator in value && !("val" in value)) return (value instanceof Set ? "Set" : "") + describe([...value], depth);
  if (HAS_NODES && "val" in value) return "left" in value ? "TreeNode" + describe(treeValues(value), depth) : describeLinked(value, depth);
  return "Object" + entries(Object.entries(value));
}

const exit = process.exit;
function reply(kind, text = "") {
  // Callbacks of the submission's own trial code may still run before the output is written.
  process.on("uncaughtException", () => {});
  const bytes = Buffer.from(text), n = bytes.length;
  const head = Buffer.from([${MARK}, kind, n & 255, (n >> 8) & 255, (n >> 16) & 255, n >> 24]);
  process.stdout.write(Buffer.concat([head, bytes]), () => exit(0));
}

const failures = [];
let isLoading = true, caught = 0;
const offer = (globalThis.${OFFER} = (...offered) => { finders = offered; });
offer.also = (finder) => finders.push(finder);
offer.failed = (line, error) => { caught = 0; if (error !== EXITED) failures.push({ line, error }); };
offer.guard = (line, standIn, compute) => { try { return compute(); } catch (error) { offer.failed(line, error); return standIn; } };
offer.caught = () => { if (isLoading && ++caught > 1000) throw EXITED; };
process.exit = () => { throw EXITED; };

const attempt = (find) => { try { return find(); } catch {} };
// A bound function looks native, and does not show whose it is. So its target is noted while the submission loads.
const bind = Function.prototype.bind, targets = new WeakMap();
const notingBind = (Function.prototype.bind = function (...values) {
  const bound = Reflect.apply(bind, this, values);
  targets.set(bound, targets.get(this) ?? this);
  return bound;
});
const isSupplied = (each) => /\[native code\]\s*\}$/.test(each) || Object.values(library?._ ?? {}).includes(each);
const isOwn = (each) => typeof each === "function" && !isSupplied(targets.get(each) ?? each);
function candidateOf(holder) {
  if (isOwn(holder?.[NAME])) return [{ size: holder[NAME].length, make: () => holder }];
  if (typeof holder !== "function") return [];
  const method = holder.prototype?.[NAME] ?? attempt(() => new holder()[NAME]);
  return isOwn(method) ? [{ size: method.length, make: () => new holder() }] : [];
}

function call(failure) {
  process.exit = exit;
  isLoading = false;
  const [ListNode, TreeNode, ...holders] = (finders ?? []).map(attempt);
  nodeClasses = { ListNode, TreeNode };
  const candidates = holders.flatMap(candidateOf);
  if (Function.prototype.bind === notingBind) Function.prototype.bind = bind;
  // A function's length leaves out parameters with defaults. The judge has counted all of the likeliest one's.
  const fits = ({ size }, index) => size === SHAPES.length || (index === 0 && size < SHAPES.length && FACTS.declaredTypes.length >= SHAPES.length);
  const found = candidates.find(fits) ?? candidates[0];
  if (found === undefined && (failure ?? failures[0])) throw failure ?? failures[0].error;
  if (found === undefined) return reply(${REPLY.missing});
  const lines = FACTS.skippedLines;
  if (lines.length > 0) console.error("Skipped as trial code: line" + (lines.length > 1 ? "s " : " ") + lines.join(", "));
  for (const { line, error } of failures.slice(0, 3)) console.error("Line " + line + ", outside the function, failed and was skipped: " + error);
  if (failure !== undefined && failure !== EXITED) console.error("The code outside the function failed: " + failure);
  let values, result;
  try {
    values = SHAPES.map((shape, index) => readerOf(shape, FACTS.declaredTypes[index] ?? {})());
    const holder = found.make(), plain = holder[NAME];
    result = holder.dikastIsPlain ? plain(...values) : holder[NAME](...values);
  } catch (error) {
    if (error === UNFIT) return reply(${REPLY.uncallable});
    if (hasBigInts && error instanceof TypeError && /bigint/i.test(error.message))
      console.error("A long is passed as a BigInt. Write 10n instead of 10, or convert it with Number().");
    throw error;
  }
  const finish = (returned) => {
    const value = IN_PLACE ? values[0] : returned;
    if (value === undefined && !MAY_BE_NULL) return reply(${REPLY.nothing});
    try { reply(${REPLY.described}, describe(value ?? null, 0)); } catch (error) { if (error !== CYCLE) throw error; reply(${REPLY.cycle}); }
  };
  if (result instanceof Promise) result.then(finish);
  else finish(result);
}

let failure;
try { require(PATH); } catch (error) { failure = error; }
if (failure !== undefined && finders === undefined) import(PATH).then(() => call(), call);
else call(failure);
`;
