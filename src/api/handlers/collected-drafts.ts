/** With `collect_drafts`, the teacher can read each pupil's last draft once that pupil's time is over. */
import * as v from "valibot";
import { endOf, isOverFor, ownTimeline, pointsOf } from "../../../protocol/contest/index.ts";
import { currentRevision, testsAt } from "../../../protocol/ledger/secrecy/tests.ts";
import { collectedName, parseDraft } from "../../../protocol/model/guest-draft.ts";
import { LANGUAGES, type Language, type NodeId, type Verdict } from "../../../protocol/model/index.ts";
import { FILENAME, SOURCE_BYTES_MAX } from "../../../protocol/model/messages/evaluation.ts";
import { decryptDeterministic } from "../../../protocol/model/secrecy.ts";
import { MICROS } from "../../classroom/rules/grades/index.ts";
import { ApiError } from "../client/errors.ts";
import { storedDraftsOf } from "./guest-drafts.ts";
import { startedContest } from "./machine.ts";
import type { ServiceOptions } from "./node-info.ts";
import { unlessMalformed } from "../../../protocol/model/decoding.ts";

export interface CollectedDraft {
  readonly problem: string;
  readonly language: Language;
  readonly files: readonly { readonly name: string; readonly text: string }[];
  /** When it was typed, according to the pupil's browser. */
  readonly at: number;
  /** Present if it arrived after the pupil's time. The browser's word is then the only evidence for `at`. */
  readonly lateAt?: number;
}

/** A page sends a draft a moment after the last keystroke. */
const DELIVERY_MS = 10_000;
/** Far more files than the editor allows. */
const FILES_MAX = 100;

const content = v.object({
  language: v.picklist(LANGUAGES),
  isSubmitted: v.boolean(),
  files: v.pipe(
    v.array(v.object({ name: v.pipe(v.string(), v.regex(FILENAME)), text: v.string() })),
    v.minLength(1),
    v.maxLength(FILES_MAX),
  ),
});

/** The team's last draft of each problem, unless it was submitted as it is. Empty while the team has time left. */
export function collectedDraftsOf(
  { node, dataDirectory }: Pick<ServiceOptions, "node" | "dataDirectory">,
  team: NodeId,
): readonly CollectedDraft[] {
  const { live, now, config } = node.stateNow();
  if (live?.basis.manifest.registration.collectDrafts !== true) return [];
  const { timeline } = live.ledger.administration;
  if (!isOverFor(timeline, team, now)) return [];
  const endsAt = endOf(ownTimeline(timeline, team)) ?? now;
  const stored = storedDraftsOf(dataDirectory, team);
  return live.basis.manifest.problems.flatMap(({ id: problem }) => {
    // Two devices may have written versions that are in conflict.
    const [latest] = stored
      .filter(({ name }) => name === collectedName(node.contest, problem))
      .flatMap(({ signed, receivedAt = now }) => {
        const body = parseDraft(signed)?.body;
        return body === undefined ? [] : [{ ...body, receivedAt }];
      })
      .toSorted((a, b) => b.at - a.at);
    const key = latest?.sharedKey && config.letterBox?.open(latest.sharedKey);
    const draft = latest && key && parseContent(key, latest.box);
    if (latest === undefined || draft === undefined || draft.isSubmitted) return [];
    const { at, receivedAt } = latest;
    const isLate = receivedAt > endsAt + DELIVERY_MS;
    return [{ problem, language: draft.language, files: draft.files, at, ...(isLate && { lateAt: receivedAt }) }];
  });
}

/** The pupil's browser chose the key and the content, so neither need be valid. */
function parseContent(key: Uint8Array, box: Uint8Array): v.InferOutput<typeof content> | undefined {
  return unlessMalformed(() => v.parse(content, JSON.parse(new TextDecoder().decode(decryptDeterministic(key, box)))));
}

export interface DraftResult {
  readonly verdict: Verdict;
  /** What it would add to the grade. Null if the points depend on the other contestants, or judging failed. */
  readonly micros: number | null;
}

/** Judges a draft on all tests, including those that run only after the end. @throws ApiError, SandboxError */
export async function judgeDraft(
  options: Pick<ServiceOptions, "node" | "dataDirectory">,
  team: NodeId,
  problem: string,
  signal: AbortSignal,
): Promise<DraftResult> {
  const { node } = options;
  const { ledger } = startedContest(node.state);
  const draft = collectedDraftsOf(options, team).find((each) => each.problem === problem);
  const scored = ledger.standings.rules.problems.find(({ id }) => id === problem);
  if (draft === undefined || scored === undefined)
    throw new ApiError("DIKAST_NOT_FOUND", "no draft was collected for this problem");
  const sources = draft.files.map(({ name, text }) => ({ name, bytes: new TextEncoder().encode(text) }));
  if (sources.reduce((sum, { bytes }) => sum + bytes.length, 0) > SOURCE_BYTES_MAX)
    throw new ApiError("DIKAST_SOURCE_TOO_LARGE", "this draft is larger than a submission may be");
  const { finalTests, secretTests } = testsAt(ledger, problem);
  const tests = { problem, revision: currentRevision(ledger, problem), bundle: (finalTests ?? secretTests)?.bundle };
  const { verdict, scoreMicros } = await node.withTests(tests, signal, async (sandbox, inUse) => {
    const task = { language: draft.language, sources, problem: inUse.problem, packageDirectory: inUse.directory };
    return await sandbox.judge({ ...task, tests: "all" }, { signal, isTestRun: true });
  });
  if (verdict === "JE" || scored.optimization !== undefined) return { verdict, micros: null };
  if (ledger.standings.rules.type === "icpc") return { verdict, micros: verdict === "AC" ? MICROS : 0 };
  return { verdict, micros: pointsOf(scored, { verdict, scoreMicros }) };
}
