/**
 * Each field of a node's state (`Machine`, `Live` and `Leading`) has one owner, which its `@owner` tag names: a folder
 * or a file of sessions/. Only the owner may assign to the field or to anything inside it, or call a method that
 * changes it. Other modules read it, and call the owner's functions.
 *
 * The check reads text. It follows `m`, `live`, other parameters of those types, and names that are bound to one of
 * their fields or to something inside it, such as an element of a collection. It does not follow a value that is passed
 * to another function or returned by one, or an assignment by destructuring.
 */

const STATE_FILES = ["sessions/state.ts", "sessions/council/state.ts"];

type Root = "Machine" | "Live" | "Leading";

/** By `Machine.field` and `Live.field`. Undefined if the field has no tag. */
export type Owners = ReadonlyMap<string, string | undefined>;

export interface Write {
  readonly field: string;
  readonly line: number;
}

/** The tag of a field that every module may append to, such as the effects of a step. */
const SHARED = "everyone";

export function ownersIn(stateText: string): Owners {
  const owners = new Map<string, string | undefined>();
  for (const [, root, body = ""] of stateText.matchAll(
    /^export interface (Machine|Live|Leading) \{\n([\s\S]*?)^\}/gm,
  )) {
    for (const [, comment, field] of body.matchAll(
      /^(?: {2}\/\*\*((?:(?!\*\/)[\s\S])*)\*\/\n)? {2}(?:readonly )?(\w+)\??:/gm,
    ))
      owners.set(`${root}.${field}`, /@owner (\S+)/.exec(comment ?? "")?.[1]);
  }
  return owners;
}

/** The names under which functions take the roots. */
const ROOT_NAMES: Readonly<Record<string, Root>> = {
  m: "Machine",
  live: "Live",
  fresh: "Live",
  old: "Live",
  leading: "Leading",
};
const ROOT = String.raw`(?<![\w.])(?:${Object.keys(ROOT_NAMES).join("|")})\??(?:\.live\??)?(?:\.leading\??)?`;
const MUTATORS = "add|clear|delete|fill|pop|push|reverse|set|shift|sort|splice|unshift";
/** A step into a value: a property, an element, or a lookup that returns an element. */
const STEP = String.raw`\s*\??\.(?:(?:get|at)\([^()\n]*\)|\w+)|\[[^\]\n]*\]`;
const ASSIGNMENT = String.raw` (?:[-+*/%&|^]|\*\*|<<|>>>?|\?\?|\|\||&&)?=[ \n]`;
/** What follows the name of something that is being changed. */
const CHANGE = String.raw`(?:${STEP})*(?:${ASSIGNMENT}|\+\+|--|\s*\??\.(?:${MUTATORS})\()`;
/** Assigning to the local name itself changes nothing. */
const INNER_CHANGE = String.raw`(?=\s*[.?[])${CHANGE}`;

/** `m.live?.leading` is a `Leading`. */
function rootNamed(path: string): Root | undefined {
  return ROOT_NAMES[path.replaceAll("?", "").split(".").at(-1) ?? ""];
}

/** A top-level function or declaration. A local name lasts until its end. */
const SCOPE = /^\S[\s\S]*?(?:^\}.*$|(?![\s\S]))/gm;

/** Rewrites the code so that every change has the form `path = value`, on the same line as before. */
function normalize(text: string): string {
  return text
    .replace(/\/\*[\s\S]*?\*\/|\/\/.*/g, (comment) => comment.replace(/[^\n]/g, " "))
    .replace(/(?<=[\w)\]])!(?=[.[])/g, "")
    .replace(/\(([\w.?]+) as \w+\)(?=\.)/g, "$1")
    .replace(/(?:\bdelete |\+\+|--)(\w[\w.?]*)/g, "$1 = ")
    .replace(/Object\.assign\(([\w.?]+), \{ ([^{}\n]*) \}\)/g, (call, target: string, fields: string) => {
      if (rootNamed(target) === undefined) return call;
      return [...fields.matchAll(/(?:^|, )(\w+)/g)].map(([, field]) => `${target}.${field} = 0;`).join(" ");
    })
    .replace(SCOPE, withUsualRootNames);
}

function withUsualRootNames(scope: string): string {
  let renamed = scope;
  for (const [, name = "", root] of scope.matchAll(/\b(\w+): (Machine|Live|Leading)[,)]/g)) {
    const usual = Object.keys(ROOT_NAMES).find((each) => ROOT_NAMES[each] === root) ?? name;
    if (!(name in ROOT_NAMES)) renamed = renamed.replace(new RegExp(String.raw`(?<![\w.])${name}\b`, "g"), usual);
  }
  return renamed;
}

