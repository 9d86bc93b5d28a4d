/** Go. The compiler says which standard names a submission lacks. */
import { GRADER_NAME, SPREAD } from "../../../../protocol/model/functions/grader-contract.ts";
import { isNode, kindOf } from "../../../../protocol/model/functions/signature.ts";
import type { CompileOutcome } from "../../../engine.ts";
import { type Binder, firstThatFits, graderWith, onlyPrints } from "../binding.ts";
import {
  type Edit,
  edited,
  fileOf,
  has,
  inserting,
  isWord,
  type Source,
  splitAtCommas,
  type Token,
} from "../source.ts";

const PACKAGES = `bufio bytes cmp container/heap container/list container/ring context encoding/base64
  encoding/binary encoding/hex errors fmt hash/crc32 hash/fnv hash/maphash index/suffixarray io iter log maps math
  math/big math/bits math/cmplx math/rand os reflect regexp runtime runtime/debug slices sort strconv strings sync
  sync/atomic time unicode unicode/utf16 unicode/utf8 unsafe`.split(/\s+/);
/** The compiler stops after ten errors, so one round may not show all that is missing. */
const ROUNDS_MAX = 6;

interface GoFunction {
  readonly name: string;
  readonly tokens: readonly Token[];
  readonly body: Token | undefined;
}

/** More than any function has between its name and its body. */
const HEAD_TOKENS_MAX = 40;

function functionsOf({ topLevel }: Source): readonly GoFunction[] {
  return topLevel.flatMap((keyword, at): GoFunction[] => {
    const following = topLevel.slice(at, at + HEAD_TOKENS_MAX);
    const [, name] = following;
    if (keyword.text === "var" && name?.text === "(")
      return name.inside
        .filter(
          (each, index, group) => isWord(each) && group[index + 1]?.text === "=" && group[index + 2]?.text === "func",
        )
        .map(({ text }) => ({ name: text, tokens: [], body: undefined }));
    if (!isWord(name)) return [];
    const holdsFunction = keyword.text === "var" && has(following.slice(2, 4), "func", "=");
    if (holdsFunction) return [{ name: name.text, tokens: [], body: undefined }];
    if (keyword.text !== "func") return [];
    const end = following.findIndex(
      ({ text }, index) => text === "{" && !has([following[index - 1]!], "interface", "struct"),
    );
    return [{ name: name.text, tokens: following.slice(0, end + 1), body: following[end] }];
  });
}

/** The index of the parameter with `...`, or -1. */
function variadicIndexOf({ tokens }: GoFunction): number {
  const list = tokens.find(({ text }) => text === "(");
  return splitAtCommas(list?.inside ?? []).findIndex((parameter) => has(parameter, "..."));
}

const isPath = (token: Token): boolean => token.text.startsWith('"');

/** Each import's path, after its name if it has one. */
function importsOf({ topLevel }: Source): readonly (readonly Token[])[] {
  return topLevel.flatMap(({ text }, at) => {
    const next = topLevel[at + 1];
    if (text !== "import" || next === undefined) return [];
    const list = next.text === "(" ? next.inside : topLevel.slice(at + 1, at + 3);
    return list.flatMap((token, index) => {
      const before = list[index - 1];
      if (!isPath(token)) return [];
      return [before === undefined || isPath(before) || before.text === ";" ? [token] : [before, token]];
    });
  });
}

/** Without `main` and the tests, some imports are unused. `fmt` takes their place, which keeps the syntax intact. */
function withoutImports(source: Source, paths: ReadonlySet<string>): Edit[] {
  return importsOf(source)
    .filter((tokens) => paths.has(tokens.at(-1)!.text))
    .map((tokens) => ({ at: tokens[0]!.at, end: tokens.at(-1)!.end, text: ' _ "fmt"' }));
}

/** The built-in names that the grader uses. It is in the submission's package, whose own names hide them. */
const GRADER_NEEDS = "append bool byte float64 int int32 int64 len make string uint32 uint64".split(" ");

/** As in `var size, len int`. */
const isInList = (tokens: readonly Token[], index: number): boolean =>
  tokens[index - 1]?.text === "," && tokens[index + 1]?.text !== "(";

