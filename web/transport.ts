/** Every operation that a page can call, whichever server answers it. */
import type { ArchiveOperations } from "../src/api/operations/archive.ts";
import type { DEMO_OPERATIONS } from "../src/api/operations/demo.ts";
import type { DRAFT_OPERATIONS, HOSTED_OPERATIONS } from "../src/api/operations/draft.ts";
import type { GuestOperations } from "../src/api/operations/guests.ts";
import type { FIRST_PAGE_OPERATIONS, HOME_OPERATIONS } from "../src/api/operations/home.ts";
import type { Operations, PageEvent } from "../src/api/operations/index.ts";
import type { TypesOf } from "../src/api/operations/operation.ts";
import type {
  GUEST_SERVING_OPERATIONS,
  HELPER_OPERATIONS,
  LINK_OPERATIONS,
  SEALED_OPERATIONS,
} from "../src/api/operations/serving.ts";
import type { WEBSITE_OPERATIONS } from "../src/api/operations/website.ts";
import type { CLASS_OPERATIONS } from "../src/api/operations/classes.ts";

export type AllOperations = Operations &
  Pick<GuestOperations, "run-kit"> &
  ArchiveOperations &
  TypesOf<typeof DEMO_OPERATIONS> &
  TypesOf<typeof FIRST_PAGE_OPERATIONS & typeof HOME_OPERATIONS & typeof CLASS_OPERATIONS> &
  TypesOf<
    typeof GUEST_SERVING_OPERATIONS & typeof HELPER_OPERATIONS & typeof LINK_OPERATIONS & typeof SEALED_OPERATIONS
  > &
  TypesOf<typeof DRAFT_OPERATIONS & typeof HOSTED_OPERATIONS & typeof WEBSITE_OPERATIONS> & {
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
