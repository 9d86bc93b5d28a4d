/** An operation's reply for as long as a component is shown. Unlike a `resource`, it stops when the view closes. */
import { useEffect, useRef, useState } from "preact/hooks";
import { onEvent, retryLater } from "../../events.ts";
import { call, isUnreachable, type Name, type ReplyOf, type RequestOf } from "../../node.ts";

export interface Reply<N extends Name> {
  /** Null until loaded. When the request changes, the last reply stays until the new one arrives. */
  readonly value: ReplyOf<N> | null;
  /** The request that `value` answers. */
  readonly request: RequestOf<N>;
  readonly fault: string | null;
  readonly reload: () => void;
}

/** At most one request is in flight. It is repeated when the node says that the reply is stale. */
export function useReply<N extends Name>(name: N, request: RequestOf<N>): Reply<N> {
  const [state, setState] = useState<Omit<Reply<N>, "reload">>({ value: null, request, fault: null });
  const wanted = useRef(request);
  wanted.current = request;
  const reload = useRef(() => {});
  useEffect(() => {
    const closed = new AbortController();
    let [isReading, isStale] = [false, false];
    let failures = 0;
    let retry: ReturnType<typeof setTimeout> | undefined;
    const read = async (): Promise<void> => {
      isStale = true;
      if (isReading) return;
      isReading = true;
      while (isStale && !closed.signal.aborted) {
        isStale = false;
        const asked = wanted.current;
        clearTimeout(retry);
        try {
          setState({ value: await call(name, asked, closed.signal), request: asked, fault: null });
          failures = 0;
        } catch (error) {
          if (closed.signal.aborted) break;
          setState((last) => ({ ...last, fault: (error as Error).message }));
          if (isUnreachable(error)) retry = retryLater(read, failures++);
        }
      }
      isReading = false;
    };
    reload.current = () => void read();
    const unsubscribe = onEvent((event) => {
      const isChanged = event.type === "changed" && (event.what as readonly Name[]).includes(name);
      if (isChanged || event.type === "hello") void read();
    });
    return () => {
      closed.abort();
      unsubscribe();
    };
  }, [name]);
  useEffect(() => reload.current(), [name, JSON.stringify(request)]);
  return { ...state, reload: () => reload.current() };
}
