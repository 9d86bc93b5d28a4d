/** `dikast join --from`: fetches the invite from a sage, which may not have started yet. */
import { hostname } from "node:os";
import { standbyProofIn } from "../../../protocol/model/recovery-key.ts";
import { fetchInvite } from "../../../src/host/enrollment.ts";
import {
  contestsIn,
  type KnownContest,
  parseInvite,
  rootOf,
  scheduleIn,
  SETTINGS,
  type Settings,
} from "../../../src/node/config/index.ts";
import { printNote, usageError } from "../../support/output.ts";
import { type ContestCommand, resuming } from "../hosting/plans.ts";
import { contestToResume } from "../../support/contests.ts";
import type { JoinOptions } from "./plan.ts";

const ATTEMPT_MS = 5_000;
const NAME_LENGTH_MAX = 60;

/** The command that joins with the fetched invite, or that resumes the stored contest if no sage gives one. */
export async function enroll(options: JoinOptions, given: Settings): Promise<ContestCommand> {
  const { from, secretFile } = options;
  if (from === undefined || secretFile === undefined)
    throw usageError("--from and --secret-file must be used together");
  const addresses = SETTINGS.announce.read(from) ?? [];
  if (addresses.length === 0) throw usageError(`--from needs addresses such as sage:9000, not "${from}"`);
  // In a container, the host name is the one that the engine lists.
  const settings = { ...given, name: given.name || hostname().slice(-NAME_LENGTH_MAX) };
  const reasons = {
    unreachable: `no sage answers at ${from}`,
    "no-invite": `the node at ${from} gives no invite (it needs --judge-secret-file or --standby-secret-file)`,
    "other-contest": `the sage at ${from} has another contest (to join that one, use a new data directory)`,
  };
  const stored = contestToResume(contestsIn(rootOf(settings.dataDirectory)));
  let reported: string | undefined;
  for (;;) {
    const answer = await fetchInvite({ addresses, secretFile, waitMs: ATTEMPT_MS });
    const found = typeof answer === "object" && wouldAbandon(stored, answer.invite) ? "other-contest" : answer;
    if (typeof found === "object") {
      // A judge is on the member list, but a standby's host name stays among the organizer's machines.
      if (!given.name && !isForStandby(found.invite))
        printNote(`contestants will see this machine as "${settings.name}"; --name chooses another name\n`);
      return { name: "join", invite: found.invite, options, settings };
    }
    // A standby must be able to restart while the sage is lost.
    if (stored !== undefined) {
      printNote(`${reasons[found]}; resuming the stored contest\n`);
      const resumed = resuming(stored.contest, settings, options);
      return { ...resumed, options: { ...options, ...resumed.options } };
    }
    if (found !== reported) printNote(`${reasons[found]}; waiting …\n`);
    reported = found;
  }
}

function isForStandby(text: string): boolean {
  const invite = parseInvite(text);
  return typeof invite === "object" && standbyProofIn(invite.token) !== undefined;
}

/** An engine restarts a sage that has lost its volume, with a new contest. The standby then has the only real one. */
function wouldAbandon(stored: KnownContest | undefined, text: string): boolean {
  const invite = parseInvite(text);
  if (stored?.role !== "sage" || typeof invite === "string" || invite.contest === stored.contest) return false;
  return scheduleIn(stored.directory)?.isFinal !== true;
}
