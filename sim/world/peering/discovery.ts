/** Peer lists and the look-up of addresses, as in `src/node/network/discovery.ts`. Every look-up succeeds. */
import { isCrowd, PEER_LIST, PEER_LIST_EVERY_MS } from "../../../sessions/peering/index.ts";
import { LISTED_PEER_BYTES, REQUEST, SOUGHT_PEER_BYTES } from "./costs.ts";
import { type Peer, perPeer } from "./peer.ts";
import type { Switchboard } from "./switchboard.ts";

/** The next look-up starts if one takes longer. */
const ANSWER_MS = 1000;

const half = (bytes: number) => ({ bytes: REQUEST.bytes / 2 + bytes, writes: REQUEST.writes / 2 });

export class Discovery {
  readonly #board: Switchboard;
  readonly #stateOf = perPeer(() => ({
    hasList: false,
    nextListMs: this.#board.nowMs + PEER_LIST_EVERY_MS.small,
    nextLookUpMs: 0,
  }));

  constructor(board: Switchboard) {
    this.#board = board;
  }

  opened(peer: Peer, remote: Peer): void {
    const state = this.#stateOf(peer);
    peer.learn(remote.index);
    if (!isCrowd(peer.known.size) || !state.hasList) this.#askForList(peer, remote, PEER_LIST.first);
    else if (peer.hasDialled(remote)) this.#ask(peer, remote, 0, []);
    state.hasList = true;
  }

  tick(peer: Peer): void {
    const { nowMs, random } = this.#board;
    const state = this.#stateOf(peer);
    if (nowMs < state.nextListMs || peer.ends.size === 0) return;
    const inCrowd = isCrowd(peer.known.size);
    state.nextListMs =
      nowMs + (inCrowd ? PEER_LIST_EVERY_MS.crowd * (0.5 + random.fraction()) : PEER_LIST_EVERY_MS.small);
    this.#askForList(peer, random.pick(peer.neighbours()), inCrowd ? PEER_LIST.later : PEER_LIST.first);
  }

  lookUp(peer: Peer, sought: readonly number[], found: () => void): void {
    const { nowMs, random } = this.#board;
    const state = this.#stateOf(peer);
    if (nowMs < state.nextLookUpMs || peer.ends.size === 0) return;
    const sage = peer.neighbours().find(({ isSage }) => isSage);
    const wasAnswered = state.nextLookUpMs === 0;
    const source = sage !== undefined && wasAnswered ? sage : random.pick(peer.neighbours());
    state.nextLookUpMs = nowMs + ANSWER_MS;
    this.#ask(peer, source, sought.length * SOUGHT_PEER_BYTES, sought, () => {
      state.nextLookUpMs = 0;
      found();
    });
  }

  #askForList(peer: Peer, source: Peer, length: number): void {
    this.#ask(peer, source, 0, this.#board.random.shuffle([...source.known]).slice(0, length));
  }

  /** The first round trip agrees on the stream's protocol. */
  #ask(peer: Peer, source: Peer, questionBytes: number, answer: readonly number[], done?: () => void): void {
    const exchange = (there: number, back: number, then: () => void): void =>
      this.#board.send(peer, source.index, half(there), () => this.#board.send(source, peer.index, half(back), then));
    exchange(0, 0, () =>
      exchange(questionBytes, answer.length * LISTED_PEER_BYTES, () => {
        for (const node of answer) peer.learn(node);
        done?.();
      }),
    );
  }
}
