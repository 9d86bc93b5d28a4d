/** One machine of the network diagram, with its vote. */
import type { Verdict } from "../../protocol/model/index.ts";
import { toneOf } from "../parts/verdict.tsx";
import { networkTexts } from "../texts/en/network.ts";
import type { Vote } from "./frames.ts";
import type { Point } from "./layout.ts";
import { isSelf, nameOf, properNameOf } from "./state.ts";

export type Condition = keyof ReturnType<typeof networkTexts>["conditions"];

interface MachineProps {
  readonly place: Point;
  readonly node: string;
  /** The width available for the name, in pixels. Without it, the machine is only a dot. */
  readonly room: number | undefined;
  readonly office: "central" | "head" | undefined;
  readonly condition: Condition | undefined;
  readonly vote: Vote | undefined;
}

const CHARACTER_WIDTH = 6.6;
export const CROWN = "M-9 6L-11-6l6 4.500L0-9l5 7.500L11-6 9 6z";

/** As a style, so that a change of place is animated. */
export function at({ x, y }: Point): { readonly transform: string } {
  return { transform: `translate(${x}px, ${y}px)` };
}

export function Machine({ place, node, room, office, condition, vote }: MachineProps) {
  const remark = condition && networkTexts().conditions[condition];
  const classes = ["machine", office, condition, isSelf(node) && "self", vote && `signed tone-${toneOf(vote.verdict)}`];
  return (
    <g class={classes.filter(Boolean).join(" ")} style={at(place)}>
      <title>{[nameOf(node), remark].filter(Boolean).join(": ")}</title>
      <circle r={room === undefined ? 4 : 18} />
      {room !== undefined && (
        <>
          <text class="initial" y={5}>
            {condition === "killed" ? "×" : initialOf(node)}
          </text>
          {office !== undefined && (
            <path class="crown" d={CROWN} transform="translate(-12 -21) rotate(-30) scale(0.7)" />
          )}
          <text class="name" y={33}>
            {shortened(nameOf(node), room)}
          </text>
          <text class="condition" y={46}>
            {remark}
          </text>
          {vote !== undefined && <Ballot vote={vote} />}
        </>
      )}
    </g>
  );
}

export function Ballot({ vote }: { readonly vote: Vote }) {
  return (
    <g class={vote.isOverruled ? "ballot overruled" : "ballot"} transform="translate(17 -17)">
      <Chip verdict={vote.verdict} />
      {vote.isOverruled && <path d="M-18 7L18-7" />}
    </g>
  );
}

export function Chip({ verdict }: { readonly verdict: Verdict }) {
  return (
    <g class={`result-chip tone-${toneOf(verdict)}`}>
      <rect x={-15} y={-10} width={30} height={20} rx={5} />
      <text y={4}>{verdict}</text>
    </g>
  );
}

export function initialOf(node: string): string {
  return String.fromCodePoint(properNameOf(node).codePointAt(0) ?? 63).toUpperCase();
}

export function shortened(name: string, room: number): string {
  const most = Math.floor(room / CHARACTER_WIDTH);
  return name.length > most ? `${name.slice(0, most - 1).toWellFormed()}…` : name;
}
