/** Messages that were not delivered. They change no result, so only lists that ask for them have them. */
import { say } from "../index.ts";
import { type Item, NAMES_MAX, type Plan } from "./item.ts";
import type { MailFailure, Snapshot } from "./situation.ts";

/** More failures than this have one cause, and become one item. */
const SEPARATE_MAX = NAMES_MAX / 2;

export function mailItems({ mail }: Snapshot): readonly Item[] {
  if (mail === undefined) return [];
  const { fault, failures } = mail;
  const groups = failures.length > SEPARATE_MAX ? [failures] : failures.map((failure) => [failure]);
  const refusals = groups.map((group): Item => {
    const names = new Map(group.map(({ team, name }) => [team, name]));
    const shown = [...names.values()].slice(0, NAMES_MAX);
    const canRetry = group.some(({ isOfMailing }) => isOfMailing);
    return {
      kind: "mail",
      subject: group.map(({ key, reason }) => key + reason).join(),
      text: say("mailRefused", say("names", shown.join(", "), names.size - shown.length), group[0]?.reason ?? ""),
      advice: say("correctAddress"),
      teams: [...names.keys()],
      ...(canRetry && { accept: planFor(group, "retry") }),
      decline: planFor(group, "dismiss"),
    };
  });
  if (fault === undefined) return refusals;
  return [
    { kind: "mail", subject: "server", text: say("mailWaits", fault), advice: say("checkMailServer"), isWaiting: true },
    ...refusals,
  ];
}

function planFor(failures: readonly MailFailure[], action: "retry" | "dismiss"): Plan {
  const steps = [{ type: "mail", action, failures: failures.map(({ key }) => key) }] as const;
  return action === "retry"
    ? { label: say("sendAgain"), text: say("isSentAgain"), steps }
    : { label: say("dismiss"), text: say("isNotSent"), steps };
}
