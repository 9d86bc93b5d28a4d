/** Runs one program of a communication task, with the arguments and pipes that CMS or task-maker would give it. */
import type { CommunicationOutcome, CommunicationRun, RunOutcome, ValidatorOutcome } from "../../engine.ts";
import { readManagerReport } from "../../judging/index.ts";
import type { Turn } from "../../sandbox.ts";
import type { NamedPipe, ProgramIo } from "../interpreter/program-io.ts";
import { type Engines, runWith } from "./engines.ts";
import { MANAGER, pipeFrom, type PipeNetwork, pipeTo } from "./pipe-network.ts";

/** A controller's descriptors begin here, above those that a program gets when it opens a file. */
const FIRST_FD = 1_000;
const START_COMMAND = "START_SOLUTION";
/** An instance's own output is only shown, so no more of it is passed between threads. */
const KEPT_BYTES_MAX = 128 * 1024;
const TURNS_MAX = 4_000;
const NOTHING = new Uint8Array(0);

export interface PartyJob {
  readonly run: CommunicationRun;
  readonly buffer: ArrayBufferLike;
  /** `MANAGER`, or the number of an instance. */
  readonly party: number;
}

export interface PartyResult {
  readonly outcome: ValidatorOutcome;
  /** The result was known before this program ended. */
  readonly wasStopped: boolean;
  readonly transcript: readonly Turn[];
}

/** Runs the steps of a read or write to their end, letting the other programs take their turns. */
export type Finish = <T>(steps: Generator<void, T>) => T;

/** Runs the program from its first turn to its end. The caller then passes the turn on. */
export function runParty(
  engines: Engines,
  { run, party }: PartyJob,
  network: PipeNetwork,
  finish: Finish,
): PartyResult {
  const end = (pipe: number, use: "read" | "write"): NamedPipe => ({
    ...(use === "read"
      ? { read: (max) => finish(network.read(pipe, max)) }
      : { write: (bytes) => finish(network.write(pipe, bytes)) }),
    setClosed: (isClosed) => network.setClosed(pipe, isClosed),
  });
  const transcript = new Transcript(run);
  const { program, input, limits } = party === MANAGER ? run.manager : run.submission;
  const { args, io } = party === MANAGER ? managerSide(run, network, end, transcript) : instanceSide(run, party, end);
  const outcome = runWith(engines, program, { ...input, args: [...args, ...input.args] }, limits, io);
  const wasStopped = network.isDecided;
  if (party === MANAGER) {
    network.end(readManagerReport(outcome, run.rules)?.share === 0);
    return { outcome, wasStopped, transcript: transcript.turns };
  }
  const { status, cost, stdout, stderr } = outcome;
  network.end(network.spend(cost) > limits.costMax || status.type !== "exited" || status.code !== 0);
  const kept = { stdout: stdout.slice(0, KEPT_BYTES_MAX), stderr: stderr.slice(0, KEPT_BYTES_MAX), writtenFiles: {} };
  return { outcome: { ...outcome, ...kept }, wasStopped, transcript: [] };
}

/** `results` are by the program's number. */
export function communicationOutcome(results: ReadonlyMap<number, PartyResult>): CommunicationOutcome {
  const [manager, ...instances] = [...results].sort(([a], [b]) => a - b).map(([, result]) => result);
  const counted = ({ outcome, wasStopped }: PartyResult): RunOutcome =>
    wasStopped && outcome.status.type !== "abstained" ? { ...outcome, status: { type: "exited", code: 0 } } : outcome;
  const hasManager = manager?.wasStopped === false || manager?.outcome.status.type === "abstained";
  return {
    manager: hasManager ? manager.outcome : undefined,
    instances: instances.map(counted),
    transcript: manager?.transcript ?? [],
  };
}

type PipeEnd = (pipe: number, use: "read" | "write") => NamedPipe;

interface Side {
  readonly args: readonly string[];
  readonly io: ProgramIo;
}

const pathTo = (index: number): string => `/fifo${index}/m_to_u${index}`;
const pathFrom = (index: number): string => `/fifo${index}/u${index}_to_m`;

