/** The stress test: a brute force and a generator, and the search for a failing input. It is loaded on demand. */
import type { Signal } from "@preact/signals";
import { useEffect, useMemo, useRef, useState } from "preact/hooks";
import type { StressView } from "../../src/api/views/index.ts";
import { isLanguage, type Language } from "../../protocol/model/language.ts";
import { CodeEditor } from "../editor/code-editor.ts";
import { TEMPLATES } from "../editor/templates.ts";
import type { Workbench } from "../editor/workbench.ts";
import { errorText } from "../error-text.ts";
import { Icon } from "../parts/icon.tsx";
import { stored } from "../state/settings.ts";
import { stressTexts } from "../texts/en/stress.ts";
import { t } from "../texts/index.ts";
import { TESTS_MAX } from "./custom-tests.tsx";
import { Explained } from "./explained.tsx";
import { Output, Run } from "./results.tsx";
import { type CustomTest, encoded, Runner, testRun } from "./runner.ts";
import type { ProblemPage } from "../../src/api/operations/index.ts";
import { argumentGenerator } from "./argument-generator.ts";

export interface StressProps {
  readonly page: ProblemPage;
  readonly bench: Workbench;
  readonly tests: Signal<readonly CustomTest[]>;
}

interface Helper {
  readonly language: Language;
  readonly text: string;
}

/** The search ends here if nothing differs, so that a forgotten tab does not keep a host busy. */
const CASES_MAX = 10_000;
/** Custom tests are kept in the browser's storage, which has a few megabytes for everything. */
const SAVED_CHARACTERS_MAX = 100_000;
const GENERATOR = `import random, sys
random.seed(int(sys.argv[1]))
n = random.randint(1, 8)
print(n)
print(*(random.randint(1, 10) for _ in range(n)))
`;

type Search = { readonly isRunning: boolean; readonly error?: string; readonly note?: string } & StressView;

export function Stress({ page, bench, tests }: StressProps) {
  const words = stressTexts();
  const brute = helperOf(bench, "brute", (page.function && page.starters?.python3) ?? "");
  const generator = helperOf(
    bench,
    "generator",
    page.function ? argumentGenerator(page.function.signature) : GENERATOR,
  );
  const [search, setSearch] = useState<Search | null>(null);
  const running = useRef<AbortController | undefined>(undefined);
  const runner = useMemo(() => new Runner(), [bench]);
  const stop = (): void => {
    running.current?.abort();
    runner.stop();
    setSearch((last) => last && { ...last, isRunning: false });
  };
  useEffect(() => stop, [bench]);

  const start = async (): Promise<void> => {
    stop();
    const { signal } = (running.current = new AbortController());
    const [language, files] = [bench.language.peek(), bench.files.peek()];
    const helpers = { brute: programOf(brute.peek()), generator: programOf(generator.peek()) };
    let found: StressView = { nextSeed: 1 };
    try {
      while (found.nextSeed <= CASES_MAX && found.failure === undefined && found.fault === undefined) {
        setSearch({ ...found, isRunning: true });
        const stress = { ...helpers, firstSeed: found.nextSeed, casesMax: CASES_MAX + 1 - found.nextSeed };
        const reply = await testRun(
          { problem: bench.problem, language, files: encoded(files), stress },
          () => {},
          signal,
        );
        if (signal.aborted) return;
        if (reply.stress === undefined) throw new Error(reply.compileLog);
        found = reply.stress;
      }
    } catch (error) {
      if (!signal.aborted) setSearch({ ...found, isRunning: false, error: errorText(error) });
      return;
    }
    const { failure } = found;
    setSearch({ ...found, isRunning: false, ...(failure && { note: save(tests, failure) }) });
    if (failure !== undefined)
      await runner.explain({ problem: bench.problem, language, files }, failure.run, failure.input);
  };

  return (
    <div class="stress">
      <div class="stress-bar">
        <button type="button" class="button compact" onClick={search?.isRunning ? stop : () => void start()}>
          <Icon name={search?.isRunning ? "stop" : "play"} />
          {search?.isRunning ? t().editor.stop : words.start}
        </button>
        <p class={search === null ? "muted" : "results-head"} role="status">
          {search?.isRunning === true && <span class="spinner" />} {search === null ? words.intro : headOf(search)}
        </p>
      </div>
      {search !== null && <Findings search={search} runner={runner} />}
      <div class="stress-programs">
        <HelperEditor label={words.brute} helper={brute} allowed={bench.allowed} onRun={() => void start()} />
        <HelperEditor label={words.generator} helper={generator} allowed={bench.allowed} onRun={() => void start()} />
      </div>
    </div>
  );
}

