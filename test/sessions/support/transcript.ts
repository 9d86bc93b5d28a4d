/** Writes down what the nodes of a scripted contest do, one line for each step. */
import { parseBlocks } from "../../../protocol/ledger/linked-block.ts";
import { decodeBody } from "../../../protocol/model/index.ts";

/**
 * Starts recording, and returns the lines so far. They have every command, crash, start and committed block. `topics`
 * adds kinds of messages, types of notices and the beginnings of stored keys.
 */
export function transcribe(world, topics) {
  const lines = [];
  const startMicros = world.now;
  const seenBlocks = new Set();
  const write = (who, text) => {
    const seconds = ((world.now - startMicros) / 1e6).toFixed(3);
    lines.push(`${seconds.padStart(7)} ${who.padEnd(4)} ${text.replaceAll(/[0-9a-f]{64}/g, "…")}`);
  };
  const nameOf = (id) => {
    const index = world.hosts.findIndex((host) => host.id === id);
    return index === 0 ? "sage" : `n${index}`;
  };

  function causeOf(event) {
    if (event.type === "message-received") return `gets ${event.message.kind} from ${nameOf(event.from)}`;
    if (event.type === "timer-fired") return `timer ${event.timer}`;
    return event.type === "command-received" ? `command ${(event.command.wish ?? event.command).type}` : event.type;
  }

  function describe(effect) {
    if (effect.type === "reply") return [`reply ${effect.body.code ?? effect.body.type}`];
    if (effect.type === "notify") return topics.includes(effect.notice.type) ? [`notice ${effect.notice.type}`] : [];
    if (effect.type === "store")
      return effect.writes
        .filter(({ key }) => topics.some((topic) => topic.includes("/") && key.startsWith(topic)))
        .map(({ key, value }) => `${value ? "store" : "delete"} ${key.replace(/\/0+(?=\d)/, "/")}`);
    if (effect.message === undefined) return topics.includes(effect.type) ? [effect.type] : [];
    const receiver = effect.type === "send" ? nameOf(effect.to) : "all";
    return topics.includes(effect.message.kind) ? [`${effect.message.kind} → ${receiver}`] : [];
  }

  function writeBlocks({ body }) {
    for (const { hash, block } of parseBlocks(decodeBody("committed", body).blocks)) {
      if (!seenBlocks.has(hash))
        write("log", `block ${block.index}: ${block.entries.map(entryText).join(", ") || "empty"}`);
      seenBlocks.add(hash);
    }
  }

  world.observers.push({
    stepped(host, event, effects) {
      const done = effects.flatMap(describe).reduce(joinReceivers, []);
      if (done.length > 0 || event.type === "command-received")
        write(nameOf(host.id), [causeOf(event), done.join("; ")].filter(Boolean).join(": "));
      for (const { message } of effects) if (message?.kind === "committed") writeBlocks(message);
    },
    statusChanged: (host) => write(nameOf(host.id), `is ${host.status}`),
    linksChanged: () => write("net", "a partition begins or ends"),
  });
  return lines;
}

function entryText({ type, message }) {
  if (type === "order") return `order ${decodeBody("order", message.body).action.type}`;
  return type === "fact" ? message.kind : type;
}

/** Turns "vote → n1; vote → n2" into "vote → n1 n2". */
function joinReceivers(texts, text) {
  const [kind, receiver] = text.split(" → ");
  return texts.at(-1)?.startsWith(`${kind} → `)
    ? [...texts.slice(0, -1), `${texts.at(-1)} ${receiver}`]
    : [...texts, text];
}
