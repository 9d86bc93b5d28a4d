/** The statements and editorials of an archived contest. */
import { type ProblemText, problemTextOf } from "../../node/runtime/index.ts";
import type { ShownFile } from "../../packages/shown/index.ts";
import { renderPage } from "../handlers/problem-page.ts";
import type { ProblemPage } from "../views/index.ts";
import { editorialFiles } from "./solutions.ts";
import type { Training } from "./training.ts";

/** An editorial's images are served under the problem's short name with this suffix, which no short name has. */
const EDITORIAL = "~editorial";

export async function textOf(training: Training, name: string): Promise<ProblemText> {
  const { id, problem, directory } = training.problem(name);
  const entry = training.contest.manifest.problems.find((each) => each.id === id);
  return await problemTextOf({ id, label: entry?.label ?? id, name: entry?.name ?? id }, problem, directory);
}

export async function problemPageOf(training: Training, name: string): Promise<ProblemPage> {
  const { languages } = (await training.judge.sandbox()).profile;
  const allowed = training.problem(name).problem.languages ?? training.contest.manifest.languages;
  return await renderPage(
    await textOf(training, name),
    allowed.filter((language) => languages.includes(language)),
  );
}

/** Null if the archive has none. */
export async function editorialOf(training: Training, name: string): Promise<ProblemPage | null> {
  const text = await textOf(training, name);
  const files = await editorialFiles(training.contest, text.id);
  const page = await renderPage({ ...text, id: text.id + EDITORIAL, files }, []);
  return page.statements.length === 0 ? null : page;
}

export async function fileOf(training: Training, name: string, path: string): Promise<ShownFile | undefined> {
  const isEditorial = name.endsWith(EDITORIAL);
  if (isEditorial && training.isCompeting) return undefined;
  const files = isEditorial
    ? await editorialFiles(training.contest, name.slice(0, -EDITORIAL.length))
    : (await textOf(training, name)).files;
  return files.find((file) => file.path === path);
}
