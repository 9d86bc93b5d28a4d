/** FPS (Free Problem Set), the XML file that HUSTOJ and its relatives export. One file holds many problems. */
import { readFile, stat } from "node:fs/promises";
import { basename, parse } from "node:path";
import { languageNamed } from "../../../protocol/model/language.ts";
import { lookUp } from "../../../protocol/model/lookup.ts";
import { decodeText } from "../../../protocol/model/text.ts";
import { secondsToMs } from "../limits.ts";
import { words } from "../scoring.ts";
import { addStatementText } from "../imported-statements.ts";
import { child, children, parseXml, textInDeclaredPage, type XmlElement } from "../polygon/index.ts";
import { unknownSetting } from "../leftovers.ts";
import { badValue, Draft, type DraftTest, unsupported } from "./draft.ts";
import { whyPythonFails } from "./python-adapter.ts";
import { shortName } from "./short-name.ts";

/** The file is parsed in memory, where a string holds at most 512 MiB. */
const FILE_BYTES_MAX = 256 * 2 ** 20;
const EXTENSIONS = new Map(
  Object.entries({ python3: "py", javascript: "js", typescript: "ts", kotlin: "kt", rust: "rs" }),
);
/** The elements of an item. The last ones only say where the problem came from. */
const ELEMENTS = new Set(
  words(`
    title time_limit memory_limit description input output hint img source solution sample_input sample_output
    test_input test_output spj tpj interactor prepend append template url remote_oj remote_id`),
);
const MS_PER_UNIT = { s: 1_000, ms: 1 };
const MIB_PER_UNIT = { mb: 1, kb: 1 / 1024 };
const SECTIONS = {
  en: { description: "", input: "Input", output: "Output", hint: "Hint" },
  zh: { description: "", input: "输入", output: "输出", hint: "提示" },
};

/** Returns a reader for each problem, so that one unsupported problem does not stop the others. */
export async function readFps(path: string): Promise<{ readonly position: string; read(): Draft }[]> {
  const file = basename(path);
  if ((await stat(path)).size > FILE_BYTES_MAX)
    badValue("is larger than 256 MiB; export fewer problems at once", { file });
  const bytes = await readFile(path);
  const declared = textInDeclaredPage(bytes);
  const decoded = declared === undefined ? decodeText(bytes) : ({ type: "text", text: declared } as const);
  if (decoded.type === "refused") return badValue(decoded.reason, { file, line: decoded.line });
  const items = children(parseXml(decoded.text.trimStart(), file, { fail: badValue, allowDoctype: true }), "item");
  if (items.length === 0) badValue("contains no problems", { file });
  const stem = shortName(parse(file).name).slice(0, 50);
  const digits = String(items.length).length;
  return items.map((item, index) => {
    const id = items.length === 1 ? stem : `${stem}-${String(index + 1).padStart(digits, "0")}`;
    const position = `${file}:${item.line}`;
    return { position, read: () => readItem(item, id, position) };
  });
}

function readItem(item: XmlElement, id: string, position: string): Draft {
  const draft = new Draft(id);
  const childText = (name: string): string => child(item, name)?.text ?? "";
  const title = childText("title");
  draft.name = title || undefined;
  draft.source = childText("source") || undefined;
  const time = amountOf(child(item, "time_limit"), MS_PER_UNIT, position);
  draft.timeMs = time && secondsToMs(time / 1_000);
  draft.memoryMiB = amountOf(child(item, "memory_limit"), MIB_PER_UNIT, position);
  checkElements(draft, item, position);
  const samples = testsOf(item, "sample").filter(({ input, answer }) => input !== "" || answer !== "");
  const tests = testsOf(item, "test");
  const remote = childText("remote_oj") === "" ? "" : `, because another judge ("${childText("remote_oj")}") runs them`;
  if (samples.length + tests.length === 0) unsupported(`"${title}" has no tests${remote}`, position);
  (tests.length > 0 ? draft.examples : draft.samples).push(...samples);
  draft.tests = tests.length > 0 ? tests : samples;
  if (tests.some(({ name }) => /\[\d+\]/.test(name)))
    draft.warn("the points in the tests' names are not carried over; a submission must pass every test");
  for (const [name, convention] of [
    ["spj", "hustoj"],
    ["tpj", "hydro"],
  ] as const) {
    if (childText(name) === "") continue;
    const language = child(item, name)?.attributes["language"] ?? "C";
    const isPython = /^python3?$/i.test(language);
    if (!isPython && !/^c(?:\+\+)?$/i.test(language))
      unsupported(`the checker of "${title}" is not in C, C++ or Python`, position);
    const reason = isPython ? whyPythonFails(childText(name)) : undefined;
    if (reason !== undefined) unsupported(`the checker of "${title}" ${reason}`, position);
    draft.checker = { convention, source: childText(name), headers: new Map(), isPython, description: `<${name}>` };
  }
  for (const [index, { attributes, raw }] of children(item, "solution").entries()) {
    const language = languageNamed(attributes["language"] ?? "");
    if (language === undefined)
      draft.warn(`the solution in ${attributes["language"]} is left out: its language is not supported`);
    else draft.addSolution("accepted", `solution${index + 1}.${EXTENSIONS.get(language) ?? language}`, raw);
  }
  addStatement(draft, item);
  return draft;
}

