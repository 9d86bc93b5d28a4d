/** A contestant's published submission, whose verdict the visitor can check. */
import { useEffect, useRef, useState } from "preact/hooks";
import { sourceReply } from "../../src/api/archive/training/index.ts";
import {
  checkSignatures,
  type Rerun,
  rerun,
  reproduces,
  type Signatures,
  statementOf,
} from "../../src/archive/rerun/index.ts";
import { fromBase64 } from "../../protocol/model/base64.ts";
import type { Hash } from "../../protocol/model/index.ts";
import type { SiteContest, SiteSubmission, SiteTests } from "../../src/site/index.ts";
import { errorText } from "../error-text.ts";
import { Icon } from "../parts/icon.tsx";
import { bytes, milliseconds } from "../parts/quantity.ts";
import type { Tone } from "../parts/verdict.tsx";
import { labelOf, virtualMs } from "../state/contest.ts";
import { ResultBadge } from "../submissions/badge.tsx";
import { FileView } from "../submissions/source.tsx";
import { practiceTexts } from "../texts/en/practice.ts";
import { siteTexts } from "../texts/en/site.ts";
import { t } from "../texts/index.ts";
import { siteContest } from "./contest.ts";
import { loadJson } from "./data.ts";
import { evidenceOf, sourcesOf } from "./evidence.ts";
import { Placeholder } from "../parts/lazy.tsx";

interface Loaded {
  readonly id: Hash;
  readonly site: SiteContest;
  readonly submission: SiteSubmission;
}

export function PublishedSubmission({ id }: { readonly id: string }) {
  const [loaded, setLoaded] = useState<Loaded | string | null>(null);
  useEffect(() => {
    void siteContest()
      .then(async ({ site }) => ({
        id: id as Hash,
        site,
        submission: await loadJson<SiteSubmission>(site.submissions[id] ?? ""),
      }))
      .then(setLoaded, (error: unknown) => setLoaded(errorText(error)));
  }, [id]);
  if (loaded === null) return <Placeholder />;
  if (typeof loaded === "string") return <p class="message tone-bad">{loaded}</p>;
  const { submission, site } = loaded;
  const { problem, language, override } = submission;
  const statement = statementOf(evidenceOf(loaded.site, loaded.id, loaded.submission));
  const { columns } = t().submissions;
  const facts = [
    [columns.problem, labelOf(problem)],
    [columns.language, t().editor.languages[language]],
    [columns.cost, statement && milliseconds(virtualMs(statement.costMax))],
    [columns.memory, statement && bytes(statement.memoryBytesMax)],
  ];
  return (
    <section class="source site-submission">
      <a class="button plain compact back" href={`/practice/${encodeURIComponent(labelOf(problem))}`}>
        <Icon name="back" />
        {practiceTexts().solutions}
      </a>
      <h1>{site.record.teams.find((team) => team.id === submission.submitter)?.displayName}</h1>
      <div class="card padded facts">
        <span class="large">
          <ResultBadge judged={{ problem, language, ...statement }} />
        </span>
        <dl>
          {facts.map(([term, text]) => (
            <div key={term}>
              <dt>{term}</dt>
              <dd>{text}</dd>
            </div>
          ))}
        </dl>
      </div>
      {override !== undefined && <p class="message tone-slow">{siteTexts().overridden(t().verdicts[override])}</p>}
      <Check loaded={loaded} />
      <h2>{t().submissions.source}</h2>
      {sourceReply(sourcesOf(submission.files)).files.map((file) => (
        <FileView key={file.filename} file={file} language={language} before={undefined} />
      ))}
    </section>
  );
}

async function runAgain(
  loaded: Loaded,
  signal: AbortSignal,
  onProgress: (progress: { done: number; total: number }) => void,
): Promise<Rerun> {
  const { site, submission } = loaded;
  const evidence = evidenceOf(loaded.site, loaded.id, loaded.submission);
  const statement = statementOf(evidence);
  if (statement === undefined) throw new Error(siteTexts().damaged);
  const { problem } = await loadJson<SiteTests>(submission.tests);
  const sources = evidence.files.map(({ filename, source }) => ({ name: filename, bytes: source }));
  const task = {
    language: submission.language,
    sources,
    problem,
    packageDirectory: submission.tests,
    tests: "all",
  } as const;
  const contest = { manifest: site.record.manifest, judge: site.judge };
  const { sandbox } = await siteContest();
  return await rerun(
    sandbox,
    {
      ...submission,
      task,
      statement,
      digestKey: submission.digestKey === undefined ? undefined : fromBase64(submission.digestKey),
    },
    (language) => (reproduces(site.profile, contest, language) ? "bits" : "verdicts"),
    { signal, onProgress },
  );
}

