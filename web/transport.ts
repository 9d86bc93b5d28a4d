/** Every operation that a page can call, whichever server answers it. */
import type { ArchiveOperations } from "../src/api/archive/index.ts";
import type { GuestServingOperations } from "../src/servers/guests/index.ts";
import type { HelperOperations } from "../src/servers/helpers/index.ts";
import type { FirstPageOperations } from "../src/servers/page/index.ts";
import type { HomeOperations } from "../src/host/home.ts";
import type { WebsiteOperations } from "../src/host/website.ts";
import type { HostedOperations, SetupOperations } from "../src/setup/index.ts";
import type { GuestOperations } from "../src/api/operations/guests.ts";
import type { Operations, PageEvent } from "../src/api/operations/index.ts";

export type AllOperations = Operations &
  Pick<GuestOperations, "run-kit"> &
  ArchiveOperations &
  FirstPageOperations &
  HomeOperations &
  GuestServingOperations &
  HelperOperations &
  WebsiteOperations &
  Pick<HostedOperations, "copy-hosted"> &
  SetupOperations & {
    /** Stops the program with all of its contests. */
    readonly quit: { readonly request: object; readonly reply: { readonly type: "stopping" } };
    /** Expires the page's cookie. */
    readonly "sign-out": { readonly request: object; readonly reply: { readonly type: "signed-out" } };
  };
export type Name = keyof AllOperations;
export type RequestOf<N extends Name> = AllOperations[N]["request"];
export type ReplyOf<N extends Name> = AllOperations[N]["reply"];
export type ProgressOf<N extends Name> = AllOperations[N] extends { readonly progress: infer Progress }
  ? Progress
  : never;

export { answerIn, isUnreachable, NodeError, reading, UNREACHABLE } from "../src/guest-client/transport.ts";

export interface Transport {
  /** @throws NodeError; `AbortError` after `signal` */
  ask<N extends Name>(
    name: N,
    request: RequestOf<N>,
    onProgress: (progress: ProgressOf<N>) => void,
    signal?: AbortSignal,
  ): Promise<ReplyOf<N>>;
  /** Opens one connection, which starts with `hello` and ends with `onLost`. Returns a function that closes it. */
  listen(onEvent: (event: PageEvent) => void, onLost: () => void): () => void;
}
