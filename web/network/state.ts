/** The network's overview, and the names of its machines and clusters. */
import { computed } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { poll } from "../../system/clock/index.ts";
import { DISPUTE_PANEL, PANEL, TRUSTED } from "../../protocol/model/messages/evaluation.ts";
import { resource } from "../resource.ts";
import { hello } from "../state/contest.ts";
import { guest } from "../state/guest.ts";
import { networkTexts } from "../texts/en/network.ts";
import { locale, t } from "../texts/index.ts";

/** One host answers up to thousands of guests. */
const POLL_MS = { demo: 300, owner: 1_000, guest: 3_000 };

export const overviewReply = resource("network", {});
export const demoReply = resource("demo", {});
const peersReply = resource("peers", {});

export const overview = computed(() => overviewReply.value?.network ?? null);
export const isDemo = computed(() => hello.value?.isDemo === true);
/** Null in a real contest. */
export const demo = computed(() => (isDemo.value ? demoReply.value : null));
const peerNames = computed(
  () =>
    new Map<string, string>(peersReply.value?.peers.map((each) => [each.peer, each.machineName ?? each.displayName])),
);

/** Keeps the overview current while the calling view is visible. */
export function usePolledOverview(): void {
  const viewer = isDemo.value ? "demo" : guest.value === null ? "owner" : "guest";
  useEffect(() => {
    const reload = (): void => {
      if (document.hidden) return;
      void overviewReply.reload();
      if (viewer === "demo") void demoReply.reload();
    };
    if (overviewReply.isKnown) reload();
    return poll(reload, POLL_MS[viewer]);
  }, [viewer]);
}

export function isSelf(node: string): boolean {
  return node === hello.value?.node;
}

/** Only the demo marks liars on a scoreboard. In a real contest, it is for the jury to accuse a team. */
export function isExcluded(node: string): boolean {
  return demo.value?.excluded.some((each) => each === node) === true;
}

/** For labels. */
export function nameOf(node: string): string {
  return isSelf(node) ? t().common.you : properNameOf(node);
}

/** For sentences, in which "You" would need a grammar of its own. */
export function properNameOf(node: string): string {
  const { machines, sages = [] } = overview.value ?? {};
  const given = peersReply.value?.peers.find(({ peer }) => peer === node)?.machineName ?? "sage";
  if (sages.some((sage) => sage === node)) return given === "sage" ? networkTexts().sage : given;
  const name = machines?.[node]?.name || peerNames.value.get(node);
  return name || (isSelf(node) ? t().common.you : `…${node.slice(-5)}`);
}

export function listOf(names: readonly string[]): string {
  return new Intl.ListFormat(locale()).format(names);
}

/** Dispute panels, trusted judges and panels of solvers have reserved numbers beyond those of the clusters. */
export function nameOfGroup(cluster: number): string {
  const words = networkTexts();
  return (
    { [DISPUTE_PANEL]: words.jury, [TRUSTED]: words.trusted, [PANEL]: words.solvers }[cluster] ??
    words.group(cluster + 1)
  );
}