/** New names for those that the submission declares. It cannot mean the built-in one anywhere, so all uses change. */
function newNamesIn(source: Source): ReadonlyMap<string, string> {
  const { topLevel, text } = source;
  const declared = topLevel.flatMap((token, at) => {
    const before = topLevel[at - 1]?.text ?? "";
    const isDeclaration = ["var", "const", "type"].includes(before);
    if (token.text !== "(") return isDeclaration || before === "func" || isInList(topLevel, at) ? [token] : [];
    return (isDeclaration ? token.inside : []).filter((each, index, group) => {
      // A call may continue the value from the line above.
      if (group[index + 1]?.text === "(") return false;
      const last = group[index - 1];
      return (
        last === undefined ||
        last.text === ";" ||
        text.slice(last.end, each.at).includes("\n") ||
        isInList(group, index)
      );
    });
  });
  return new Map(GRADER_NEEDS.filter((name) => has(declared, name)).map((name) => [name, `${name}__`]));
}

export const bindGo: Binder = async (submission) => {
  const { source, signature, code, compile } = submission;
  const [keyword, packageName] = source.topLevel;
  const clauseWith = (imports: string): Edit =>
    keyword?.text === "package" && packageName !== undefined
      ? { at: packageName.at, end: packageName.end, text: `main${imports}` }
      : inserting(0, `package main${imports}; `);
  if (!source.isBalanced) return await compile([fileOf(source.name, edited(source.text, [clauseWith("")]))]);
  const functions = functionsOf(source);
  const named = functions.filter(({ name }) => name === signature.name);
  if (named.length === 0) return { type: "missing", names: functions.map(({ name }) => name) };
  if (onlyPrints(submission, named)) return { type: "only-prints" };
  const isTest = ({ tokens }: GoFunction): boolean =>
    has(tokens[2]?.inside ?? [], "testing") && source.mentions('"testing"');
  const erased = functions
    .filter((each) => each.name === "main" || isTest(each))
    .flatMap(({ tokens }) => source.erasing(tokens));
  const newNames = newNamesIn(source);
  const renamed = source.tokens.flatMap(({ text, at, end }) =>
    newNames.has(text) ? [{ at, end, text: newNames.get(text)! }] : [],
  );
  const callee = newNames.get(signature.name) ?? signature.name;
  const lastType = signature.parameters.at(-1)?.type;
  const spreads =
    lastType !== undefined && lastType.depth > 0 && variadicIndexOf(named[0]!) === signature.parameters.length - 1;
  const lacking = new Set<string>();
  const unused = new Set([
    '"testing"',
    '"github.com/stretchr/testify/assert"',
    '"github.com/stretchr/testify/require"',
  ]);
  const attempt = async (reader: string, round = 1): Promise<CompileOutcome> => {
    const imports = PACKAGES.filter((path) => lacking.has(lastPart(path))).map((path) => `; import "${path}"`);
    const nodes = [...lacking].filter(isNode).map((node) => code.nodes?.[node]);
    const outcome = await compile([
      fileOf(
        source.name,
        edited(source.text, [clauseWith(imports.join("")), ...erased, ...renamed, ...withoutImports(source, unused)]),
      ),
      fileOf(
        `${GRADER_NAME}.go`,
        graderWith(code, callee, reader).replace(SPREAD, spreads ? "..." : "") + nodes.join(""),
      ),
    ]);
    const known = lacking.size + unused.size;
    for (const [, name = ""] of outcome.log.matchAll(/: undefined: (\w+)/g))
      if (isNode(name) || PACKAGES.some((path) => lastPart(path) === name)) lacking.add(name);
    for (const [, path = ""] of outcome.log.matchAll(/: ("[\w/]+") imported (?:as \w+ )?and not used/g))
      unused.add(path);
    if (lacking.size + unused.size > known && round < ROUNDS_MAX) return await attempt(reader, round + 1);
    return { ...outcome, log: [...newNames].reduce((log, [name, other]) => log.replaceAll(other, name), outcome.log) };
  };
  // The first two take the types from the declaration, and a generic or variadic function gets the starter code's.
  const readers = [
    ...(kindOf(signature.result) === "tuple" ? [`dikast_for_several(${callee})`] : []),
    `dikast_for(${callee})`,
    "dikast_usual()",
  ];
  return await firstThatFits(readers, attempt);
};

const lastPart = (path: string): string => path.slice(path.lastIndexOf("/") + 1);
