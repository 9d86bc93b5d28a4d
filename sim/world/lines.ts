/** Each node's line to the internet. What it cannot carry at once waits in its router. */

export interface Line {
  /** 0 is unbounded. */
  readonly upBitsPerSecond: number;
  readonly downBitsPerSecond: number;
  /** Added to the network's latency in each direction. */
  readonly delayMicros: number;
  /** In a world with peering, the router drops what would wait longer. */
  readonly bufferMicros?: number;
  /** After a pause so much leaves at once, as it does through a token bucket. */
  readonly burstBytes?: number;
}

interface LineState extends Line {
  upFreeAt: number;
  downFreeAt: number;
  stalledUntil: number;
  /** Until then another upload fills the router's queue, which is `queueMicros` long, and takes half of the uplink. */
  sharedUntil: number;
  queueMicros: number;
}

function transferMicros(bytes: number, bitsPerSecond: number): number {
  return bitsPerSecond === 0 ? 0 : Math.ceil((bytes * 8e6) / bitsPerSecond);
}

export class Lines {
  readonly #lines: readonly LineState[];

  constructor(lines: readonly Line[]) {
    const idle = { upFreeAt: 0, downFreeAt: 0, stalledUntil: 0, sharedUntil: 0, queueMicros: 0 };
    this.#lines = lines.map((line) => ({ ...line, ...idle }));
  }

  /** When these bytes have crossed both lines, not counting the network between them. */
  carry(from: number, to: number, bytes: number, now: number): number {
    const [sender, receiver] = [this.#of(from), this.#of(to)];
    const isShared = now < sender.sharedUntil;
    const upMicros = transferMicros(isShared ? 2 * bytes : bytes, sender.upBitsPerSecond);
    const savedMicros = transferMicros(sender.burstBytes ?? 0, sender.upBitsPerSecond);
    sender.upFreeAt = Math.max(now - savedMicros, sender.upFreeAt, sender.stalledUntil) + upMicros;
    // The downlink is booked from now, or one sender's backlog would hold up all other senders.
    const downMicros = transferMicros(bytes, receiver.downBitsPerSecond);
    receiver.downFreeAt = Math.max(now, receiver.downFreeAt, receiver.stalledUntil) + downMicros;
    const leftAt = sender.upFreeAt + (isShared ? sender.queueMicros : 0);
    return Math.max(leftAt, receiver.downFreeAt) + sender.delayMicros + receiver.delayMicros;
  }

  hasRoom(from: number, to: number, now: number): boolean {
    const fits = (freeAt: number, { bufferMicros }: Line): boolean =>
      bufferMicros === undefined || freeAt - now <= bufferMicros;
    const [sender, receiver] = [this.#of(from), this.#of(to)];
    return fits(sender.upFreeAt, sender) && fits(receiver.downFreeAt, receiver);
  }

  /** Nothing passes in either direction, but the connections stay open. */
  stall(node: number, until: number): void {
    const line = this.#of(node);
    line.stalledUntil = Math.max(line.stalledUntil, until);
  }

  fillQueue(node: number, queueMicros: number, until: number): void {
    Object.assign(this.#of(node), { queueMicros, sharedUntil: until });
  }

  /** The line has other rates from now on. */
  change(node: number, line: Partial<Line>): void {
    Object.assign(this.#of(node), line);
  }

  #of(node: number): LineState {
    return this.#lines[node] as LineState;
  }
}
