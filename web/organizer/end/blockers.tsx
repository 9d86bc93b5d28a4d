/** Names everything that blocks finalizing, each with the button that settles it. */
import { computed } from "@preact/signals";
import type { Blocker } from "../../../protocol/ledger/administration/blockers.ts";
import { call } from "../../node.ts";
import { usePolled } from "../../parts/polled.ts";
import { resource } from "../../resource.ts";
import { endTexts } from "../../texts/en/organizer/end.ts";
import { gradeTexts } from "../../texts/en/organizer/grades.ts";
import { ActionButton } from "../action-button.tsx";
import { juryPath } from "../jury/paths.ts";

const reply = resource("blockers", {});

/** Null until loaded. */
export const blockers = computed(() => reply.value?.blockers ?? null);

/** Where each kind can be looked at. The other kinds are lists of submissions. */
const VIEWS: Partial<Record<Blocker["type"], string>> = {
  running: "/dashboard",
  "extra-time": "/dashboard",
  delivering: "/network",
  "judge-errors": "/dashboard/judging",
  questions: "/dashboard/questions",
  rejudgings: "/rejudging",
  "new-verdicts": "/rejudging",
  "final-tests-due": "/dashboard/judging",
  "final-tests-running": "/rejudging",
};

export function BlockerList() {
  usePolled(reply);
  return (
    <ul class="caveats blockers">
      {blockers.value?.map((blocker) => (
        <BlockerRow key={blocker.type} {...blocker} />
      ))}
    </ul>
  );
}

function BlockerRow({ type, ids, canSettle, heardAt }: Blocker) {
  const words = endTexts().blockers;
  const time = heardAt && new Date(heardAt).toLocaleTimeString([], { timeStyle: "short" });
  return (
    <li class="message tone-slow">
      <span>
        {words[type].text(ids.length)} {time && words.heardAt(time)}{" "}
        {!canSettle && type !== "delivering" && words.tooOld}
      </span>
      <a class="button compact" href={VIEWS[type] ?? juryPath(ids[0])}>
        {gradeTexts().review}
      </a>
      {canSettle && type !== "delivering" && (
        <ActionButton
          class="compact"
          confirm={{ title: words[type].button, text: words[type].more, yes: words[type].button }}
          onAction={async (decision) => await call("settle", { blocker: type, ...decision })}
        >
          {words[type].button}
        </ActionButton>
      )}
    </li>
  );
}
