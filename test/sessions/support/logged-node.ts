/** One node whose log a test writes block by block. The node reacts only where the test calls a handler. */
import { peerOf } from "../../../sessions/liveness/state.ts";
import { openOrder } from "../../../protocol/ledger/administration/orders.ts";
import { codec, decodeBody, memberList, Seats } from "../../../protocol/model/index.ts";
import { onAdministrationCommand } from "../../../sessions/administration/command.ts";
import { sendLists } from "../../../sessions/batching/sending.ts";
import { newLive } from "../../../sessions/joining/new-contest.ts";
import { createParticipant } from "../../../sessions/machine.ts";
import { dropFact } from "../../../sessions/unlogged/set.ts";
import { idealAgreement } from "../../../sim/contest/secrets.ts";
import { contest, Log, manifestWith, memberListWith, SAGE, verifier } from "../../protocol/ledger/support/log.ts";
import { readableBy } from "../administration/network.ts";
import { PROFILE } from "./contest.ts";
import { lead } from "./leading.ts";

export function loggedNode(signer = SAGE, overrides = {}, { size = 6, ...config } = {}) {
  const manifest = manifestWith(overrides);
  const list = memberListWith(size, manifest.judgeProfile);
  const m = createParticipant({
    contest,
    signer,
    verifier,
    seed: 1n,
    role: signer === SAGE ? "sage" : "participant",
    displayName: "this machine",
    token: null,
    addresses: [],
    capabilities: { languages: ["cpp"], judgeProfile: PROFILE, slots: 1 },
    sages: [SAGE.id],
    secretBytes: () => log.nonce(),
    letterBox: readableBy(signer.id),
    keyAgreement: idealAgreement(signer.id),
    ...config,
  });
  const rosterCertificate = { roster: codec.encode(memberList, list), ballot: 0, votes: [] };
  Object.assign(m, { manifest, rosterCertificate });
  m.joining.seats = new Seats(manifest);
  const live = (m.live = newLive(m, manifest, rosterCertificate, list));
  const log = new Log(live.ledger, (entries, head, at) => {
    live.chain.committed = { ...live.chain.committed, head, at };
    for (const { type, message } of entries)
      if (type === "authority") m.joining.seats.apply(message, verifier, contest);
  });
  Object.defineProperty(m, "now", { get: () => log.now });

  /** Removes the effects that it returns. */
  function take(type) {
    if (type === "send") sendLists(m, m.batching.stepLists);
    const taken = m.effects.filter((effect) => effect.type === type);
    m.effects = m.effects.filter((effect) => effect.type !== type);
    return taken;
  }

  /** Removes the messages that wait for the log, and returns them. */
  function unlogged() {
    const waiting = [...m.requests];
    for (const [id] of waiting) dropFact(m, id);
    return waiting.map(([, { message }]) => message);
  }

  return {
    m,
    live,
    log,
    take,
    unlogged,
    sent: () => take("send").map(({ to, message }) => ({ to, kind: message.kind, ...bodyOf(message) })),
    notices: () => take("notify").map(({ notice }) => notice),
    replies: () => take("reply").map(({ request, body, final }) => ({ request, ...body, final })),
    /** How far ahead each timer was set. */
    timers: () => Object.fromEntries(take("set-timer").map(({ timer, at }) => [timer, at - m.clock.localMs])),
    /** Like `unlogged`, for the actions of commands. */
    actions: () => unlogged().flatMap((message) => structuredClone(openOrder(message)?.action) ?? []),
    lead: () =>
      Object.assign(lead(live), {
        term: 0,
        abstained: new Map(),
        noVerdictReasons: new Map(),
        stillJudged: new Set(),
        refusals: new Set(),
        openedAt: log.now,
      }),
    hear: (...nodes) => {
      for (const node of nodes) Object.assign(peerOf(m, node), { heardAt: log.now, connected: true });
    },
    /** Returns the immediate reply to a command about the contest's administration. */
    command: (body) => {
      let reply;
      onAdministrationCommand(m, "request", body, (answer, final) => (reply = { ...answer, final }));
      return reply;
    },
  };
}

export const bodyOf = ({ kind, body }) => structuredClone(decodeBody(kind, body));
