/** Shows samples as input and output, and interactive samples as a dialogue. */
import type { ProblemPage, Sample } from "../../src/api/operations/index.ts";
import { CopyButton } from "../parts/copy-button.tsx";
import { humanLanguage, t } from "../texts/index.ts";

/** `placed` holds the samples that the statement already embeds. */
export function Samples({ page, placed }: { readonly page: ProblemPage; readonly placed: ReadonlySet<number> }) {
  const words = t().problems;
  if (placed.size >= page.samples.length) return null;
  return (
    <section class="samples" lang={humanLanguage.value}>
      <h2>{words.samples}</h2>
      {page.samples.map((sample, index) =>
        placed.has(index) ? null : <SampleView key={sample.name} page={page} sample={sample} number={index + 1} />,
      )}
    </section>
  );
}

interface SampleProps<Shown = Sample> {
  readonly page: ProblemPage;
  readonly sample: Shown;
  readonly number: number;
}

export function SampleView({ page, sample, number }: SampleProps) {
  return (
    <div class="sample">
      {sample.type === "run" ? <Run page={page} sample={sample} number={number} /> : <Interaction sample={sample} />}
    </div>
  );
}

function Run({ page, sample, number }: SampleProps<Extract<Sample, { type: "run" }>>) {
  const words = t().problems;
  const parts = [
    { title: page.function ? words.arguments : words.input, text: sample.input },
    { title: page.function ? words.result : words.output, text: sample.answer },
  ];
  return (
    <>
      <div class="sample-run">
        {parts.map(({ title, text }) => (
          <figure key={title}>
            <figcaption>
              {title} {number}
              <CopyButton text={text} label={`${words.sample(String(number))}, ${title}`} />
            </figcaption>
            <pre tabIndex={0}>{text}</pre>
          </figure>
        ))}
      </div>
      {sample.cut && <p class="muted small">{words.cut}</p>}
    </>
  );
}

function Interaction({ sample }: { readonly sample: Extract<Sample, { type: "interaction" }> }) {
  const words = t().problems;
  return (
    <figure class="interaction">
      <figcaption>{words.sample(sample.name)}</figcaption>
      <Turns turns={sample.turns} />
    </figure>
  );
}

interface Turn {
  readonly from: "judge" | "submission";
  readonly text: string;
  /** The pass of a multi-pass problem, counted from 1. */
  readonly pass?: number;
  /** The instance of the program in a communication task, counted from 0. */
  readonly instance?: number;
}

/** Judge and program as a conversation. */
export function Turns({ turns }: { readonly turns: readonly Turn[] }) {
  const words = t().problems;
  return (
    <ol class="turns">
      {turns.map(({ from, text, pass = 1, instance }, index) => (
        <li key={index} class={from}>
          {pass > (turns[index - 1]?.pass ?? 1) && <strong>{words.pass(pass)}</strong>}
          {instance !== undefined && instance !== turns[index - 1]?.instance && (
            <strong>{words.instance(instance)}</strong>
          )}
          <span>{from === "judge" ? words.judgeSays : words.programSays}</span>
          <pre>{text.replace(/\n+$/, "")}</pre>
        </li>
      ))}
    </ol>
  );
}
