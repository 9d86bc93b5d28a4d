/** Nodes on which a team of the roster signs in, as with `dikast login`. */
import type { ParticipantState } from "../../sessions/index.ts";
import type { ContestId } from "../../protocol/model/index.ts";
import { proveTeamNode } from "../../protocol/model/messages/mandates.ts";
import type { IdealKeys } from "../crypto/ideal.ts";
import type { Host } from "../world/host.ts";
import type { World } from "../world/world.ts";
import type { GuestCrowd } from "./guests.ts";
import { GUEST_KEYS_FROM, type PlannedTeamNode, type Scenario } from "./scenario.ts";
import { idealAgreement } from "./secrets.ts";

interface TeamWorld {
  readonly scenario: Scenario;
  readonly world: World;
  readonly contest: ContestId;
  readonly keys: IdealKeys;
  readonly guests: GuestCrowd;
  stateOf(host: Host): ParticipantState | undefined;
}

const LOOK_MICROS = 500_000;

export function signInTeamNodes(at: TeamWorld): void {
  for (const [node, planned] of Object.entries({ ...at.scenario.teamNodes, ...at.scenario.lateSignIns }))
    at.world.at(planned.signsInMs * 1000, () => keepSignedIn(at, Number(node), planned));
}

/** A real node restores its login after a restart, and its owner types a new password after a reset. */
function keepSignedIn(at: TeamWorld, node: number, planned: PlannedTeamNode): void {
  const { world, keys, contest, guests } = at;
  world.after(LOOK_MICROS, () => keepSignedIn(at, node, planned));
  const host = world.hosts[node];
  if (host?.status !== "up") return;
  const team = keys.signer(GUEST_KEYS_FROM + planned.guest);
  const login = planned.isLockedOut === true ? undefined : guests.logins.get(team.id);
  const known = at.stateOf(host)?.joining.teamProof;
  if (known != null && known.login?.key === login?.id) return;
  const proof = proveTeamNode(contest, host.id, team, login);
  world.command(node, { type: "set-team", proof, agreement: idealAgreement((login ?? team).id).own } as never);
}
