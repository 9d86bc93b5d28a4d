/** `/network` shows the current clusters, and `/network/SUBMISSION` the proof of a verdict. */
import { useEffect } from "preact/hooks";
import type { Hash } from "../../src/model/index.ts";
import { lazy } from "../parts/lazy.tsx";
import { Connections } from "../network/connections.tsx";
import { Picture } from "../network/picture.tsx";
import { ProofOf } from "../network/proof.tsx";
import { groups, moves, watch } from "../network/state.ts";
import { Icon } from "../parts/icon.tsx";
import { duration } from "../parts/time.tsx";
import { ResultBadge } from "../submissions/badge.tsx";
import { onEvent } from "../events.ts";
import { useResource } from "../use-resource.ts";
import { route } from "../router.ts";
import { isJudge, isSecret, labelOf, life, status, submissions } from "../state/contest.ts";
import { guest } from "../state/guest.ts";
import { now } from "../state/time.ts";
import { networkTexts } from "../texts/en/network.ts";

const OWN_SHOWN = 8;
const BackupHost = lazy(async () => (await import("../organizer/setup/backup-host.tsx")).BackupHost);

export function NetworkView() {
  const submission = route.value[1];
  useEffect(() => watch(), []);
  return submission === undefined ? <Overview /> : <OneProof key={submission} submission={submission as Hash} />;
}

function Overview() {
  const words = networkTexts();
  const { shown, hidden } = groups.value;
  const { central, sessionEndsAt, clusters = 0 } = status.value ?? {};
  const own = submissions.value ?? [];
  return (
    <div class="sheet network">
      <div class="sheet-head">
        <h1>{words.title}</h1>
        {sessionEndsAt != null && (
          <span class="muted">{words.newGroupsIn(duration(Math.max(0, sessionEndsAt - now.value)))}</span>
        )}
      </div>
      <p class="lead">{isSecret.value ? words.secretLead : words.lead}</p>
      {isJudge.value && <BackupHost />}
      {shown.length === 0 ? (
        <p class="empty">{life.value === null ? words.noGroups : words.noClusters}</p>
      ) : (
        <div class="card padded">
          <Picture
            label={words.picture(clusters)}
            leader={central?.leader ?? null}
            groups={shown}
            moves={moves.value}
          />
          {hidden > 0 && <p class="muted small">{words.moreGroups(hidden)}</p>}
          <ul class="picture-legend">
            <li>
              <span class="dot self" /> {words.legendYou}
            </li>
            <li>
              <span class="dot head" /> {words.legendHead}
            </li>
            <li>
              <span class="dot parcel" /> {words.legendParcel}
            </li>
          </ul>
        </div>
      )}
      <div class="network-lists">
        <section>
          <h2>{words.happening}</h2>
          {moves.value.length === 0 && <p class="muted">{words.quiet}</p>}
          <ol class="happening">
            {moves.value.map(({ id, text, tone, submission }) => (
              <li key={id} class={`tone-${tone}`}>
                <a href={`/network/${submission}`}>{text()}</a>
              </li>
            ))}
          </ol>
        </section>
        <section>
          <h2>{words.yours}</h2>
          {own.length === 0 && <p class="muted">{words.noneYet}</p>}
          <ul class="own-proofs">
            {own.slice(0, OWN_SHOWN).map(({ submission, problem, verdict, scoreMicros }) => (
              <li key={submission}>
                <a href={`/network/${submission}`}>{words.proofLink(labelOf(problem))}</a>
                <ResultBadge judged={{ problem, verdict, scoreMicros }} />
              </li>
            ))}
          </ul>
        </section>
        {guest.value == null && <Connections />}
      </div>
    </div>
  );
}

function OneProof({ submission }: { readonly submission: Hash }) {
  const words = networkTexts();
  const reply = useResource("proof", { submission });
  useEffect(
    () =>
      onEvent((event) => {
        const changed = event.type === "notice" && "submission" in event.notice ? event.notice.submission : undefined;
        if (changed === submission) void reply.reload();
      }),
    [reply],
  );
  return (
    <div class="sheet network">
      <p>
        <a class="button compact" href="/network">
          <Icon name="back" />
          {words.title}
        </a>
      </p>
      {reply.value !== null ? (
        <ProofOf proof={reply.value.proof} />
      ) : (
        <p class="empty" aria-busy={reply.fault === null}>
          {reply.fault}
        </p>
      )}
    </div>
  );
}