function instanceSide({ rules, submission }: CommunicationRun, party: number, end: PipeEnd): Side {
  const index = party - 1;
  const [reading, writing] = [end(pipeTo(party), "read"), end(pipeFrom(party), "write")];
  const numbered = rules.instances > 1 && rules.io !== "controller" ? [String(index)] : [];
  if (rules.io === "pipes" && submission.program.type !== "javascript") {
    const pipes = new Map([
      [pathTo(index), { ...reading, opposite: pathFrom(index) }],
      [pathFrom(index), { ...writing, opposite: pathTo(index) }],
    ]);
    return { args: [...pipes.keys(), ...numbered], io: { read: () => NOTHING, write: () => undefined, pipes } };
  }
  return {
    // JavaScript has no other files than these.
    args: [...(rules.io === "pipes" ? ["/dev/stdin", "/dev/stdout"] : []), ...numbered],
    io: {
      read: (max) => reading.read?.(max) ?? NOTHING,
      write: (_fd, bytes) => writing.write?.(bytes),
      close: () => writing.setClosed(true),
    },
  };
}

function managerSide(
  { rules, manager }: CommunicationRun,
  network: PipeNetwork,
  end: PipeEnd,
  transcript: Transcript,
): Side {
  const isController = rules.io === "controller";
  const pipes = new Map<string, NamedPipe>();
  for (let index = 0; index < rules.instances; index++) {
    const [from, to] = [pipeFrom(index + 1), pipeTo(index + 1)];
    const fdOf = (pipe: number): number | undefined => (isController ? FIRST_FD + pipe : undefined);
    pipes.set(pathFrom(index), {
      ...transcript.heard(end(from, "read"), index),
      fd: fdOf(from),
      opposite: pathTo(index),
    });
    pipes.set(pathTo(index), { ...transcript.heard(end(to, "write"), index), fd: fdOf(to), opposite: pathFrom(index) });
    if (!isController) network.request();
  }
  let unread = isController ? NOTHING : manager.input.stdin;
  const read = (max: number): Uint8Array => {
    const bytes = unread.subarray(0, max);
    unread = unread.subarray(bytes.length);
    return bytes;
  };
  if (!isController) return { args: [...pipes.keys()], io: { read, write: () => undefined, pipes } };
  let unfinished = "";
  // A controller asks for an instance on its standard output, and reads the two descriptors from its standard input.
  const write = (_fd: 1 | 2, bytes: Uint8Array): void => {
    const lines = (unfinished + new TextDecoder().decode(bytes)).split("\n");
    unfinished = (lines.pop() ?? "").slice(0, 2 * START_COMMAND.length);
    for (const line of lines) {
      const instance = line.trim() === START_COMMAND ? network.request() : undefined;
      if (instance === undefined) continue;
      const reply = `${FIRST_FD + pipeTo(instance)} ${FIRST_FD + pipeFrom(instance)}\n`;
      unread = new TextEncoder().encode(new TextDecoder().decode(unread) + reply);
    }
  };
  return { args: [], io: { read, write, pipes } };
}

/** The beginning of what the manager writes and reads. It goes one read or write beyond its bound, to show the cut. */
class Transcript {
  readonly turns: Turn[] = [];
  readonly #namesInstances: boolean;
  #bytesLeft: number;

  constructor({ rules, transcriptBytesMax }: CommunicationRun) {
    this.#namesInstances = rules.instances > 1;
    this.#bytesLeft = transcriptBytesMax;
  }

  heard(pipe: NamedPipe, instance: number): NamedPipe {
    if (this.#bytesLeft === 0) return pipe;
    const { read, write } = pipe;
    if (read !== undefined) return { ...pipe, read: (max) => this.#add("submission", read(max), instance) };
    return { ...pipe, write: (bytes) => write?.(this.#add("judge", bytes, instance)) };
  }

  #add(from: Turn["from"], bytes: Uint8Array, instance: number): Uint8Array {
    if (this.#bytesLeft < 0 || bytes.length === 0 || this.turns.length === TURNS_MAX) return bytes;
    this.turns.push({ from, bytes: bytes.slice(0, this.#bytesLeft + 1), ...(this.#namesInstances && { instance }) });
    this.#bytesLeft -= bytes.length;
    return bytes;
  }
}
