/**
 * Draws what two teammates do at their editors, and checks two things: what is submitted is what its author saw and
 * chose, and nothing that she wrote is lost. A device is a browser, either a real one or one in memory.
 */
import assert from "node:assert/strict";
import { createHash } from "node:crypto";

export const PROBLEMS = ["sum", "twin"];
export const EXTENSIONS = { cpp: "cpp", python3: "py", javascript: "js" };
/** The manual promises this many earlier versions of a problem. */
const VERSIONS_MAX = 10;

const ACTIONS = [
  ["type", "type", "paste", "paste", "upload", "language", "language", "submit", "submit", "offer", "offer"],
  ["problem", "back", "reload", "reload", "tab", "teammate", "teammate", "outage"],
].flat();

/** Everything that the contestants write has this word, and no template does. */
const isWork = (text) => text.includes("work");

/** Returns the submissions that the contest must have. `counts` adds up what happened. */
export async function play(seed, devices, steps, counts = {}) {
  let draws = 0;
  const pick = (list) => list[createHash("sha256").update(`${seed}/${draws++}`).digest().readUInt32BE() % list.length];
  const people = devices.map((device) => ({ device, history: [PROBLEMS[0]], editors: {}, written: {} }));
  const [trace, submitted] = [[], []];
  try {
    for (let step = 0; step < steps; step += 1) {
      // An offer is most likely when someone has just come back.
      const action = pick(trace.at(-1)?.includes("teammate") ? ["offer", pick(ACTIONS)] : ACTIONS);
      const turn = { action, language: pick(Object.keys(EXTENSIONS)), text: `work${step}x`, pick };
      trace.push(`${step} ${turn.action} ${turn.language}`);
      const outcome = (await act(people, turn, submitted)) ?? turn.action;
      counts[outcome] = (counts[outcome] ?? 0) + 1;
      await checkEditor(people[0]);
    }
    for (const person of people) await checkNothingIsLost(person);
  } catch (error) {
    throw new Error(`seed ${seed}, after ${trace.join(", ")}: ${error.message}`, { cause: error });
  }
  return submitted;
}

async function act(people, { action, language, text, pick }, submitted) {
  const [{ device, history, editors, written }] = people;
  const problem = history.at(-1);
  const seen = await device.look();
  const own = (written[problem] ??= new Set());
  switch (action) {
    case "type":
    case "paste":
      await device[action](text);
      editors[problem] = { ...seen, text: action === "type" ? seen.text + text : text };
      own.delete(seen.text);
      return void own.add(editors[problem].text);
    case "upload":
      await device.upload(`file.${EXTENSIONS[language]}`, text);
      editors[problem] = { language, text };
      return void own.add(text);
    case "language":
      if (language === seen.language) return "nothing";
      await device.choose(language);
      editors[problem] = { language, text: isWork(seen.text) ? seen.text : (await device.look()).text };
      return undefined;
    case "offer": {
      const answer = await device.answerOffer(pick([true, false]));
      if (answer === "load" || answer === "put back") editors[problem] = await device.look();
      return answer;
    }
    case "submit":
      assert.equal(await device.submit(), isWork(seen.text), "work is submitted, and a template is not");
      if (!isWork(seen.text)) return "template";
      editors[problem] = seen;
      return void submitted.push({ problem, ...seen });
    case "problem":
      history.push(PROBLEMS.find((each) => each !== problem));
      return void (await device.open(history.at(-1)));
    case "back":
      if (history.length === 1) return "nothing";
      history.pop();
      return void (await device.back(history.at(-1)));
    case "tab":
      history.splice(0, history.length - 1);
      return void (await device.switchTab(problem));
    case "teammate":
      await device.leave();
      people.reverse();
      return void (await people[0].device.comeBack());
    default:
      return void (await device[action]());
  }
}

/** An editor that she has not used may show anything. */
async function checkEditor({ device, history, editors }) {
  const expected = editors[history.at(-1)];
  if (expected !== undefined) assert.deepEqual(await device.look(expected), expected);
}

async function checkNothingIsLost(person) {
  await person.device.reconnect();
  await person.device.reload();
  await checkEditor(person);
  const drafts = await person.device.stored();
  for (const [problem, texts] of Object.entries(person.written)) {
    const valuesOf = (kind) =>
      drafts
        .names()
        .filter((name) => name.split("/")[1] === kind && name.split("/")[3] === problem)
        .flatMap((name) => JSON.parse(drafts.read(name)));
    if (valuesOf("versions").length === VERSIONS_MAX) continue;
    const kept = [...valuesOf("draft"), ...valuesOf("versions")].map(({ files }) => files[0].text);
    for (const text of texts) assert.ok(kept.includes(text), `${JSON.stringify(text)} is lost`);
  }
}
