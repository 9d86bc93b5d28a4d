/** Asks the judges' compiler about a program whose text leaves open which files it needs. */
import type { GivenFile, Language } from "../../protocol/model/index.ts";
import { withInstalledPacks } from "../../sandbox/packs/using/index.ts";
import { connectBackgroundEvaluator } from "../evaluator/connect.ts";

/** A sandbox only compiles what it then runs, so the run is cut short. */
const BRIEF_RUN = { stdin: new Uint8Array(), timeLimitMs: 1, memoryLimitMiB: 256, outputLimitMiB: 1 };

/** False also if this machine cannot compile the language. */
export async function compiles(language: Language, files: readonly GivenFile[]): Promise<boolean> {
  const evaluator = await connectBackgroundEvaluator(language);
  if (evaluator === undefined) return false;
  const sandbox = withInstalledPacks(evaluator);
  try {
    if (!sandbox.profile.languages.includes(language)) return false;
    const sources = files.map(({ filename, source }) => ({ name: filename, bytes: source }));
    const { verdict } = await sandbox.run({ language, sources, ...BRIEF_RUN });
    return verdict !== "CE" && verdict !== "JE";
  } finally {
    await sandbox.close();
  }
}
