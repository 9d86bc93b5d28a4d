/**
 * Estimates what a round asks of the organizer's line and cores. The page and the terminal both print this. The
 * constants are measured bytes (docs/performance.md, "Crowds"), with room for peaks.
 */
import { counted } from "../model/words.ts";
import { coresNeeded, type JudgingLoad, SOLVERS_NEEDED } from "./secrecy-advice.ts";

export interface ContestLoad extends Omit<JudgingLoad, "teams"> {
  /** Before compression. */
  readonly testBytes: number;
  /** What a browser downloads with the statements. */
  readonly pictureBytes: number;
  /** True if a statement is a PDF or shows one, so that browsers need the viewer. */
  readonly hasPdfs?: boolean;
}

export interface Turnout {
  readonly browsers: number;
  readonly nodes: number;
  /** Those of the nodes that reach each other only through the organizer's machine. */
  readonly relayed: number;
}

export interface Capacity extends Turnout {
  readonly uploadMbit: number;
  /** The total of all trusted judges. It includes the runs that confirm the contestants' verdicts. */
  readonly cores: number;
  /** How long that upload takes to send everyone what they need before the start. */
  readonly downloadMinutes: number;
}

/** A thousand browsers take 8 to 9 Mbit/s while they arrive, and a hundred relayed nodes 14 Mbit/s at the start. */
const KBIT = { base: 1700, contestant: 8.3, relayed: 100 };
/** The page with its editor and its font for formulas. */
const PAGE_BYTES = 800_000;
const PDF_VIEWER_BYTES = 550_000;
/** The further copies of secret tests come from spare capacity. */
const SECRET_COPIES = 2;

export function estimateCapacity(load: ContestLoad, turnout: Turnout): Capacity {
  const { browsers, nodes, relayed } = turnout;
  const teams = browsers + nodes;
  const uploadMbit = Math.ceil(Math.round(KBIT.base + KBIT.contestant * teams + KBIT.relayed * relayed) / 1000);
  const isSecret = load.level === "solvers" || load.level === "organizers";
  // Browsers judge nothing, so without enough nodes the organizer's machines judge everything at any level.
  const hasJudges = nodes >= (isSecret ? SOLVERS_NEEDED + 1 : load.clusterSize);
  const cores = coresNeeded({ ...load, teams, level: hasJudges ? load.level : "organizers" });
  const testCopies = Math.min(nodes, isSecret ? SECRET_COPIES : 1 + relayed);
  const pageBytes = PAGE_BYTES + (load.hasPdfs === true ? PDF_VIEWER_BYTES : 0);
  const bytes = browsers * pageBytes + (browsers + relayed) * load.pictureBytes + testCopies * load.testBytes;
  return { ...turnout, uploadMbit, cores, downloadMinutes: Math.ceil((8 * bytes) / (uploadMbit * 1e6) / 60) };
}

export type RoundKind = "browsers" | "nodes" | "relayed";

/** An organizer rarely knows how people will join, so each way gets its estimate. */
export function capacitiesFor(load: ContestLoad, teams: number): Readonly<Record<RoundKind, Capacity>> {
  return {
    browsers: estimateCapacity(load, { browsers: teams, nodes: 0, relayed: 0 }),
    nodes: estimateCapacity(load, { browsers: 0, nodes: teams, relayed: 0 }),
    relayed: estimateCapacity(load, { browsers: 0, nodes: teams, relayed: teams }),
  };
}

export function describeCapacity({ browsers, nodes, relayed, uploadMbit, cores, downloadMinutes }: Capacity): string {
  const who = [
    browsers > 0 && counted(browsers, "browser"),
    nodes > relayed && counted(nodes - relayed, "node"),
    relayed > 0 && counted(relayed, "relayed node"),
  ];
  const needs = [
    `${uploadMbit} Mbit/s of upload`,
    cores > 0 && counted(cores, "core"),
    `${downloadMinutes} min to download`,
  ];
  return `For ${who.filter(Boolean).join(" and ")}: about ${needs.filter(Boolean).join(", ")}.`;
}
