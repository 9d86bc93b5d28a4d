/**
 * The organizer's page: shown where `hello` says `organizes`, on the parts, the style and the state that the contestants' page has.
 *
 * An area has a folder here, a section of its own name in `web/texts/en.ts` and `es.ts`, and a style sheet that `web/style.css` imports.
 * To add a view: export it from the folder's file, give it an address below, and, where the navigation shall lead to it, an icon
 * (`web/parts/icon.tsx`), a name in `t().frame` and a line in `places.ts`. A view reads `route` for what follows its address.
 *
 * What a node does for it is an operation (`src/api/operations`). `order(wish)` (`orders.ts`) gives any order of the commands; with
 * `<OrderButton>` (`order-button.tsx`) those that cannot be taken back ask once.
 */
import { lazy } from "../parts/lazy.tsx";

export const ORGANIZER_VIEWS = {
  dashboard: lazy(async () => (await import("./dashboard/view.tsx")).DashboardView),
  make: lazy(async () => (await import("./setup/view.tsx")).SetupView),
  rejudging: lazy(async () => (await import("./rejudging/view.tsx")).RejudgingView),
  results: lazy(async () => (await import("./end/results.tsx")).ResultsView),
  ceremony: lazy(async () => (await import("./end/ceremony.tsx")).CeremonyView),
};
