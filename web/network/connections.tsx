/** The path from this machine to each connected one. */
import { resource } from "../resource.ts";
import { nameOf } from "./state.ts";
import { connectionWords } from "./texts.ts";

const SHOWN_MAX = 50;

export const connectionsReply = resource("connections", {});

export function Connections() {
  const words = connectionWords();
  const { peers = [], network = null } = connectionsReply.value ?? {};
  if (network === null) return null;
  const paths = peers.flatMap(({ id, path }) => (path === undefined ? [] : [{ id, path }]));
  // Relayed peers come first, because they are the ones that can be lost.
  const shown = paths.toSorted((a, b) => b.path.type.localeCompare(a.path.type)).slice(0, SHOWN_MAX);
  return (
    <section>
      <h2>{words.title}</h2>
      <p class="muted">{words.summary(network.directPeers, network.relayedPeers)}</p>
      {network.dependents.length > 0 && <p>{words.dependents(network.dependents.length)}</p>}
      {network.trouble !== null && <p role="status">{words.trouble(network.trouble)}</p>}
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
