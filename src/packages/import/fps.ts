/** FPS (Free Problem Set), the XML file that HUSTOJ and its relatives export. One file holds many problems. */
import { readFile, stat } from "node:fs/promises";
import { basename, parse } from "node:path";
import { languageNamed } from "../../model/language.ts";
import { decodeText } from "../../model/text.ts";
import { secondsToMs } from "../limits.ts";
import { child, children, parseXml, textInDeclaredPage, type XmlElement } from "../polygon/index.ts";
import { badValue, Draft, type DraftTest, unsupported } from "./draft.ts";
import { shortName } from "./short-name.ts";

/** The file is parsed in memory, where a string holds at most 512 MiB. */
const FILE_BYTES_MAX = 256 * 2 ** 20;
const EXTENSIONS = new Map(
  Object.entries({ python3: "py", javascript: "js", typescript: "ts", kotlin: "kt", rust: "rs" }),
);
const SECTIONS = {
  en: { description: "", input: "Input", output: "Output", hint: "Hint" },
  zh: { description: "", input: "输入", output: "输出", hint: "提示" },
};

/** Returns a reader for each problem, so that one unsupported problem does not stop the others. */
export async function readFps(path: string): Promise<(() => Draft)[]> {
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
  return items.map((item, index) => () => {
    const id = items.length === 1 ? stem : `${stem}-${String(index + 1).padStart(digits, "0")}`;
    return readItem(item, id, `${file}:${item.line}`);
  });
}

function readItem(item: XmlElement, id: string, position: string): Draft {
  const draft = new Draft(id);
  const textOf = (name: string): string => child(item, name)?.text ?? "";
  const title = textOf("title");
  draft.name = title || undefined;
  draft.source = textOf("source") || undefined;
  const [time, memory] = [Number(textOf("time_limit")), Number(textOf("memory_limit"))];
  const unitOf = (name: string): string | undefined => child(item, name)?.attributes["unit"]?.toLowerCase();
  if (time > 0) draft.timeMs = secondsToMs(unitOf("time_limit") === "ms" ? time / 1000 : time);
  if (memory > 0) draft.memoryMiB = unitOf("memory_limit") === "kb" ? memory / 1024 : memory;
  if (textOf("interactor") !== "") unsupported(`"${title}" is interactive, which is not supported in FPS`, position);
  for (const { text, attributes } of [...children(item, "prepend"), ...children(item, "append")])
    if (text !== "")
      draft.warn(`the code around ${attributes["language"]} submissions is left out; they must be whole programs`);
  const samples = testsOf(item, "sample").filter(({ input, answer }) => input !== "" || answer !== "");
  const tests = testsOf(item, "test");
  if (samples.length + tests.length === 0) unsupported(`"${title}" has no tests`, position);
  // Samples are often prose in these files, so one is judged only if it is also a test, or if there is no other test.
  for (const sample of samples) {
    const isTest = tests.length === 0 || tests.some((test) => words(test) === words(sample));
    (isTest ? draft.samples : draft.examples).push(sample);
  }
  draft.tests = tests.length > 0 ? tests : samples;
  if (tests.length === 0) draft.warn("the file has no tests for this problem, so only its sample is judged");
  for (const [name, convention] of [
    ["spj", "hustoj"],
    ["tpj", "hydro"],
  ] as const) {
    if (textOf(name) === "") continue;
    if (!/^c(?:\+\+)?$/i.test(child(item, name)?.attributes["language"] ?? "C"))
      unsupported(`the checker of "${title}" is not in C or C++`, position);
    draft.checker = { convention, source: textOf(name), headers: new Map() };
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

function words({ input, answer }: DraftTest): string {
  return [input, answer]
    .map((text) => (typeof text === "string" && text.length < 10_000 ? text.trim().replaceAll(/\s+/g, " ") : ""))
    .join("\n");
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
  draft.files.set(`statement/problem.${language}.html`, html);
}
