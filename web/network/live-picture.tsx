/** The diagram of the network as it is now. */
import type { NetworkOverview } from "../../src/api/views/index.ts";
import { networkTexts } from "../texts/en/network.ts";
import { useFlights } from "./flights.ts";
import { type Condition, CROWN } from "./machine.tsx";
import { Picture } from "./picture.tsx";
import { demo } from "./state.ts";

export function LivePicture({ network }: { readonly network: NetworkOverview }) {
  const words = networkTexts();
  const { clusters, omittedClusters, events, machines } = network;
  const flights = useFlights(events, network.board?.frozen === true);
  const controlled = demo.value;
  const isOrganizerCaught = controlled?.presses.some(({ outcome }) => outcome?.type === "caught") === true;
  const conditionOf = (node: string): Condition | undefined => {
    if (isOrganizerCaught && network.sages.some((sage) => sage === node)) return "lying";
    const standing = machines[node]?.standing;
    const caused = (["killed", "cutOff", "lying"] as const).find((kind) =>
      controlled?.[kind].some((id) => id === node),
    );
    return caused ?? (standing === "good" ? undefined : standing);
  };
  // A verdict enters the picture's log when its animation gets there, and a correction replaces it.
  const verdicts = new Map(
    events.flatMap((event) =>
      event.type === "judged" || event.type === "corrected" ? [[event.submission, event.verdict] as const] : [],
    ),
  );
  for (const { submission, frame } of flights) {
    if (frame.place === "log" && frame.verdict !== null) verdicts.set(submission, frame.verdict);
    else verdicts.delete(submission);
  }
  return (
    <>
      <Picture
        label={words.picture(clusters.length + omittedClusters)}
        origin={{ role: "organizer", nodes: network.sages }}
        leader={network.leader}
        election={events.findLast((event) => event.type === "elected")}
        groups={clusters}
        flights={flights}
        verdicts={[...verdicts].map(([key, verdict]) => ({ key, verdict })).toReversed()}
        conditionOf={conditionOf}
      />
      {clusters.length === 0 && <p class="muted">{words.noClusters}</p>}
      {omittedClusters > 0 && <p class="muted small">{words.moreGroups(omittedClusters)}</p>}
      <ul class="picture-legend">
        <li>
          <span class="legend-mark self" /> {words.legendYou}
        </li>
        <li>
          <svg viewBox="-12 -12 24 22" aria-hidden="true">
            <path d={CROWN} />
          </svg>
          {words.legendHead}
        </li>
        <li>
          <span class="legend-mark" /> {words.legendParcel}
        </li>
      </ul>
    </>
  );
}
