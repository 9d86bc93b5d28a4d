/** Entry of a browser's workers. The page sends jobs to one and compilations to another, so that Stop loses little. */
import type { Toolchain } from "../../engine.ts";
import { JudgeError } from "../../judging/index.ts";
import { JobRunner } from "../../wasm/evaluator/jobs.ts";
import { createToolchains } from "../../wasm/evaluator/toolchains.ts";
import { OpenPacks } from "../../wasm/runner/index.ts";
import { decodeArchive } from "../archive.ts";
import { surroundings } from "../host.ts";
import type { CompileReply, CompileRequest, FromWorker, ToWorker } from "../messages.ts";
import { watchMemories } from "../zeros.ts";
import { DeepRunner } from "./deep-runner.ts";
import { adaptWebAssembly, CAN_SWITCH_STACKS, isOverflow, withSwitchedStacks } from "./stacks.ts";

interface Port {
  postMessage(message: FromWorker): void;
  onmessage: (event: { readonly data: ToWorker }) => void;
}

/** It leads to the page. The frame hands it over in its only message. */
let port: Port | undefined;
const send = (message: FromWorker): void => port?.postMessage(message);
const OPTIONS = { cacheDirectory: "" };

watchMemories();
adaptWebAssembly();

const reading = new Map<number, (content: Uint8Array | string) => void>();
let nextRead = 0;
surroundings.read = async (directory, name) => {
  const id = nextRead++;
  const content = await new Promise<Uint8Array | string>((resolve) => {
    reading.set(id, resolve);
    send({ type: "read", id, directory, name });
  });
  reading.delete(id);
  if (typeof content === "string") throw new Error(content);
  return content;
};
surroundings.keep = (key, content) => send({ type: "keep", key, content: new Blob([content]) });

const onRun = (costMax: number): void => send({ type: "running", costMax });
const runner = new DeepRunner({ ...OPTIONS, onRun });
const jobs = new JobRunner({ ...OPTIONS, runner, warming: runner.plain, onRun, send });

const packToolchains = new OpenPacks((language, pack) => language.createToolchain(pack, OPTIONS));
let toolchains: ReadonlyMap<string, Toolchain> | undefined;

async function compile({ language, sources, limits, pack }: CompileRequest): Promise<CompileReply> {
  const toolchain = pack ? packToolchains.get(pack) : (toolchains ??= createToolchains("")).get(language);
  if (toolchain === undefined) throw new JudgeError(`the embedded sandbox does not support ${language}`);
  return { type: "outcome", outcome: await toolchain.compile(sources, limits) };
}

async function onCompile(request: CompileRequest, switchesStacks: boolean): Promise<void> {
  const work = (): Promise<CompileReply> => compile(request);
  // A compiler's overflow is thrown, and its log does not name a trap.
  const judgement = { needsTrap: () => false, hasOverflowed: () => false };
  try {
    send({ type: "compiled", reply: await (switchesStacks ? withSwitchedStacks(work, judgement) : work()) });
  } catch (error) {
    const reason = error instanceof Error ? error.message : String(error);
    if (isOverflow(reason) && CAN_SWITCH_STACKS && !switchesStacks) send({ type: "too-deep" });
    else send({ type: "compiled", reply: { type: "failed", reason } });
  }
}

const unpack = (archive: Blob): Promise<ArrayBuffer> =>
  new Response(archive.stream().pipeThrough(new DecompressionStream("gzip"))).arrayBuffer();

async function install(archives: readonly Blob[], kept: ReadonlyMap<string, Blob>): Promise<void> {
  for (const archive of await Promise.all(archives.map(unpack)))
    for (const [name, bytes] of decodeArchive(archive)) surroundings.files.set(name, bytes);
  for (const [key, content] of kept) surroundings.files.set(key, new Uint8Array(await content.arrayBuffer()));
}

let installed = Promise.resolve();

async function onMessage(message: ToWorker): Promise<void> {
  if (message.type === "install") installed = installed.then(() => install(message.archives, message.kept));
  await installed;
  if (message.type === "file") reading.get(message.id)?.(message.content);
  if (message.type === "compiled") jobs.onCompiled(message.id, message.reply);
  if (message.type === "compile") await onCompile(message.request, message.switchesStacks);
  if (message.type === "job") {
    runner.usePacks(message.packs);
    await jobs.carryOut(message.job);
  }
}

Object.assign(globalThis, {
  onmessage({ ports: [given] }: { readonly ports: readonly [Port] }): void {
    port = given;
    // oxlint-disable-next-line unicorn/prefer-add-event-listener -- assigning also starts the port
    port.onmessage = ({ data }) => {
      onMessage(data).catch((error: unknown) => send({ type: "guard", reason: String(error) }));
    };
  },
});
