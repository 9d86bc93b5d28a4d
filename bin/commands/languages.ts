/** `dikast languages`: lists the languages, and installs or removes language packs. */
import { existsSync } from "node:fs";
import process from "node:process";
import type { Command } from "commander";
import {
  type BuildProgress,
  buildPack,
  installedPacks,
  installPack,
  type PackFile,
  packsDirectory,
  recipeOf,
  removePack,
  shippedPack,
} from "../../sandbox/packs/index.ts";
import { formatBytes } from "../../protocol/model/format.ts";
import { languageNamed } from "../../protocol/model/language.ts";
import {
  isPackLanguage,
  LANGUAGE_NAMES,
  LANGUAGES,
  PACK_LANGUAGES,
  type PackLanguageId,
} from "../../protocol/model/language-table.ts";
import { languageState } from "../support/languages.ts";
import {
  columns,
  CommandError,
  EXIT_USAGE,
  fitted,
  print,
  printable,
  printJson,
  Progress,
  styled,
  table,
} from "../support/output.ts";
import { withInterrupt } from "./judging/sandbox-choice.ts";

interface Options {
  readonly json?: true;
}

const BAR_COLUMNS = 24;

export function registerLanguages(program: Command): void {
  const languages = program
    .command("languages")
    .description("list the languages, and add those that come as a pack")
    .addHelpText(
      "after",
      `
A language pack holds a compiler and its library. Only the organizer adds it: a contest takes the packs of its languages
along, and contestants get them from the other nodes. Add one yourself to use \`dikast run\` or \`dikast test\` without a contest.

Examples:
  dikast languages
  dikast languages add go
  dikast languages add java.dikast-pack
`,
    );
  languages
    .command("list", { isDefault: true })
    .description("list the languages, and which of them this machine can judge")
    .option("--json", "print JSON Lines")
    .action(list);
  languages
    .command("add")
    .description("download and build the pack of a language, or install a pack from a file")
    .argument("<name-or-file...>", `${PACK_LANGUAGES.join(", ")}, or a .dikast-pack file`)
    .option("--json", "print JSON Lines")
    .action(async (wanted: readonly string[], options: Options) => {
      const sources = wanted.map(sourceOf);
      await withInterrupt(async (signal) => {
        for (const source of sources) await add(source, options, signal);
      });
    });
  languages
    .command("remove")
    .description("remove the pack of a language; contests that have it keep their copy")
    .argument("<name>", "the language")
    .option("--json", "print JSON Lines")
    .action(async (name: string, { json }: Options) => {
      const language = packLanguageNamed(name);
      const removed = await removePack(language);
      if (json === true) printJson({ type: "language-removed", language, removed });
      else if (shippedPack(language) !== undefined)
        print(
          `${LANGUAGE_NAMES[language]} came with this installation, and that pack stays${removed ? "; the one that you added was removed" : ""}`,
        );
      else print(`${LANGUAGE_NAMES[language]} ${removed ? "was removed" : "is not installed"}`);
    });
}

function list({ json }: Options): void {
  const packs = installedPacks();
  const rows = LANGUAGES.map((language) => {
    const pack = packs.find((each) => each.language === language);
    return { language, state: languageState(language, packs), pack: pack === undefined ? null : describe(pack) };
  });
  if (json === true) return printJson({ type: "languages", languages: rows, directory: packsDirectory() });
  const lines = rows.map(({ language, state, pack }) => {
    const status = {
      "built-in": "built in",
      installed: `installed: ${pack?.version}, ${formatBytes(pack?.sizeBytes ?? 0)}, pack ${pack?.hash.slice(0, 8)}`,
      addable: `not installed; run \`dikast languages add ${language}\``,
      docker: "needs --sandbox docker on every judge",
    }[state];
    return [LANGUAGE_NAMES[language], status];
  });
  print(table([["language", "status"].map((text) => styled("bold", text)), ...lines]));
}

function describe({ version, hash, sizeBytes, path, sources }: PackFile) {
  return { version, hash, sizeBytes, path, sources };
}

type Source = { readonly language: PackLanguageId } | { readonly file: string };

/** A language's name wins over a file of the same name, such as the folder `java`. */
function sourceOf(text: string): Source {
  const looksLikeFile = /[./\\]/.test(text);
  if (!looksLikeFile && (languageNamed(text) !== undefined || !existsSync(text)))
    return { language: packLanguageNamed(text) };
  return { file: text };
}

function packLanguageNamed(text: string): PackLanguageId {
  const language = languageNamed(text);
  if (language !== undefined && isPackLanguage(language)) return language;
  let reason = `there is no language "${printable(text)}"`;
  if (language !== undefined) {
    const why = languageState(language, []) === "built-in" ? "is built in" : "has no pack, and needs --sandbox docker";
    reason = `${LANGUAGE_NAMES[language]} ${why}`;
  }
  throw new CommandError(
    "DIKAST_NO_LANGUAGE",
    `${reason}; there are packs for ${PACK_LANGUAGES.join(", ")}`,
    EXIT_USAGE,
  );
}

async function add(source: Source, { json }: Options, signal: AbortSignal): Promise<void> {
  const shipped = "file" in source ? undefined : shippedPack(source.language);
  // A download needs no network: its own pack replaces any that the user added.
  if (shipped !== undefined) await removePack(shipped.language);
  const pack =
    shipped ??
    (await installPack("file" in source ? source.file : await build(source.language, json === true, signal)));
  if (json === true) return printJson({ type: "language-added", language: pack.language, pack: describe(pack) });
  print(
    `${LANGUAGE_NAMES[pack.language]} is installed (${pack.version}, ${formatBytes(pack.sizeBytes)}): ${pack.path}`,
  );
}

async function build(language: PackLanguageId, json: boolean, signal: AbortSignal): Promise<string> {
  const recipe = await recipeOf(language);
  const bar = new Progress();
  let shown = "";
  const onProgress = ({ text, share }: BuildProgress): void => {
    if (text === shown) return;
    const step = text.replace(/ \(\d+%\)$/, "");
    if (json) printJson({ type: "language-progress", language, text, share });
    else if (process.stderr.isTTY) {
      const filled = Math.round(share * BAR_COLUMNS);
      bar.show(fitted(`[${"#".repeat(filled).padEnd(BAR_COLUMNS, "-")}] ${text}`, columns() - 1));
    } else if (!shown.startsWith(step)) process.stderr.write(`${step}\n`);
    shown = text;
  };
  const minutes = Math.ceil(recipe.seconds / 60);
  if (!json)
    process.stderr.write(`Building the pack of ${recipe.version}. The first time, this takes about ${minutes} min.\n`);
  try {
    return (await buildPack(recipe, { signal, onProgress })).path;
  } finally {
    bar.clear();
  }
}
