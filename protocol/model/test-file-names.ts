/** Pairs input files with answer files by their names. */

export interface Pair {
  /** The input's path without the part that marks it as an input. */
  readonly name: string;
  readonly input: string;
  readonly answer: string;
}

export interface Pairing {
  /** In natural order: 2 before 10. */
  readonly pairs: readonly Pair[];
  /** Files that look like an input or an answer but have no partner. */
  readonly unpaired: readonly string[];
}

const INPUT_WORDS = "in|inp|dat|tst|stdin|entradas?|eingabe|ulaz|wej|vstup|invoer|ввод";
const ANSWER_WORDS =
  "out|outp|oup|answers?|ans|expected|exp|ok|sol|res|result|stdout|salidas?|saidas?|ausgabe|izlaz|wyj|v[yý]stup|uitvoer|вывод";
/**
 * A word in a path that tells the file's role: `1.in`, `input1.txt`, `sum.out.3`, `out/7`, `01.a`, `TEST.I1`, `O.1`.
 * Only inputs are captured.
 */
const ROLE = new RegExp(
  [
    "(?:expected[-_ ]?)?(?:(inputs?)|outputs?)(?![a-z])",
    `(?<![a-z])(?:(${INPUT_WORDS})|${ANSWER_WORDS})(?![a-z])`,
    String.raw`\.(?:(i)|o|ou|a)(?=\d*$)`,
    String.raw`(?<=^|/)(?:(i)|o)(?=[._-]?\d+$)`,
  ].join("|"),
  "g",
);
/** What an input without a marker may be called, where its answer is `answer1.txt`. */
const UNMARKED_INPUT = /(?<=^|\/)(?:test-?case|test|case|question)-?(?=\d[^/]*$)/;
const NOT_A_TEST =
  /\.(?:c|cc|cpp|h|py|js|ts|java|kt|go|rs|pas|sh|md|tex|pdf|html?|ya?ml|json|xml|png|jpe?g|svg|zip|exe)$/i;
const NATURAL = new Intl.Collator("en", { numeric: true });
const SAMPLE = /(?<![a-z])(?:samples?|examples?|ejemplos?|exemplos?|exemples?|esempio?|beispiel|dummy|ocen)(?![a-z])/;

/** `name` is a test's name, as in {@link Pair}. */
export function isSampleName(name: string): boolean {
  return SAMPLE.test(name);
}

/** The name of the test that a file belongs to, and the role that the file's path states. */
export function testFileOf(path: string): { readonly name: string; readonly role: "input" | "answer" | undefined } {
  const plain = path
    .normalize("NFC")
    .toLowerCase()
    .replace(/\.txt$/, "");
  const marker = [...plain.matchAll(ROLE)].at(-1);
  const name = plain
    .replaceAll(ROLE, "-")
    .replaceAll(/[-_. ]+/g, "-")
    .replaceAll(/-?\/[-/]*/g, "/")
    .replaceAll(/^[-/]+|-$/g, "");
  return {
    name,
    role: marker && ((marker[1] ?? marker[2] ?? marker[3] ?? marker[4]) === undefined ? "answer" : "input"),
  };
}

export function pairFiles(paths: readonly string[]): Pairing {
  const inputs = new Map<string, string>();
  const answers = new Map<string, string>();
  const unmarked = new Map<string, string>();
  const unpaired: string[] = [];
  for (const path of paths.filter((each) => !NOT_A_TEST.test(each))) {
    const { name, role } = testFileOf(path);
    const byName = role === undefined ? unmarked : role === "answer" ? answers : inputs;
    if (!byName.has(name)) byName.set(name, path);
    else if (role !== undefined) unpaired.push(path);
  }
  const renamed = new Map([...unmarked].map(([name, path]) => [name.replace(UNMARKED_INPUT, ""), path]));
  const pairs: Pair[] = [];
  for (const [name, answer] of answers) {
    // Polygon's inputs have no marker: `01` and `01.a`.
    const input = inputs.get(name) ?? unmarked.get(name) ?? renamed.get(name);
    if (input !== undefined) pairs.push({ name, input, answer });
    else if (/\d/.test(answer)) unpaired.push(answer);
  }
  for (const [name, input] of inputs) if (!answers.has(name)) unpaired.push(input);
  return { pairs: pairs.sort((a, b) => NATURAL.compare(a.name, b.name)), unpaired };
}
