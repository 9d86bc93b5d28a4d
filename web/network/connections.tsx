/** The path from this machine to each connected one. */
import { useEffect } from "preact/hooks";
import { shortAddress } from "../../protocol/model/short-address.ts";
import { milliseconds } from "../parts/quantity.ts";
import { resource } from "../resource.ts";
import { nodeInfo, status } from "../state/contest.ts";
import { outageTexts } from "../texts/en/outages.ts";
import { withoutCommands } from "../without-commands.ts";
import { nameOf } from "./state.ts";
import { connectionTexts } from "../texts/en/connections.ts";

const SHOWN_MAX = 50;

export const connectionsReply = resource("connections", {});

const lifeReply = resource("life", {});

function OwnWork() {
  // Verdicts do not mark this reply as stale. In a large contest it is read again only now and then.
  const { judged = 0, registered = 0 } = status.value ?? {};
  useEffect(() => void lifeReply.reload(), [Math.floor(judged / Math.max(1, registered / 10))]);
  const work = lifeReply.value?.life.work;
  return work === undefined ? null : (
    <p>{outageTexts().ownWork(milliseconds(work.givenMs), milliseconds(work.usedMs))}</p>
  );
}

export function Connections() {
  const words = connectionTexts();
  const { peers = [], network = null } = connectionsReply.value ?? {};
  if (network === null) return null;
  const paths = peers.flatMap(({ id, path }) => (path === undefined ? [] : [{ id, path }]));
  // Relayed peers come first, because they are the ones that can be lost.
  const shown = paths.toSorted((a, b) => b.path.type.localeCompare(a.path.type)).slice(0, SHOWN_MAX);
  const own = (nodeInfo.value?.addresses ?? []).filter((each) => shortAddress(each) !== each).map(shortAddress);
  return (
    <section>
      <h2>{words.title}</h2>
      <p class="muted">{words.summary(network.directPeers, network.relayedPeers)}</p>
      {own.length > 0 && <p class="muted">{`${words.ownAddress}: ${own.join(", ")}`}</p>}
      {network.dependents.length > 0 && <p>{words.dependents(network.dependents.length)}</p>}
      {network.trouble !== null && <p role="status">{words.trouble(withoutCommands(network.trouble))}</p>}
      <OwnWork />
      <ul class="own-proofs">
        {shown.map(({ id, path }) => (
          <li key={id}>
            <span>{nameOf(id)}</span>
            <span class="muted">{path.type === "direct" ? words.direct : words.relayed(nameOf(path.relay))}</span>
          </li>
        ))}
      </ul>
    </section>
  );
}
