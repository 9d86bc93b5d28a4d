/** The guests of one place, as a process of their own: the page's client over node-datachannel, and real browsers. */
import process from "node:process";
import { RTCPeerConnection } from "node-datachannel/polyfill";
import { type GuestOptions, openGuest } from "../../src/guest-client/index.ts";
import type { SubmissionView } from "../../sessions/index.ts";
import { FETCH_ERRORS, logRoutine } from "../../system/errors/index.ts";
import { chromiumGuest, firefoxGuest } from "./browsers.ts";
import type { Joiner, Order, Player, Sent } from "./orders.ts";

const RECONNECT_MS = 1_000;

async function scriptedGuest(address: string, { name, lacksWebRtc }: Joiner): Promise<Player> {
  const PeerConnection = (lacksWebRtc === true ? undefined : RTCPeerConnection) as GuestOptions["PeerConnection"];
  const items = new Map<string, string>();
  const storage = {
    getItem: (key: string): string | null => items.get(key) ?? null,
    setItem: (key: string, text: string): void => void items.set(key, text),
    removeItem: (key: string): void => void items.delete(key),
  };
  const guest = await openGuest({ address: address.replace(/\/$/, ""), storage, isPaged: true, PeerConnection });
  await guest.register(name, null);
  const seen = new Map<string, Pick<Sent, "receiptAt" | "verdictAt" | "judgedAt">>();
  const see = ({ submission, receivedAt, verdict }: SubmissionView): void => {
    const times = seen.get(submission) ?? {};
    if (receivedAt !== null) times.receiptAt ??= Date.now();
    if (verdict === "AC") times.verdictAt ??= Date.now();
    if (verdict !== null) times.judgedAt ??= Date.now();
    seen.set(submission, times);
  };
  const readAll = async (): Promise<void> => {
    for (const view of (await guest.ask("submissions", { of: guest.id }, () => {})).submissions) see(view);
  };
  let leave: () => void;
  const listen = (): unknown =>
    (leave = guest.listen(
      (event) => {
        if (event.type === "submission") see(event.submission);
        if (event.type === "hello" || (event.type === "changed" && event.what.includes("submissions")))
          readAll().catch(logRoutine(FETCH_ERRORS, "read the submissions"));
      },
      () => setTimeout(listen, RECONNECT_MS),
    ));
  listen();
  let last: Sent = { name, sentAt: 0 };
  return {
    open: async () => {},
    async submit({ problem, language, source }) {
      last = { name, sentAt: Date.now() };
      const program = { problem, language, filename: language === "cpp" ? "a.cpp" : "a.py", source: btoa(source) };
      last.submission = (await guest.ask("submit", program, () => {})).submission;
    },
    report: async () => ({
      ...last,
      ...seen.get(last.submission ?? ""),
      path: guest.connection.peek().name,
      channels: guest.spares.peek().length,
    }),
    async close() {
      leave();
      guest.closeChannels();
    },
  };
}

const JOIN = { scripted: scriptedGuest, chromium: chromiumGuest, firefox: firefoxGuest };
const players = new Map<string, Player>();

async function obey(order: Order): Promise<readonly Sent[]> {
  if (order.type === "join")
    for (const guest of order.guests) players.set(guest.name, await JOIN[guest.kind](order.address, guest));
  const all = [...players.values()];
  if (order.type === "open") await Promise.all(all.map(async (each) => await each.open()));
  if (order.type === "close") {
    players.clear();
    await Promise.all(all.map(async (each) => await each.close()));
  }
  if (order.type === "submit") {
    const { programs, names } = order;
    const chosen = names?.flatMap((name) => players.get(name) ?? []) ?? all;
    await Promise.all(chosen.map(async (each, at) => await each.submit(programs[at % programs.length]!, programs)));
  }
  return order.type === "report" ? await Promise.all(all.map(async (each) => await each.report())) : [];
}

process.on("message", (order: Order) => {
  obey(order).then(
    (sent) => process.send?.({ sent }),
    (error: unknown) => process.send?.({ fault: String(error) }),
  );
});
// Firefox would outlive an interrupted round.
for (const event of ["disconnect", "SIGINT", "SIGTERM"])
  process.on(event, () => void obey({ type: "close" }).finally(() => process.exit()));
