/** Reads a part of the scoreboard from the host, for as long as a view shows it. */
import { effect, type ReadonlySignal, type Signal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import type { BoardPart } from "../../protocol/contest/index.ts";
import { onEvent } from "../events.ts";
import type { RequestOf } from "../node.ts";
import { resource } from "../resource.ts";
import { hasPagedStream, isPaged } from "./standings.ts";

/** Scrolling and typing change the request faster than a host allows. */
const SETTLE_MS = 80;
/** An organizer's page hears of every verdict, and collects them for this long. */
const VERDICTS_MS = 250;

/** Does nothing unless the stream is paged. `part` keeps its rows until the next ones arrive. */
export function useBoardPart(request: ReadonlySignal<RequestOf<"board-part">>, part: Signal<BoardPart | null>): void {
  const isNeeded = isPaged.value;
  useEffect(() => {
    if (!isNeeded) return;
    let asked = request.peek();
    const reply = resource("board-part", () => (asked = request.peek()));
    const stopShowing = effect(() => {
      if (reply.value !== null) part.value = reply.value.part;
    });
    const stopAsking = effect(() => {
      const timer = request.value === asked ? undefined : setTimeout(() => void reply.reload(), SETTLE_MS);
      return () => clearTimeout(timer);
    });
    let timer: ReturnType<typeof setTimeout> | undefined;
    const stopFollowing = onEvent(({ type }) => {
      if (type !== "standings" || hasPagedStream()) return;
      timer ??= setTimeout(() => {
        timer = undefined;
        void reply.reload();
      }, VERDICTS_MS);
    });
    return () => {
      clearTimeout(timer);
      stopFollowing();
      stopShowing();
      stopAsking();
      reply.close();
    };
  }, [isNeeded]);
}
