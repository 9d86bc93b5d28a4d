/**
 * Turns mail that was not delivered into open items, which are the things that wait for the organizer's decision.
 *
 * Mail changes no result, so the snapshot of the contest has `mail` only if the caller has asked for these items. An
 * item's `subject` tells it from others of its kind. `accept` and `decline` are its two answers, each a plan of steps.
 * `say` names a text that the page translates.
 */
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
    // Only a mailing's message can be written again, unlike a link that someone has asked for.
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

  // A fault keeps all mail from going out, so it comes first.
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
