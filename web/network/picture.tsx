/** The network diagram, in which submissions travel and votes become verdicts. */
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import type { NetworkCluster } from "../../src/api/views/index.ts";
import type { Verdict } from "../../protocol/model/index.ts";
import { DISPUTE_PANEL, TRUSTED } from "../../protocol/model/messages/evaluation.ts";
import { milliseconds } from "../parts/quantity.ts";
import { toneOf } from "../parts/verdict.tsx";
import { labelOf } from "../state/contest.ts";
import { networkTexts } from "../texts/en/network.ts";
import type { Flight } from "./flights.ts";
import { type Box, type Group, type Layout, layoutOf, type Point } from "./layout.ts";
import { at, Ballot, Chip, type Condition, CROWN, initialOf, Machine, shortened } from "./machine.tsx";
import { nameOf, nameOfGroup } from "./state.ts";

type Cluster = Group & Partial<Pick<NetworkCluster, "leader" | "tasks" | "loadMs">>;

interface PictureProps {
  readonly label: string;
  /** What stands to the leader's left. */
  readonly origin: { readonly role: "organizer" | "submitter"; readonly nodes: readonly string[] };
  readonly leader: string | null;
  /** The votes fly to the leader whenever the term changes. */
  readonly election?: { readonly term: number; readonly voters: readonly string[] } | undefined;
  readonly groups: readonly Cluster[];
  readonly flights: readonly Flight[];
  /** The log's verdicts, newest first. */
  readonly verdicts: readonly { readonly key: string; readonly verdict: Verdict }[];
  readonly conditionOf?: (node: string) => Condition | undefined;
}

const WIDTH_MIN = 280;
const LEADER_RADIUS = 27;
const CHIP_STEP = 34;
/** A cluster's bar is full with this many tasks, unless another one has more. */
const FULL_TASKS = 3;

export function Picture(props: PictureProps) {
  const element = useRef<HTMLDivElement>(null);
  const [width, setWidth] = useState(0);
  useLayoutEffect(() => {
    const { current } = element;
    if (current === null) return;
    const observer = new ResizeObserver(() => setWidth(current.clientWidth));
    observer.observe(current);
    setWidth(current.clientWidth);
    return () => observer.disconnect();
  }, []);
  return (
    <div class="picture" ref={element}>
      {width > 0 && <Diagram key={width} {...props} layout={layoutOf(Math.max(width, WIDTH_MIN), props.groups)} />}
    </div>
  );
}

type DiagramProps = PictureProps & { readonly layout: Layout<Cluster> };

function Diagram(props: DiagramProps) {
  const { label, layout, leader, election, flights, conditionOf } = props;
  const votes = new Map(flights.flatMap(({ frame }) => frame.votes).map((vote) => [vote.node, vote]));
  // One list in a fixed order, so that the machines move to their new clusters when a session begins.
  const machines = new Map(
    layout.groups.flatMap((group) =>
      group.places.map((place, index) => [group.members[index] ?? "", { group, place }] as const),
    ),
  );
  const placeOf = (node: string | undefined): Point => machines.get(node ?? "")?.place ?? layout.origin;
  const destinationOf = ({ frame, submitter }: Flight): Point => {
    if (frame.place === "submitter") return placeOf(submitter);
    if (frame.place === "corrector") return placeOf(frame.votes[0]?.node);
    if (frame.place !== "cluster") return layout[frame.place];
    const group = layout.groups.find(({ index }) => index === frame.cluster);
    if (group !== undefined) return topOf(group);
    return frame.cluster === TRUSTED ? layout.origin : layout.leader;
  };
  return (
    <svg class={layout.isDense ? "dense" : undefined} viewBox={`0 0 ${layout.width} ${layout.height}`} role="img">
      <title>{label}</title>
      {layout.groups.map((group) => (
        <ClusterBox key={group.index} {...props} group={group} />
      ))}
      <TopRow {...props} />
      <g>
        {[...machines]
          .toSorted(([a], [b]) => (a < b ? -1 : 1))
          .map(([node, { group, place }]) => (
            <Machine
              key={node}
              node={node}
              place={place}
              room={layout.isDense ? undefined : group.cellWidth}
              office={node === leader ? "central" : node === group.leader ? "head" : undefined}
              condition={conditionOf?.(node)}
              vote={votes.get(node)}
            />
          ))}
      </g>
      <g key={election?.term}>
        {election?.voters.map((voter) => {
          const { x, y } = placeOf(voter);
          return (
            <path
              key={voter}
              class="election-vote"
              pathLength={1}
              d={`M${x} ${y}L${layout.leader.x} ${layout.leader.y}`}
            />
          );
        })}
      </g>
      {flights.map((flight) => (
        <g
          key={flight.submission}
          class={`parcel at-${flight.frame.place} tone-${toneOf(flight.frame.verdict)}`}
          style={at(destinationOf(flight))}
        >
          <rect x={-20} y={-13} width={40} height={26} rx={13} />
          <text y={4.5}>{flight.frame.verdict ?? shortened(labelOf(flight.problem), 30)}</text>
        </g>
      ))}
    </svg>
  );
}

