/** The components that only a static website has. Its entry fills them in, so the usual page never imports them. */
import type { ComponentType } from "preact";
import type { Language } from "../../protocol/model/language.ts";

interface SiteParts {
  List: ComponentType;
  Banner: ComponentType;
  Intro: ComponentType;
  Cards: ComponentType;
  Submission: ComponentType<{ readonly id: string }>;
}

export const siteParts = {} as SiteParts;

/** What the shared views need to know about the site's contest. It is set before they render. */
export const siteFacts: { language?: Language | undefined; untested?: readonly string[] } = {};
