/**
 * What one tab does for all of this browser: by the browser's locks, or, at an address that it does not hold for secure (plain HTTP in a
 * room), by a lease in its storage. A tab that is closed, or that crashes, is followed by another one.
 */

/** A hidden tab's timers may come only once a second. */
const LEASE_MS = 4_000;
const RENEW_MS = 1_000;
/** Two tabs that take a free lease at the same time both see the later one's name by then. */
const SETTLE_MS = 60;

const SELF = Math.random().toString(36).slice(2);

/** `begin` returns what ends it: another tab may have taken over while this one slept. */
export function leadTabs(name: string, begin: () => () => void): void {
  if (navigator.locks !== undefined) {
    void navigator.locks.request(name, async () => {
      // For as long as this page lives.
      await new Promise<never>(() => begin());
    });
    return;
  }
  const lease = new Lease(name);
  let end: (() => void) | undefined;
  const update = async (): Promise<void> => {
    const isOurs = await lease.take();
    if (isOurs) end ??= begin();
    else {
      end?.();
      end = undefined;
    }
  };
  void update();
  setInterval(() => void update(), RENEW_MS);
  addEventListener("storage", ({ key }) => void (key === lease.key && lease.isFree() && update()));
  addEventListener("pagehide", () => lease.leave());
}

/** One tab after the other. */
export async function oneTabAtATime<T>(name: string, work: () => Promise<T>): Promise<T> {
  if (navigator.locks !== undefined) return await navigator.locks.request(name, work);
  const lease = new Lease(name);
  while (!(await lease.take())) await new Promise((resolve) => setTimeout(resolve, RENEW_MS));
  const renewing = setInterval(() => void lease.take(), RENEW_MS);
  try {
    return await work();
  } finally {
    clearInterval(renewing);
    lease.leave();
  }
}

class Lease {
  readonly key: string;

  constructor(name: string) {
    this.key = `${name}/tab`;
  }

  isFree(): boolean {
    const [owner, until] = this.#read();
    const leftMs = Number(until) - Date.now();
    // Nobody's, over, or of a clock that was set back.
    return owner === SELF || !(leftMs > 0 && leftMs <= LEASE_MS);
  }

  /** Or renews it. Where nothing can be stored, each tab works for itself. */
  async take(): Promise<boolean> {
    if (!this.isFree()) return false;
    const wasOurs = this.#read()[0] === SELF;
    if (!this.#write(`${SELF} ${Date.now() + LEASE_MS}`)) return true;
    if (wasOurs) return true;
    await new Promise((resolve) => setTimeout(resolve, SETTLE_MS));
    return this.#read()[0] === SELF;
  }

  leave(): void {
    if (this.#read()[0] === SELF) this.#write("");
  }

  #read(): readonly string[] {
    try {
      return (localStorage.getItem(this.key) ?? "").split(" ");
    } catch {
      return [];
    }
  }

  #write(text: string): boolean {
    try {
      localStorage.setItem(this.key, text);
      return true;
    } catch {
      return false;
    }
  }
}
