/** Installs the site's transport and components before any view makes a request. */
import { handledElsewhere, logFailure } from "../../system/errors/index.ts";
import { type Name, NodeError, type ProgressOf, type ReplyOf, useTransport } from "../node.ts";
import { lazy } from "../parts/lazy.tsx";
import { siteKind } from "./addresses.ts";
import { keepForOffline } from "./offline.ts";
import { SiteBanner } from "./banner.tsx";
import { SiteIntro, SiteList } from "./list.tsx";
import { siteParts } from "./parts.ts";

siteParts.List = SiteList;
siteParts.Banner = SiteBanner;
siteParts.Intro = SiteIntro;
siteParts.Cards = lazy(async () => (await import("./cards.tsx")).SiteCards);
siteParts.Submission = lazy(async () => (await import("./submission.tsx")).PublishedSubmission);

const opened =
  siteKind() === "list" ? undefined : import("./contest.ts").then(async ({ siteContest }) => await siteContest());

useTransport({
  async ask<N extends Name>(
    name: N,
    request: object,
    onProgress: (progress: ProgressOf<N>) => void,
    signal?: AbortSignal,
  ) {
    try {
      if (opened === undefined) throw new NodeError("DIKAST_NO_CONTEST", "choose a contest");
      const hooks = {
        onProgress: (progress: unknown) => onProgress(progress as ProgressOf<N>),
        ...(signal && { signal }),
      };
      return (await (await opened).service.call(name, request, hooks)) as ReplyOf<N>;
    } catch (error) {
      if (signal?.aborted === true || !(error instanceof Error)) throw error;
      const { code, details } = error as Partial<NodeError>;
      throw new NodeError(typeof code === "string" ? code : "DIKAST_SITE", error.message, details);
    }
  },
  listen(onEvent) {
    const listening = opened?.then(
      ({ service }) => service.listen(onEvent),
      // The page then asks for the status, and shows the error.
      (error: unknown) => {
        logFailure("open the contest")(error);
        onEvent({ type: "hello", state: "contest", node: null, version: "", at: Date.now(), archived: true });
      },
    );
    return () => void listening?.then((stop) => stop?.());
  },
});

void opened?.then(keepForOffline, handledElsewhere);
