/** Values that a schema accepts, from the edges of its limits and from what people paste. */
import * as v from "valibot";
import { FILE_ERRORS, isError } from "../../../system/errors/index.ts";
import { fc } from "../../support/properties.ts";

/** What comes along when a value is copied from a mail, a chat or a spreadsheet. */
export const PASTES = [
  (text) => text,
  (text) => `${text},`,
  (text) => `${text}.`,
  (text) => `(${text})`,
  (text) => `"${text}"`,
  (text) => ` ${text} `,
  (text) => `${text}/`,
  (text) => `${text}\r\n`,
  (text) => `${text}\t`,
  (text) => `${text}\u200b`,
  (text) => `\ufeff${text}`,
  (text) => `${text}\u00a0`,
  (text) => text.toUpperCase(),
];

const ODD_TEXTS = ["", " ", "\n", "\0", "a\tb", "a\nb", "\u001b[2J", "\u202eAda", "\ud83d", "__proto__", "constructor"];
const PLAIN_TEXTS = ["Ada", "Zoë 😀", "0", "-1", "007", "1e999", "../x", "%", "=1+1", "<b>", "a_b", "DEU", "#1f77b4"];
/** Characters of one, two and three bytes, of two code units, and one that grows when it is normalized. */
const FILLERS = ["a", "é", "語", "😀", "\ufb2c", " "];
/** The limits that messages have, for fields whose schema leaves the limit to the state machine. */
const LENGTHS = [33, 61, 201, 1_001, 4_001, 70_000];

/** Texts of exactly this length in code units. */
export function textsOfLength(length) {
  return FILLERS.map((filler) => "x".repeat(length % filler.length) + filler.repeat(length / filler.length));
}

export function carelessTexts(lengthMax = LENGTHS.at(-1)) {
  const lengths = [...LENGTHS.filter((length) => length < lengthMax), Math.min(lengthMax, LENGTHS.at(-1))];
  return [...ODD_TEXTS, ...PLAIN_TEXTS, ...PASTES.map((paste) => paste("Ada")), ...lengths.flatMap(textsOfLength)];
}

const NUMBERS = [0, 1, 2, -1, 0.5, 100, 1_025, 60_000, 2 ** 31, 2 ** 32, 8.64e15, Number.MAX_SAFE_INTEGER, 1e300];

/** The steps of a pipe, which may begin with another pipe. */
function stepsOf(schema) {
  return schema.pipe === undefined ? [schema] : schema.pipe.flatMap(stepsOf);
}

function limitOf(schema, type) {
  return stepsOf(schema).find((step) => step.type === type)?.requirement;
}

/**
 * `world.meaningful(field)` has values that lead past the handler's first look-up, such as a real team's id.
 * `world.confined(field, schema)` has the only values that a field may take, if it names a file or an address.
 */
export function arbitraryOf(schema, world, field = "") {
  const accepted = (values) => values.filter((value) => v.is(schema, value));
  const confined = world.confined(field, schema);
  if (confined !== undefined) return confined;
  const inner = (part, name = field) => arbitraryOf(part, world, name);

  switch (schema.type) {
    case "object":
      return fc.record(
        Object.fromEntries(Object.entries(schema.entries).map(([name, entry]) => [name, inner(entry, name)])),
      );
    case "optional":
      return fc.option(inner(schema.wrapped), { nil: undefined, freq: 3 });
    case "nullable":
    case "nullish":
      return fc.option(inner(schema.wrapped), { freq: 4 });
    case "array":
      return fc.array(inner(schema.item), { minLength: limitOf(schema, "min_length"), maxLength: 3 });
    case "record":
      return fc.dictionary(inner(schema.key), inner(schema.value), { maxKeys: 2 });
    case "variant":
    case "union":
      return fc.oneof(...schema.options.map((option) => inner(option)));
    case "picklist":
      return fc.constantFrom(...schema.options);
    case "literal":
      return fc.constant(schema.literal);
    case "boolean":
      return fc.boolean();
    case "number": {
      const limits = [limitOf(schema, "min_value"), limitOf(schema, "max_value")];
      return fc.constantFrom(...accepted([...NUMBERS, ...limits, Date.now()]));
    }
    case "string": {
      const pools = [accepted(world.meaningful(field)), accepted(carelessTexts(limitOf(schema, "max_length")))];
      const [meaningful, careless] = pools.map((pool) => (pool.length === 0 ? undefined : fc.constantFrom(...pool)));
      if (meaningful === undefined || careless === undefined) return meaningful ?? careless ?? unsupported(field);
      return fc.oneof({ arbitrary: meaningful, weight: 3 }, careless);
    }
    default:
      return unsupported(field);
  }
}

function unsupported(field) {
  throw new Error(`no value is known for the field "${field}"; add one in test/src/inputs/`);
}

/** A refusal comes from dikast or from the system, with a code. Anything else is a bug that the input has reached. */
export function isRefusal(error) {
  return isError(error, FILE_ERRORS);
}

function shortened(_, value) {
  return typeof value === "string" && value.length > 90 ? `${value.slice(0, 60)}… (${value.length})` : value;
}

export function describeInput(input) {
  return JSON.stringify(input, shortened);
}
