/** The commands of a removed machine, which take effect only if the organizer confirms them. */
import { call } from "../../node.ts";
import { ContestTime } from "../../parts/time.tsx";
import { resource } from "../../resource.ts";
import { mergeTexts } from "../../texts/en/organizer/merges.ts";
import { ActionButton } from "../action-button.tsx";
import { aboutOf, wordsOf } from "./audit-log.tsx";

const reply = resource("held-commands", {});

export function HeldCommands() {
  return reply.value?.commands.map((each) => (
    <li key={each.id} class="message tone-slow">
      <span>
        <ContestTime at={each.at} /> <strong>{wordsOf(each)}</strong> {aboutOf(each)}
      </span>
      {(["confirm", "discard"] as const).map((decision) => (
        <ActionButton
          key={decision}
          class="compact"
          onAction={async () => await call("decide-held", { command: each.id, decision })}
        >
          {mergeTexts().decisions[decision]}
        </ActionButton>
      ))}
    </li>
  ));
}
