/** Statements: Polygon keeps them in sections of TeX. */
import { join } from "node:path";
import { isFile } from "../../../system/files/index.ts";
import {
  addEditorial,
  addStatement,
  type DocumentTarget,
  type ImportedDocument,
  type SourceFile,
} from "../imported-statements.ts";
import { languageCode } from "../language-names.ts";
import { IMAGE } from "../strays.ts";
import type { PackageTree } from "../tree.ts";
import type { PolygonProblem } from "./problem-xml.ts";

type Text = Pick<ImportedDocument, "sources" | "text">;

const SECTION_BYTES_MAX = 1024 * 1024;

/** The headings are always English, because the format has no section commands that could be translated. */
const SECTIONS: readonly (readonly [string, string])[] = [
  ["legend", ""],
  ["input", "Input"],
  ["output", "Output"],
  ["interaction", "Interaction"],
  ["scoring", "Scoring"],
  ["notes", "Notes"],
];

export async function addDocuments(target: DocumentTarget, tree: PackageTree, problem: PolygonProblem): Promise<void> {
  const { names, statements, tutorials } = problem;
  for (const polygonLanguage of new Set([
    ...names.keys(),
    ...[...statements, ...tutorials].map((file) => file.language),
  ])) {
    const language = languageCode(polygonLanguage);
    if (language === undefined) {
      target.warn(`statements in "${polygonLanguage}" are left out: the language is not known`);
      continue;
    }
    const name = names.get(polygonLanguage) ?? problem.shortName;
    const text =
      (await fromSections(tree, polygonLanguage, name)) ?? (await fromTex(tree, problem, polygonLanguage, name));
    if (text !== undefined) await addStatement(target, { language, type: "tex", ...text });
    const tutorial = await tutorialOf(tree, problem, polygonLanguage);
    if (tutorial !== undefined) await addEditorial(target, { language, type: "tex", ...tutorial });
    for (const [listed, add] of [
      [statements, addStatement],
      [tutorials, addEditorial],
    ] as const) {
      const path = listed.find((file) => file.language === polygonLanguage && file.path.endsWith(".pdf"))?.path;
      if (path === undefined) continue;
      // Polygon keeps its PDFs in a hidden folder, which the tree does not list.
      if (await isFile(join(tree.directory, path)))
        await add(target, { language, type: "pdf", sources: [{ tree, path }] });
      else target.warn(`${path} is named in problem.xml, but is not in the package`);
    }
    // Polygon copies the figures of the sections here, but older packages have them only here.
    for (const { name: file, path } of tree.list(`statements/${polygonLanguage}`)) {
      if (tree.has(`statement-sections/${polygonLanguage}/${file}`)) target.read.push({ tree, path });
      else if (IMAGE.test(file) && !target.files.has(`statement/${file}`))
        target.files.set(`statement/${file}`, { tree, path });
    }
  }
}

async function tutorialOf(
  tree: PackageTree,
  { tutorials }: PolygonProblem,
  language: string,
): Promise<Text | undefined> {
  const texFiles = tutorials.filter((file) => file.language === language && file.path.endsWith(".tex"));
  const path = [`statement-sections/${language}/tutorial.tex`, ...texFiles.map((file) => file.path)].find((file) =>
    tree.has(file),
  );
  if (path === undefined) return undefined;
  const text = await tree.readHead(path, SECTION_BYTES_MAX);
  return {
    sources: [{ tree, path }],
    text: text.replaceAll(/\\begin\{tutorial\}(?:\{[^{}]{0,300}\})?|\\end\{tutorial\}/g, ""),
  };
}

async function fromSections(tree: PackageTree, language: string, name: string): Promise<Text | undefined> {
  const folder = `statement-sections/${language}`;
  if (!tree.has(`${folder}/legend.tex`)) return undefined;
  const parts = [`\\problemname{${name}}`];
  const sources: SourceFile[] = [];
  for (const [section, title] of SECTIONS) {
    const file = `${folder}/${section}.tex`;
    const text = tree.has(file) ? (await tree.readText(file, SECTION_BYTES_MAX)).replaceAll("\r\n", "\n").trim() : "";
    if (tree.has(file)) sources.push({ tree, path: file });
    if (text !== "") parts.push(title === "" ? text : `\\section*{${title}}\n${text}`);
  }
  return { sources, text: `${parts.join("\n\n")}\n` };
}

/** Olymp.sty's `\begin{problem}{…}…\InputFile … \OutputFile … \Note … \end{problem}`, as sections. */
async function fromTex(
  tree: PackageTree,
  problem: PolygonProblem,
  language: string,
  name: string,
): Promise<Text | undefined> {
  const texFile = problem.statements.find((file) => file.language === language && file.path.endsWith(".tex"));
  const file = [texFile?.path, `statements/${language}/problem.tex`].find(
    (path) => path !== undefined && tree.has(path),
  );
  if (file === undefined) return undefined;
  const text = (await tree.readText(file, SECTION_BYTES_MAX)).replaceAll("\r\n", "\n");
  const body = /\\begin\{problem\}(?:\s*\{[^{}]*\}){0,6}([\s\S]*?)\\end\{problem\}/.exec(text)?.[1] ?? text;
  const sections = body
    .replaceAll(/\\InputFile\b/g, "\\section*{Input}")
    .replaceAll(/\\OutputFile\b/g, "\\section*{Output}")
    .replaceAll(/\\Interaction\b/g, "\\section*{Interaction}")
    .replaceAll(/\\Scoring\b/g, "\\section*{Scoring}")
    .replaceAll(/\\Notes?\b/g, "\\section*{Notes}")
    .replaceAll(/\\Examples?\b[\s\S]*?\\end\{example(?:wide)?\}/g, "");
  return { sources: [{ tree, path: file }], text: `\\problemname{${name}}\n\n${sections.trim()}\n` };
}
