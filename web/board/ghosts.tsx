/** A round that is held against a real contest shows that contest's teams among its own. */
import { useEffect, useMemo } from "preact/hooks";
import type { GhostBoard } from "../../src/api/operations/rounds.ts";
import { poll } from "../../system/clock/index.ts";
import type { BoardPart } from "../../protocol/contest/index.ts";
import { resource } from "../resource.ts";
import { isArchived } from "../state/contest.ts";
import { stored } from "../state/settings.ts";
import { boardTexts } from "../texts/en/board.ts";
import { division, moment, request } from "./state.ts";

/** Ghosts solve without any event. */
const POLL_MS = 10_000;
/** Scrolling, typing and verdicts come faster than a host answers. */
const SETTLE_MS = 300;

export const showsGhosts = stored<boolean>("ghosts", true, (value) => typeof value === "boolean");

/** Null if there are none, and on a scoreboard of the past or of one division. `own` is the round's scoreboard. */
export function useGhosts(own: BoardPart | null): GhostBoard | null {
  const isLive = !import.meta.site && !isArchived.value && own !== null;
  const reply = useMemo(() => resource("ghost-board", () => request.peek()), []);
  useEffect(() => () => reply.close(), []);
  const known = isLive ? reply.value : null;
  const mayHaveGhosts = known?.mayHaveGhosts === true;
  useEffect(
    () => (mayHaveGhosts ? poll(() => void (document.hidden || reply.reload()), POLL_MS) : undefined),
    [mayHaveGhosts],
  );
  const ghosts = known?.ghosts ?? null;
  const asked = request.value;
  useEffect(() => {
    const timer = ghosts === null ? undefined : setTimeout(() => void reply.reload(), SETTLE_MS);
    return () => clearTimeout(timer);
  }, [asked, own]);
  return moment.value === null && division.value === "" ? ghosts : null;
}

export function GhostsBar({ ghosts: { name, rank, ranked } }: { readonly ghosts: GhostBoard }) {
  const words = boardTexts().ghosts;
  return (
    <p class="ghosts-bar">
      <label>
        <input
          type="checkbox"
          checked={showsGhosts.value}
          onChange={(event) => (showsGhosts.value = event.currentTarget.checked)}
        />{" "}
        {words.show(name)}
      </label>
      {rank !== null && <strong>{words.place(rank, ranked)}</strong>}
    </p>
  );
}
