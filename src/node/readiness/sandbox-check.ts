/** The sandbox's self-test: whether it matches the contest's judge profile, and whether it works. */
import { monotonicTime, timeoutSignal } from "../../../system/clock/index.ts";
import { LANGUAGES, type Language } from "../../../protocol/model/index.ts";
import { upgradedFrom } from "../../../protocol/model/judge-profile.ts";
import type { Sandbox } from "../../../sandbox/index.ts";
import type { Check } from "./checks.ts";
import { isolationCheck } from "./isolation.ts";

/** Programs that print the square of a number. Languages that start quickly come first. */
const PROGRAMS: Partial<Record<Language, readonly [string, string]>> = {
  javascript: ["square.js", "const n = Number(require('fs').readFileSync(0, 'utf8'));\nconsole.log(n * n);\n"],
  python3: ["square.py", "print(int(input()) ** 2)\n"],
  cpp: ["square.cpp", "#include <iostream>\nint main() { long n; std::cin >> n; std::cout << n * n << '\\n'; }\n"],
  c: ["square.c", '#include <stdio.h>\nint main(void) { long n; scanf("%ld", &n); printf("%ld\\n", n * n); }\n'],
};
const INPUT = "46337\n";
const EXPECTED = "2147117569\n";
const TEST_MS_MAX = 60_000;

export interface SandboxExpectation {
  /** The contest's profile, or null if it is not known. */
  readonly profile: string | null;
  readonly languages: readonly Language[];
  /** Zero if this node does not evaluate. */
  readonly slots: number;
}

/** Runs a program twice: the answer must be right, and the cost the same both times. */
export async function sandboxCheck(
  open: () => Promise<Sandbox>,
  { profile, languages, slots }: SandboxExpectation,
): Promise<Check> {
  if (slots === 0) return result("ok", "this node does not judge (--slots 0)");
  const signal = timeoutSignal(TEST_MS_MAX);
  try {
    const sandbox = await open();
    const name = `${sandbox.profile.sandbox} ${sandbox.profile.hash.slice(0, 8)}`;
    const release = profile === null ? undefined : upgradedFrom(profile, sandbox.profile);
    if (release !== undefined) {
      return result(
        "warn",
        `release ${release} started this contest, and this node has a newer sandbox (${name})`,
        "upgrade the other machines too, in the order that `dikast help upgrading` gives; `dikast status` shows what this node judges until then",
      );
    }
    if (profile !== null && sandbox.profile.hash !== profile) {
      return result(
        "warn",
        `the sandbox (${name}) does not match the contest's judge profile (${profile.slice(0, 8)}): this node takes part without evaluating`,
        "use the same version of dikast as the organizer",
      );
    }
    const offered = LANGUAGES.filter((each) => languages.includes(each) && sandbox.profile.languages.includes(each));
    // If the contest has only languages from packs, a built-in one tests the sandbox.
    const tried = offered.length > 0 && offered.every((each) => !PROGRAMS[each]) ? sandbox.profile.languages : offered;
    const language = tried.toSorted((a, b) => speedOf(a) - speedOf(b)).find((each) => PROGRAMS[each] !== undefined);
    const program = language === undefined ? undefined : PROGRAMS[language];
    if (language === undefined || program === undefined)
      return result("warn", `the sandbox (${name}) has none of the contest's languages`);
    const [file, source] = program;
    const task = {
      language,
      sources: [{ name: file, bytes: new TextEncoder().encode(source) }],
      stdin: new TextEncoder().encode(INPUT),
      timeLimitMs: 5_000,
      memoryLimitMiB: 256,
      outputLimitMiB: 1,
    };
    const began = monotonicTime();
    const first = await sandbox.run(task, { signal });
    const second = await sandbox.run(task, { signal });
    const tookMs = Math.round(monotonicTime() - began);
    const undecided = [first, second].find(({ verdict }) => verdict === "JE");
    if (undecided !== undefined) throw new Error(undecided.compileLog);
    const { sandbox: kind } = sandbox.profile;
    if (kind !== "fake" && new TextDecoder().decode(first.stdout) !== EXPECTED)
      return result(
        "fail",
        `the sandbox (${name}) gives a wrong result in ${language}`,
        "reinstall dikast, and report a bug if that does not help",
      );
    // Containers measure instead of counting.
    if (kind !== "docker" && first.cost !== second.cost)
      return result(
        "fail",
        `the sandbox (${name}) is not deterministic`,
        "reinstall dikast, and report a bug if that does not help",
      );
    const works = `the sandbox works (${name}, ${language} twice in ${tookMs} ms)`;
    if (kind !== "wasm") return result("ok", works);
    const { state, text, fix } = await isolationCheck();
    return result(state, `${works}; ${text}`, fix);
  } catch (error) {
    if (signal.aborted || isTooBusy(error as Error))
      return result(
        "wait",
        "this machine is too busy to test its sandbox; the node takes part, and judges once it can",
        "close other programs, or wait",
      );
    return result(
      "fail",
      `the sandbox does not work: ${(error as Error).message}`,
      "close other programs to free memory; if that does not help, reinstall dikast or report a bug with this message",
    );
  }
}

function speedOf(language: Language): number {
  const at = Object.keys(PROGRAMS).indexOf(language);
  return at < 0 ? Number.MAX_SAFE_INTEGER : at;
}

function result(state: Check["state"], text: string, fix = ""): Check {
  return { id: "sandbox", state, text, fix };
}

/** The sandboxes pass on the reason for which a run was given up only as text. */
function isTooBusy({ message }: Error): boolean {
  return message.includes("too busy");
}