function Check({ loaded }: { readonly loaded: Loaded }) {
  const words = siteTexts();
  const [signatures, setSignatures] = useState<Signatures | null>(null);
  const [run, setRun] = useState<Rerun | string | null>(null);
  const [progress, setProgress] = useState<{ done: number; total: number } | null>(null);
  const running = useRef<AbortController>(undefined);
  useEffect(() => () => running.current?.abort(), []);
  const check = (): void => {
    running.current = new AbortController();
    setSignatures(checkSignatures(evidenceOf(loaded.site, loaded.id, loaded.submission)));
    setRun(null);
    setProgress(null);
    runAgain(loaded, running.current.signal, setProgress).then(setRun, (error: unknown) => setRun(errorText(error)));
  };
  const isRunning = signatures !== null && run === null;
  return (
    <section class="card padded practice-card">
      <p>{words.checkMore}</p>
      <button
        type="button"
        class={isRunning ? "button" : "button primary"}
        disabled={isRunning}
        aria-busy={isRunning}
        onClick={check}
      >
        {isRunning ? <span class="spinner" /> : <Icon name="play" />}
        {words.check}
      </button>
      <div class="site-findings" role="status">
        {signatures !== null && <SignatureFindings signatures={signatures} />}
        {isRunning && progress === null && <p class="muted">{t().run.compiling}…</p>}
        {isRunning && progress !== null && (
          <progress class="progress" value={progress.done} max={progress.total} aria-label={t().submissions.tests} />
        )}
        {typeof run === "string" ? (
          <Finding tone="slow" text={run} />
        ) : (
          run !== null && <RunFinding run={run} problem={loaded.submission.problem} />
        )}
      </div>
    </section>
  );
}

function SignatureFindings({ signatures: { source, result, judges } }: { readonly signatures: Signatures }) {
  const words = siteTexts();
  const tones = { valid: "good", invalid: "bad", absent: "quiet" } as const;
  return (
    <>
      <Finding tone={tones[source]} text={words.source[source]} />
      <Finding tone={tones[result]} text={result === "valid" ? words.result.valid(judges) : words.result[result]} />
    </>
  );
}

function RunFinding({ run, problem }: { readonly run: Rerun; readonly problem: string }) {
  const words = siteTexts();
  const { outcome, comparison, certified, found, result } = run;
  if (outcome === "not-judged") return <Finding tone="slow" text={`${words.notJudged} ${result.compileLog}`} />;
  const isExact = comparison === "bits";
  const text = {
    equal: isExact ? words.equal : words.equalVerdict,
    "near-limit": words.nearLimit,
    "not-comparable": words.notComparable,
    different: words.different,
  }[outcome];
  return (
    <>
      <Finding
        tone={({ equal: "good", "near-limit": "slow", "not-comparable": "slow", different: "bad" } as const)[outcome]}
        text={text}
      />
      {!isExact && <p class="muted">{words.otherVersion}</p>}
      {outcome !== "equal" && (
        <p>
          {words.found}: <ResultBadge judged={{ problem, verdict: result.verdict, scoreMicros: result.scoreMicros }} />
        </p>
      )}
      {isExact && (
        <dl class="site-digests small">
          <dt>{words.certified}</dt>
          <dd>
            <code>{certified}</code>
          </dd>
          <dt>{words.found}</dt>
          <dd>
            <code>{found}</code>
          </dd>
        </dl>
      )}
    </>
  );
}

function Finding({ tone, text }: { readonly tone: Tone; readonly text: string }) {
  return (
    <p class={`message tone-${tone}`}>
      {tone !== "quiet" && <Icon name={tone === "good" ? "check" : "warning"} />}
      {text}
    </p>
  );
}