/** The first of `units` is the default. Returns undefined for a limit that is missing or 0. */
function amountOf(
  element: XmlElement | undefined,
  units: Readonly<Record<string, number>>,
  file: string,
): number | undefined {
  if (element === undefined) return undefined;
  const unit = element.attributes["unit"]?.toLowerCase() ?? Object.keys(units)[0] ?? "";
  const amount = Number(element.text) * (lookUp(units, unit) ?? Number.NaN);
  if (!(amount >= 0)) badValue(`"${element.text.slice(0, 40)} ${unit}" is not a valid ${element.name}`, { file });
  return amount || undefined;
}

function checkElements(draft: Draft, item: XmlElement, file: string): void {
  const title = `"${draft.name ?? draft.id}"`;
  for (const { name, text, attributes, children: inner } of item.children) {
    if (text === "" && inner.length === 0) continue;
    if (!ELEMENTS.has(name)) throw unknownSetting(`${title} has the unknown element <${name}>`, { file });
    if (name === "interactor") unsupported(`${title} is interactive, which is not supported in FPS`, file);
    if (name === "prepend" || name === "append")
      unsupported(`${title} puts code around each submission (<${name}>), which is not supported`, file);
    if (name === "template") draft.warn(`the starter code in ${attributes["language"]} is left out`);
  }
  const [inputs = 0, outputs = 0] = ["test_input", "test_output"].map((name) => children(item, name).length);
  const hasChecker = ["spj", "tpj"].some((name) => (child(item, name)?.text ?? "") !== "");
  if (outputs > inputs || (outputs < inputs && !hasChecker))
    badValue(`${title} has ${inputs} test inputs but ${outputs} outputs`, { file });
}

function testsOf(item: XmlElement, kind: "sample" | "test"): DraftTest[] {
  const outputs = children(item, `${kind}_output`);
  return children(item, `${kind}_input`).map(({ raw, attributes: { name } }, index) => {
    const named =
      name === undefined || outputs[index]?.attributes["name"] === name
        ? undefined
        : outputs.find((each) => each.attributes["name"] === name);
    return { name: name ?? String(index + 1), input: raw, answer: (named ?? outputs[index])?.raw ?? "" };
  });
}

function addStatement(draft: Draft, item: XmlElement): void {
  const language = /\p{Script=Han}/u.test(child(item, "description")?.text ?? "") ? "zh" : "en";
  let html = Object.entries(SECTIONS[language])
    .flatMap(([name, heading]) => {
      const text = child(item, name)?.text ?? "";
      return text === "" ? [] : `${heading === "" ? "" : `<h2>${heading}</h2>\n`}<div>${text}</div>\n`;
    })
    .join("");
  for (const [index, image] of children(item, "img").entries()) {
    const address = child(image, "src")?.text ?? "";
    const name = `image${index + 1}${/\.(?:png|jpe?g|gif|svg|webp)$/i.exec(address)?.[0].toLowerCase() ?? ".png"}`;
    draft.files.set(`statement/${name}`, Buffer.from(child(image, "base64")?.text ?? "", "base64"));
    // The text may have the address without its host.
    for (const written of new Set([address, address.replace(/^https?:\/\/[^/]+/, "")]))
      if (written.length > name.length / 2) html = html.replaceAll(written, name);
  }
  addStatementText(draft, language, "html", html);
}
