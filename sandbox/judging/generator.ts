/**
 * A stress test's inputs. Resetting Python takes many times as long as a small generator, so one run serves many seeds.
 * A generator can tell if it keeps state in a module, so the last of them also gets a run of its own, which must agree.
 */
import { equalBytes } from "../../protocol/model/bytes.ts";
import type { Program, RunLimits, RunOutcome, Runner } from "../engine.ts";

const SEEDS_PER_RUN = 64;
/** A generator shares a run if its last input took at most this part of the limits of time and output. */
const SMALL_SHARE = 1 / 1_000;
const SEPARATOR = "\0next seed\0";

const DRIVER = String.raw`
import sys
main, first, end = sys.argv[1:]
with open(main, "rb") as file:
    code = compile(file.read(), main, "exec")
for seed in range(int(first), int(end)):
    sys.argv = [main, str(seed)]
    try:
        exec(code, {"__name__": "__main__", "__file__": main})
    except SystemExit as error:
        if error.code:
            raise
    print(${JSON.stringify(SEPARATOR)}, end="", flush=True)
`;

export interface GeneratorOptions {
  readonly program: Program;
  readonly runner: Runner;
  readonly limits: RunLimits;
  /** Runs the generator for one seed. @throws if it fails. */
  readonly runAlone: (seed: number) => Promise<RunOutcome>;
}

/** Returns the function that gives a seed's input. It is fastest for consecutive seeds. */
export function inputsOf({
  program,
  runner,
  limits,
  runAlone,
}: GeneratorOptions): (seed: number) => Promise<Uint8Array> {
  let ahead = new Map<number, Uint8Array>();
  let mayShare = true;

  const runTogether = async ({ sources }: Program & { readonly type: "python" }, first: number) => {
    const last = first + SEEDS_PER_RUN - 1;
    const driver = { name: "dikast-seeds.py", bytes: Buffer.from(DRIVER) };
    const given = { args: [sources[0]!.name, String(first), String(last + 1)], stdin: new Uint8Array(0) };
    const within = { ...limits, costMax: Math.ceil(limits.costMax * SMALL_SHARE * SEEDS_PER_RUN) };
    const { stdout } = await runner.run({ type: "python", sources: [driver, ...sources] }, given, within);
    const parts = Buffer.from(stdout).toString("latin1").split(SEPARATOR);
    const inputs = parts.slice(0, -1).map((part) => new Uint8Array(Buffer.from(part, "latin1")));
    if (inputs.length === SEEDS_PER_RUN) {
      const alone = await runner.run(program, { ...given, args: [String(last)] }, within);
      if (equalBytes(alone.stdout, inputs.at(-1)!)) return new Map(inputs.map((input, i) => [first + i, input]));
    }
    mayShare = false;
    return new Map<number, Uint8Array>();
  };

  return async (seed) => {
    const known = ahead.get(seed);
    if (known !== undefined) return known;
    const { stdout, cost } = await runAlone(seed);
    const isSmall = cost <= limits.costMax * SMALL_SHARE && stdout.length <= limits.stdoutBytesMax * SMALL_SHARE;
    if (program.type === "python" && mayShare && isSmall) ahead = await runTogether(program, seed + 1);
    return stdout;
  };
}