function TopRow({ layout, origin, leader, election, flights, verdicts, conditionOf }: DiagramProps) {
  const words = networkTexts();
  const room = layout.width / 3;
  const [first, ...others] = origin.nodes;
  const vote = flights.flatMap(({ frame }) => frame.votes).find(({ node }) => origin.nodes.includes(node));
  const condition = leader === null ? undefined : conditionOf?.(leader);
  const isLying = origin.role === "organizer" && origin.nodes.some((node) => conditionOf?.(node) === "lying");
  const isVacant = leader === null || condition === "killed" || condition === "cutOff";
  const slots = Math.min(5, Math.floor((room - 16) / CHIP_STEP));
  const logWidth = slots * CHIP_STEP + 10;
  return (
    <>
      <path class="wire" d={`M${layout.origin.x} ${layout.origin.y}H${layout.log.x}`} />
      <g class={isLying ? "origin lying" : "origin"} style={at(layout.origin)}>
        <Caption
          kind={words[origin.role]}
          name={
            (first === undefined ? "" : shortened(nameOf(first), room)) +
            (others.length > 0 ? ` +${others.length}` : "")
          }
        />
        <rect x={-22} y={-22} width={44} height={44} rx={origin.role === "organizer" ? 11 : 22} />
        {origin.role === "organizer" ? (
          <path d="M-10-8h20v13h-20zM-14 9h28" />
        ) : (
          <text class="initial" y={5}>
            {initialOf(first ?? "")}
          </text>
        )}
        {isLying && (
          <text class="accusation" y={38}>
            {words.caught}
          </text>
        )}
        {vote !== undefined && <Ballot vote={vote} />}
      </g>
      <g class={isVacant ? "central-leader vacant" : "central-leader"} style={at(layout.leader)}>
        <Caption kind={words.leader} name={isVacant ? words.noLeader : shortened(nameOf(leader), room)} />
        <circle key={election?.term} class="halo" r={LEADER_RADIUS} />
        <circle class="disc" r={LEADER_RADIUS} />
        <path d={CROWN} transform="scale(1.25)" />
      </g>
      <g class="signed-log" style={at(layout.log)}>
        <Caption kind={words.everywhere} name={words.log} />
        <rect x={-logWidth / 2} y={-18} width={logWidth} height={36} rx={9} />
        {verdicts.slice(0, slots).map(({ key, verdict }, index) => (
          <g key={key} class="logged" style={at({ x: (index - (slots - 1) / 2) * CHIP_STEP, y: 0 })}>
            <Chip verdict={verdict} />
          </g>
        ))}
      </g>
    </>
  );
}

function Caption({ kind, name }: { readonly kind: string; readonly name: string }) {
  return (
    <>
      <text class="role" y={-56}>
        {kind}
      </text>
      <text class="holder" y={-38}>
        {name}
      </text>
    </>
  );
}

function topOf({ x, y, width }: Box): Point {
  return { x: x + width / 2, y };
}

function ClusterBox({ group, layout, flights, conditionOf }: DiagramProps & { readonly group: Cluster & Box }) {
  const words = networkTexts();
  const { x, y, width, height, index, members, loadMs } = group;
  const here = flights.filter(({ frame }) => frame.cluster === index && frame.place === "cluster");
  // The animation runs behind the log, and the load should match what is seen.
  const tasks = Math.max(group.tasks ?? 0, here.filter(({ frame }) => frame.verdict === null).length);
  const full = Math.max(FULL_TASKS, tasks, ...layout.groups.map((each) => each.tasks ?? 0));
  const load = tasks === 0 ? words.idle : words.judging(tasks);
  const isCutOff = 2 * members.filter((node) => conditionOf?.(node) === "cutOff").length > members.length;
  const [from, to] = [{ x: layout.leader.x, y: layout.leader.y + LEADER_RADIUS }, topOf(group)];
  const middle = (from.y + to.y) / 2;
  const inset = layout.isDense ? 6 : 12;
  const bar = { x: x + inset, y: y + height - (layout.isDense ? 7 : 13), height: layout.isDense ? 3 : 5, rx: 2 };
  return (
    <g class={`cluster ${here.length > 0 ? "active" : ""} ${isCutOff ? "severed" : ""}`}>
      <title>{[nameOfGroup(index), load, ...(loadMs ? [milliseconds(loadMs)] : [])].join(" · ")}</title>
      {y === layout.groups[0]?.y && (
        <path
          class="wire"
          pathLength={100}
          d={`M${from.x} ${from.y}C${from.x} ${middle} ${to.x} ${middle} ${to.x} ${to.y}`}
        />
      )}
      <rect class="group" x={x} y={y} width={width} height={height} rx={layout.isDense ? 6 : 12} />
      <text class="group-name" x={x + inset} y={y + (layout.isDense ? 13 : 24)}>
        {layout.isDense && index < DISPUTE_PANEL ? index + 1 : nameOfGroup(index)}
      </text>
      {group.tasks !== undefined && (
        <>
          <rect class="load-track" {...bar} width={width - 2 * inset} />
          <rect class="load" {...bar} width={((width - 2 * inset) * tasks) / full} />
          {!layout.isDense && (
            <text class="load-text" x={bar.x} y={bar.y - 5}>
              {load}
            </text>
          )}
        </>
      )}
    </g>
  );
}
