/**
 * Invariant 14: no one chooses what the lot should give. The checker keeps its own record of who is absent or banned,
 * and draws each council itself. Unless loads decide, a submitter's tasks go to one cluster, whatever their bytes.
 * A task leaves its cluster only after a minute or for a reason that others have signed.
 * A banned node signs nothing that counts, and no receipt names a submission that its submitter did not make.
 */
import {
  decodeBody,
  type EntryOf,
  type Hash,
  hashOfText,
  DISPUTE_PANEL,
  type NodeId,
  sessionOfTerm,
} from "../../protocol/model/index.ts";
import { beaconOf } from "../../protocol/ledger/clusters/history.ts";
import { assignsByLoad, hasLots } from "../contest/scenario.ts";
import { type CheckerMaker, Violation } from "./checker.ts";
import { commandsIn } from "./logged-facts.ts";
import { Bans } from "./bans.ts";

const NAME = "14-lots";

const MOVE_AFTER_MS = 60_000;
const ATTENDANCE_ENTRIES: ReadonlySet<string> = new Set(["absence", "departure", "presence", "team-seat"]);

export const lots: CheckerMaker = ({ contest, isHonest, model }) => {
  if (!hasLots(contest.scenario)) return { name: NAME, kinds: [] };
  let council: readonly NodeId[] = [];
  /** Every node that may be left out of a draw, now or earlier: confirmed absent, excluded or banned. */
  const excusable = new Set<NodeId>();
  const banned = new Bans(contest);
  // The team's mandate decides whether these take part, and they share a place in the lot (invariant 16).
  const teamNodes = Object.keys(contest.scenario.teamNodes ?? {}).map((node) => contest.keys.signer(Number(node)).id);
  for (const node of teamNodes) excusable.add(node);

  const councils: { readonly index: number; readonly session: number; readonly council: readonly NodeId[] }[] = [];
  /** Each submitter's first cluster and each task's latest, since the clusters or the attendance last changed. */
  const homes = new Map<NodeId, number>();
  const stays = new Map<string, { readonly cluster: number; readonly since: number }>();
  /** While no cluster has work, the lot decides under either rule. */
  const unsettled = new Set<Hash>();
  const receipts: EntryOf<"receipt">[] = [];
  let session = -1;
  /** A cluster with too many liars is passed over, which moves a submitter's home. */
  let isDisturbed = false;
  let hasRejudging = false;

  const confirm = ({ messages }: EntryOf<"absence">): void => {
    const reports = new Map(
      messages
        .filter(({ signer }) => council.includes(signer))
        .map(({ signer, body }) => [signer, decodeBody("absence", body)?.nodes ?? []]),
    );
    const named = [...reports.values()].flat();
    for (const node of named)
      if (2 * named.filter((each) => each === node).length > council.length) excusable.add(node);
  };
  const place = ({ submission, cluster, attempt, abstentions }: EntryOf<"assignment">, at: number): void => {
    const submitter = model.submissions.get(submission)?.submitter;
    if (submitter === undefined || isDisturbed) return;
    const isTie = !assignsByLoad(contest.scenario) || (unsettled.size === 0 && !hasRejudging);
    if (attempt === 1 && isTie) {
      const home = homes.get(submitter) ?? cluster;
      homes.set(submitter, home);
      if (home !== cluster)
        throw new Violation(NAME, `node ${contest.nodeOf.get(submitter)} has two homes in session ${session}`);
    }
    // A rejudging is a new task, and the model knows only a submission's first verdict.
    if (model.submissions.get(submission)?.settled === "verdict") {
      hasRejudging = true;
      return;
    }
    const stay = stays.get(submission);
    if (stay?.cluster === cluster) return;
    if (stay !== undefined && abstentions === undefined && at - stay.since < MOVE_AFTER_MS)
      throw new Violation(NAME, `a task leaves cluster ${stay.cluster} after ${at - stay.since} ms`);
    // After a change, it is unknown since when a cluster has had a task.
    stays.set(submission, { cluster, since: stay === undefined && attempt > 1 ? 0 : at });
  };

  return {
    name: NAME,
    kinds: [],
    noticed(host, notice) {
      if (!isHonest(host.index)) return;
      if (notice.type === "excluded") excusable.add(notice.node);
      isDisturbed ||= notice.type === "excluded" || notice.type === "quarantined";

      if (notice.type === "verdict-settled") {
        const logged = contest.stateOf(host)?.live?.ledger.submissions.get(notice.submission);
        const index = logged?.verdict?.statement.attempt === notice.attempt ? logged.verdict.block : 0;
        const counted = notice.voters.filter((voter) => !((banned.get(voter) ?? index) < index));
        const members = logged?.assignments[notice.attempt - 1]?.members;
        if (members !== undefined && counted.length < notice.voters.length && 2 * counted.length <= members.length)
          throw new Violation(NAME, "a verdict rests on a banned node");
      }
    },
    committed({ index, block, message }) {
      // It may have been elected while its ban was still uncommitted. Its first block then commits the ban.
      const opensTerm = block.entries[0]?.type === "term";
      if (
        !opensTerm &&
        (banned.get(message.signer) ?? index) < index - 1 &&
        isHonest(contest.nodeOf.get(message.signer) ?? -1)
      )
        throw new Violation(NAME, `a banned node leads block ${index}`);
      if (
        sessionOfTerm(block.term) !== session ||
        block.entries.some((entry) => entry.type === "recovery" || (entry.type === "map" && entry.session === session))
      ) {
        session = sessionOfTerm(block.term);
        homes.clear();
        stays.clear();
      }
      const isFair = contest.scenario.liars[contest.nodeOf.get(message.signer) ?? -1] !== "favouring";
      for (const entry of block.entries) {
        if (entry.type === "term") council = entry.council;
        else if (entry.type === "council") {
          council = entry.council;
          councils.push({ index, session, council });
        } else if (entry.type === "absence") confirm(entry);
        else if (entry.type === "departure") for (const { signer } of entry.messages) excusable.add(signer);
        else if (entry.type === "receipt") {
          receipts.push(entry);
          // A second receipt follows a void one, for example from a pause. That one's assignment was void too.
          stays.delete(entry.submission);
        } else if (entry.type === "recovery") {
          const { living, byMembers, council: appointed } = entry.recovery.statement;
          // A majority of the members signs that those whom the lot puts before its council are gone.
          for (const node of contest.nodeOf.keys())
            if ((byMembers === true ? appointed : living)?.includes(node) === false) excusable.add(node);
        } else if (entry.type === "assignment" && entry.cluster < DISPUTE_PANEL && isFair) place(entry, block.at);
        if (entry.type === "assignment") unsettled.add(entry.submission);
        if (entry.type === "dead-letter") stays.delete(entry.submission);
        banned.see(entry, block);
        for (const { action } of commandsIn(entry, block.at)) {
          if (action.type !== "disqualify") continue;
          excusable.add(action.node);
          isDisturbed = true;
        }
      }
      for (const id of unsettled) if (model.submissions.get(id)?.settled === "verdict") unsettled.delete(id);
      // A reset login ends its node's mandate, which makes that node absent.
      const commands = block.entries.flatMap((entry) => [...commandsIn(entry, block.at)]);
      const mayEndMandate = teamNodes.length > 0 && commands.some(({ action }) => action.type === "teams");
      if (mayEndMandate || block.entries.some(({ type }) => ATTENDANCE_ENTRIES.has(type))) {
        homes.clear();
        stays.clear();
      }
      isDisturbed ||= block.entries.some(({ type }) => type === "dispute" || type === "evidence");
    },
    settled() {
      const ledger = contest.world.hosts
        .flatMap((host) => (isHonest(host.index) ? (contest.stateOf(host)?.live?.ledger ?? []) : []))
        .toSorted((a, b) => b.blockAt - a.blockAt)[0];
      if (ledger === undefined) return;
      const { roster: memberList, manifest } = ledger.basis;
      for (const node of memberList.absent) excusable.add(node);
      for (const node of [
        ...ledger.attendance.absent.keys(),
        ...ledger.attendance.returned.keys(),
        ...ledger.maps.anchors.flatMap(({ away }) => [...away]),
      ]) {
        if (!excusable.has(node))
          throw new Violation(NAME, `node ${contest.nodeOf.get(node)} was left out without the council's word`);
      }
      for (const each of councils) {
        const beacon = beaconOf(ledger.maps, each.session);
        if (beacon === undefined || each.council.every((node) => ledger.administration.seats.wasSage(node))) continue;
        const lot = hashOfText(`${beacon}/council`);
        const order = memberList.members
          .map(({ id }) => ({ id, rank: hashOfText(`${lot}/${id}`) }))
          .sort((a, b) => (a.rank < b.rank ? -1 : 1));
        const isFull = each.council.length >= Math.max(3, manifest.councilSize);
        const end = isFull
          ? order.findLastIndex(({ id }) => each.council.includes(id) && !teamNodes.includes(id))
          : order.length;
        const skipped = order
          .slice(0, Math.max(0, end))
          .find(({ id }) => !each.council.includes(id) && !excusable.has(id));
        if (skipped !== undefined)
          throw new Violation(NAME, `the council of block ${each.index} skips node ${contest.nodeOf.get(skipped.id)}`);
      }
      for (const { submission, submitter } of receipts) {
        const node = contest.nodeOf.get(submitter);
        if (node !== undefined && isHonest(node) && !contest.signed.has(submission))
          throw new Violation(NAME, `node ${node} has a receipt for what it never submitted`);
      }
    },
  };
};
