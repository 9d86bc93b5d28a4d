/** The page of `remote.ts`: it passes the test's calls to a `BrowserSandbox`. */
import { ConfinedWorker } from "../../../web/sandbox/confined-worker.ts";
import { BrowserSandbox } from "../../../web/sandbox/index.ts";
import { decode, encode } from "./wire.ts";

const socket = new WebSocket(`ws://${location.host}/`);
const send = (message) => socket.send(encode(message));
const readFile = async (directory, name) => {
  const response = await fetch(`file?${new URLSearchParams({ directory, name }).toString()}`);
  if (!response.ok) throw new Error("no such file");
  return new Uint8Array(await response.arrayBuffer());
};
let sandbox = new BrowserSandbox({ url: "toolchains/", readFile });
const running = new Map();

const OWN_CALLS = {
  /** Like a reload, this keeps only what is stored. */
  async reopen() {
    await sandbox.close();
    sandbox = new BrowserSandbox({ url: "toolchains/", readFile });
  },
  async timeRun(task) {
    const startMs = performance.now();
    const { verdict } = await sandbox.run(task);
    return { verdict, ms: performance.now() - startMs };
  },
  /** Runs a script where the sandbox's own would run, and returns its first message. */
  async confined(script) {
    await globalThis.caches?.open("page");
    const packed = await new Response(new Blob([script]).stream().pipeThrough(new CompressionStream("gzip"))).blob();
    const worker = new ConfinedWorker({ file: async () => packed }, "script");
    return await new Promise((resolve) => (worker.onMessage = resolve)).finally(() => worker.close());
  },
};

// oxlint-disable-next-line unicorn/prefer-add-event-listener -- there is only this listener
socket.onmessage = async ({ data }) => {
  const { id, method, args, reports, isAborted } = decode(data);
  if (method === "abort") return running.get(id).abort();
  running.set(id, new AbortController());
  // A separate message would come too late for a call that has nothing to wait for.
  if (isAborted) running.get(id).abort();
  const options = {
    signal: running.get(id).signal,
    onProgress: (progress) => send({ id, progress }),
    ...(reports && { onTest: (report) => send({ id, report }) }),
  };
  try {
    const result = await (OWN_CALLS[method] ?? sandbox[method]).call(sandbox, ...args, options);
    send({ id, result, profile: sandbox.profile });
  } catch (error) {
    send({ id, error: String(error) });
  }
};