export function writesIn(text: string): readonly Write[] {
  const code = normalize(text);
  const lineAt = (offset: number): number => code.slice(0, offset).split("\n").length;
  const writes: Write[] = [];
  const direct = new RegExp(
    String.raw`(${ROOT})\.(?!(?:live|leading)\??\.)(\w+)${CHANGE}|Object\.assign\((${ROOT})\.(\w+)`,
    "g",
  );
  for (const found of code.matchAll(direct)) {
    const root = rootNamed(found[1] ?? found[3] ?? "");
    writes.push({ field: `${root}.${found[2] ?? found[4]}`, line: lineAt(found.index) });
  }
  for (const { 0: scope, index } of code.matchAll(SCOPE)) {
    for (const [name, field] of aliasesIn(scope)) {
      const change = new RegExp(String.raw`(?<![\w.])${name}${INNER_CHANGE}|Object\.assign\(${name}\b`, "g");
      for (const found of scope.matchAll(change)) writes.push({ field, line: lineAt(index + found.index) });
    }
  }
  return writes;
}

/** Matches `const fact = m.requests.get(id)` and `for (const [id, item] of outbox)`, but no copy such as `.slice()`. */
const INNER_BINDING = new RegExp(
  String.raw`(?:const|let) (\w+|\[[\w, ]+\]|\{[\w, ]+\}) (?:=|of) (?:(${ROOT})\.(?!(?:live|leading)\b)(\w+)|(\w+))` +
    String.raw`(?:\??\.(?:values|entries|get|find|findLast)\((?:[^()]|\([^()]*\))*\)|${STEP})*(?:[;)]| \?\? | as )`,
  "g",
);

/** Finds `const election = live.centralElection`, `const { forks } = live` and the parameter `{ forks }: Live`. */
function aliasesIn(scope: string): ReadonlyMap<string, string> {
  const aliases = new Map<string, string>();
  for (const [, name = "", root = "", field] of scope.matchAll(
    new RegExp(String.raw`const (\w+) = (${ROOT})\.(\w+);`, "g"),
  ))
    aliases.set(name, `${rootNamed(root)}.${field}`);
  const pattern = String.raw`\{ ((?:[^{}]|\{[^{}]*\})*) \}(?:: (Machine|Live|Leading)\b| = (${ROOT})(?:\.(\w+))?;)`;
  for (const [, names = "", type, root = "", outer] of scope.matchAll(new RegExp(pattern, "g"))) {
    for (const [, field = "", inner = field] of names.matchAll(/(\w+)(?:: (\w+|\{[^}]*\}))?/g)) {
      for (const [name] of inner.matchAll(/\w+/g)) aliases.set(name, `${type ?? rootNamed(root)}.${outer ?? field}`);
    }
  }
  for (const root of Object.keys(ROOT_NAMES)) aliases.delete(root);
  for (const [, names = "", root, field, alias = ""] of scope.matchAll(INNER_BINDING)) {
    const owned = root === undefined ? aliases.get(alias) : `${rootNamed(root)}.${field}`;
    if (owned === undefined) continue;
    for (const [name] of names.matchAll(/\w+/g)) if (!(name in ROOT_NAMES)) aliases.set(name, owned);
  }
  return aliases;
}

function isOwner(file: string, owner: string): boolean {
  return (
    owner === SHARED || (owner.endsWith("/") ? file.startsWith(`sessions/${owner}`) : file === `sessions/${owner}`)
  );
}

/** `texts` has the sources by their paths. */
export function ownershipProblems(texts: ReadonlyMap<string, string>): readonly string[] {
  const owners = ownersIn(STATE_FILES.map((file) => texts.get(file)).join("\n"));
  const files = [...texts].filter(([file]) => file.startsWith("sessions/"));
  const problems: string[] = [];
  for (const [field, owner] of owners) {
    if (owner === undefined) problems.push(`${field} needs an @owner tag`);
    else if (!files.some(([file]) => isOwner(file, owner))) problems.push(`${field}: there is no sessions/${owner}`);
  }
  for (const [file, text] of files) {
    for (const { field, line } of writesIn(text)) {
      const owner = owners.get(field);
      if (owner !== undefined && !isOwner(file, owner))
        problems.push(`${file}:${line}: only sessions/${owner} may change ${field}; call one of its functions`);
    }
  }
  return problems;
}
