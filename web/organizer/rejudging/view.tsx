/** `/rejudging` lists the rejudgings, and `/rejudging/ID` previews one. */
import type { Hash } from "../../../protocol/model/index.ts";
import { route } from "../../router.ts";
import { Difference } from "./difference.tsx";
import { Overview } from "./overview.tsx";

export function RejudgingView() {
  const id = route.value[1];
  return id === undefined ? <Overview /> : <Difference key={id} id={id as Hash} />;
}
