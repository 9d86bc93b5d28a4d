/** The components that only a static website has. Its entry fills them in, so the usual page never imports them. */
import type { ComponentType } from "preact";

interface SiteParts {
  List: ComponentType;
  Banner: ComponentType;
  Intro: ComponentType;
  Cards: ComponentType;
  Submission: ComponentType<{ readonly id: string }>;
}

export const siteParts = {} as SiteParts;