function helperOf({ contest, problem }: Workbench, role: string, text: string): Signal<Helper> {
  const isHelper = (value: unknown): boolean => {
    const { language, text: saved } = (value ?? {}) as Partial<Helper>;
    return typeof saved === "string" && isLanguage(language ?? "");
  };
  return stored<Helper>(`stress/${contest}/${problem}/${role}`, { language: "python3", text }, isHelper);
}

function programOf({ language, text }: Helper) {
  return { language, files: encoded([{ name: TEMPLATES[language].name, text }]) };
}

/** Returns what to tell the user. With a checker other answers may be right too, so none is expected. */
function save(
  tests: Signal<readonly CustomTest[]>,
  { input, run, hasChecker }: NonNullable<StressView["failure"]>,
): string {
  const words = stressTexts();
  const test = { input, expected: hasChecker ? "" : (run.expected ?? "") };
  if (test.input.length + test.expected.length > SAVED_CHARACTERS_MAX) return words.tooLarge;
  const all = tests.peek();
  const same = all.findIndex((each) => each.input === input && each.expected === test.expected);
  const index = same >= 0 ? same : all.findIndex((each) => each.input === "" && each.expected === "");
  if (index < 0 && all.length >= TESTS_MAX) return words.full;
  tests.value = index < 0 ? [...all, test] : all.with(index, test);
  return words.saved(index < 0 ? all.length + 1 : index + 1);
}

function headOf({ nextSeed, failure, fault, note, error }: Search): string {
  const words = stressTexts();
  if (error !== undefined) return error;
  if (failure !== undefined) return `${words.found(failure.seed)} ${note}`;
  if (fault === undefined) return words.passed(nextSeed - 1);
  if (fault.type === "compile") return words.doesNotCompile[fault.role];
  if (fault.type === "same-input") return words.sameInput;
  return fault.role === "brute" ? words.bruteFailed(fault.seed) : words.generatorFailed(fault.seed);
}

function Findings({ search: { failure, fault }, runner }: { readonly search: Search; readonly runner: Runner }) {
  const input = failure?.input ?? (fault?.type === "run" ? fault.input : undefined);
  return (
    <div class="results">
      {input !== undefined && <Output title={stressTexts().input} text={input} />}
      {failure !== undefined && <Run run={failure.run} runner={runner} title={t().run.output} />}
      {fault?.type === "compile" && <Output title={t().run.compiler} text={fault.log} />}
      {fault?.type === "run" && <Explained explanation={fault.explanation} />}
    </div>
  );
}

interface HelperProps {
  readonly label: string;
  readonly helper: Signal<Helper>;
  readonly allowed: readonly Language[];
  readonly onRun: () => void;
}

function HelperEditor({ label, helper, allowed, onRun }: HelperProps) {
  const parent = useRef<HTMLDivElement>(null);
  const editor = useRef<CodeEditor | undefined>(undefined);
  const run = useRef(onRun);
  run.current = onRun;
  const { language, text } = helper.value;
  useEffect(() => {
    const onType = (typed: string): void => void (helper.value = { ...helper.peek(), text: typed });
    const start = (): void => run.current();
    editor.current = new CodeEditor({ parent: parent.current!, label, onType, onRun: start, onSubmit: start });
    return () => editor.current?.close();
  }, [helper]);
  useEffect(
    () => editor.current?.show({ id: language, text: helper.peek().text, language, label }),
    [helper, language, text],
  );
  return (
    <section class="stress-program">
      <div class="output-head">
        <h3>{label}</h3>
        <select
          class="input compact"
          aria-label={stressTexts().language(label)}
          value={language}
          onChange={(event) => (helper.value = { text, language: event.currentTarget.value as Language })}
        >
          {[...new Set(["python3" as const, ...allowed])].map((each) => (
            <option key={each} value={each}>
              {t().editor.languages[each]}
            </option>
          ))}
        </select>
      </div>
      <div class="stress-code" ref={parent} />
    </section>
  );
}
