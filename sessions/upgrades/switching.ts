/** Moves a contest to a new sandbox once enough machines have it (protocol.md §7, "Upgrades"). */
import { validateAdminCommand } from "../../protocol/ledger/administration/orders.ts";
import { majorityOf } from "../../protocol/ledger/certificates/quorum.ts";
import { evaluatorsOf } from "../../protocol/ledger/clusters/cluster-map.ts";
import { profilesAt } from "../../protocol/ledger/profiles.ts";
import { isTrustedJudge } from "../../protocol/ledger/secrecy/judges.ts";
import { type BodyOf, type NodeId, ORDER_KIND, supports } from "../../protocol/model/index.ts";
import { signAdminCommand, submitRequest } from "../administration/requests.ts";
import { publish, sendAll, setTimer, signed } from "../effects.ts";
import { ACCEPT, ignore, type Validity } from "../routing.ts";
import type { Live, Machine } from "../state.ts";
import { changedLanguages, hasUsableSandbox, ownProfiles } from "./own-sandbox.ts";
import type { UpgradeStatus } from "./state.ts";

export const UPGRADE_TIMER = "upgrade";
/** In a large contest reports are rarer, so that a node gets about ten in a second. */
const MS_PER_MEMBER = 100;
/** A report expires after this many intervals, because its node may have gone back to the contest's sandbox. */
const REPORT_INTERVALS = 3;

function intervalMs({ timing }: Machine, { ledger }: Live): number {
  return Math.max(2 * timing.deadMs, ledger.maps.members.size * MS_PER_MEMBER);
}

function hasOtherSandbox(m: Machine, live: Live): boolean {
  const isOther = ownProfiles(m).judgeProfile !== profilesAt(live.ledger).judgeProfile;
  return isOther && live.basis.manifest.deterministic && hasUsableSandbox(m, live);
}

/** Runs at the start and after each switch, and then for as long as this node's sandbox is not the contest's. */
export function onUpgradeTimer(m: Machine, live: Live): void {
  if (!hasOtherSandbox(m, live)) return;
  setTimer(m, UPGRADE_TIMER, intervalMs(m, live));
  const { ledger, basis, chain } = live;
  const { seats } = ledger.administration;
  const report = { judgeProfile: ownProfiles(m).judgeProfile, at: m.now };
  const isMember = ledger.maps.members.has(m.self);
  if (supports(basis.manifest, "profiles")) {
    if (isMember) sendAll(m, seats.holders(), "sandbox", report);
    if (seats.isHolder(m.self)) switchIfDue(m, live);
    return;
  }
  // An older log cannot record the switch, and any machine with the old sandbox would take a new result for a lie.
  if (isMember) publish(m, signed(m, "sandbox", report));
  const { upgraded, all } = countMachines(m, live);
  m.upgrades.completeAfter = upgraded < all ? null : (m.upgrades.completeAfter ?? chain.committed.head.index);
}

function switchIfDue(m: Machine, live: Live): void {
  const { upgraded, all } = countMachines(m, live);
  const action = { type: "switch-sandbox", ...ownProfiles(m) } as const;
  const isBusy = m.repair !== null || [...m.requests.values()].some(({ message }) => message.kind === ORDER_KIND);
  if (!isBusy && upgraded >= majorityOf(all) && validateAdminCommand(live.ledger, action, m.now) === undefined)
    submitRequest(m, signAdminCommand(m, action));
}

/** The members that judge and are present, and those of them that have this node's sandbox. */
function countMachines(m: Machine, live: Live): NonNullable<UpgradeStatus["machines"]> {
  const { maps, attendance, excluded } = live.ledger;
  const away = new Set([...attendance.absent.keys(), ...excluded]);
  // Before protocol 3, only the session's clusters show who is present.
  const members = supports(live.basis.manifest, "councilByLot")
    ? evaluatorsOf({ ...maps.manifest, members: [...maps.members.values()], away }).map(({ id }) => id)
    : [...(live.sessions[0]?.drawn.map.clusterOf ?? maps.members).keys()];
  const hasOwn = (member: NodeId): boolean => {
    const report = m.upgrades.reports.get(member);
    return (
      report?.judgeProfile === ownProfiles(m).judgeProfile && m.now - report.at < REPORT_INTERVALS * intervalMs(m, live)
    );
  };
  return { upgraded: members.filter((member) => member === m.self || hasOwn(member)).length, all: members.length };
}

export function onSandboxReport(
  m: Machine,
  live: Live,
  { judgeProfile, at }: BodyOf<"sandbox">,
  signer: NodeId,
): Validity {
  const periodMs = intervalMs(m, live);
  if (Math.abs(m.now - at) > REPORT_INTERVALS * periodMs) return ignore("not-now");
  if (Math.abs(m.now - (m.upgrades.reports.get(signer)?.at ?? 0)) < periodMs / 2) return ignore("too-fast");
  m.upgrades.reports.set(signer, { judgeProfile, at: m.now });
  return ACCEPT;
}

export function upgradeStatus(m: Machine): UpgradeStatus | undefined {
  const { live } = m;
  if (live === null || !hasOtherSandbox(m, live)) return undefined;
  const { ledger, basis } = live;
  return {
    languages: changedLanguages(m, live, basis.manifest.languages),
    isJudging: isTrustedJudge(ledger, m.self) || m.upgrades.completeAfter !== null,
    needs: supports(basis.manifest, "profiles") ? "most" : "all",
    ...(ledger.administration.seats.isHolder(m.self) ? { machines: countMachines(m, live) } : {}),
  };
}
