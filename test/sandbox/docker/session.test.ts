/** What a session asks of its containers, and what it makes of their replies. `runner.c` has the layout. */
import assert from "node:assert/strict";
import { hash } from "node:crypto";
import { test } from "node:test";
import { tarOf } from "../../../sandbox/docker/commands.ts";
import { isNativeLanguage, NATIVE_LANGUAGES, nativeLanguage } from "../../../sandbox/docker/languages.ts";
import { Session } from "../../../sandbox/docker/session.ts";
import { LIBRARY_FOLDER } from "../../../sandbox/judging/index.ts";
import { SandboxError } from "../../../sandbox/sandbox.ts";

const MIB = 2 ** 20;
const RUNNER = "DIKAST_SANDBOX_RUNNER";
const LIMITS = { costMax: 2_500, memoryBytesMax: 3 * MIB + 1, stdoutBytesMax: 70, stderrBytesMax: 80 };
const COMPILE_LIMITS = { timeMs: 2_000, memoryMiB: 5 };
const file = (name, text = "") => ({ name, bytes: Buffer.from(text) });
const native = (text = "code", more = []) => ({
  type: "native",
  language: "c",
  main: "a.c",
  files: [file("program", text), ...more],
});
const INPUT = { args: ["arg"], stdin: Buffer.from("in") };
const outcome = (status = "exited", code = 0) => [status, code, 900, 4096, "out ", "/build/err"];
const linesOf = (parts) =>
  parts.map((part) => (typeof part === "object" ? Buffer.from(part).toString() : part)).join("|");

/** Its containers give these replies, or throw them, in order. `events` has everything that they were asked. */
function sessionWith(...replies) {
  const events = [];
  async function ask(parts) {
    events.push(linesOf(parts));
    const reply = parts[0] === "install" ? [] : replies.shift();
    if (reply instanceof Error) throw reply;
    return reply.map((part) => Buffer.from(String(part)));
  }
  const pool = {
    take: async (memoryMiB) => events.push(`take ${memoryMiB}`) && { ask },
    give: async () => events.push("give"),
  };
  const kinds = () => events.map((event) => event.split(/[ |]/)[0]).join(" ");
  return { session: new Session(pool), events, kinds };
}

test("docker session: a compilation has its own container, skips included sources, and keeps only the artifacts", async () => {
  for (const language of ["c", "cpp"]) {
    const { session, events } = sessionWith([...outcome(), "program", "binary", "a.o", "object"]);
    const compiled = await session.compile(language, [file("a.c", '#include "b.c"'), file("b.c", "B")], COMPILE_LIMITS);
    const command = nativeLanguage(language).compile(["a.c"]);
    const job = `build|10001|2000000|7000|${5 * MIB}|262144|262144|${128 * MIB}|${command.length}|${command.join("|")}`;
    assert.deepEqual(events, ["take 5", `${job}|2|/build/a.c|#include "b.c"|/build/b.c|B|`, "give"]);
    assert.deepEqual(compiled, { type: "compiled", program: { ...native("binary"), language }, log: "out err" });
  }
});

test("docker session: a library travels as one archive, for Python's path or for the compiler's", async () => {
  const library = file(`${LIBRARY_FOLDER}/lib/x.h`, "X");
  for (const [language, name, use] of [
    ["python3", "a.py", /zipfile -c \.\.\/\.library\.zip \*\) && exec "\$@"\|sh\|python3/],
    ["c", "a.c", /export C_INCLUDE_PATH.*\|sh\|gcc/],
  ] as const) {
    const { session, events } = sessionWith(outcome());
    await session.compile(language, [file(name), library], COMPILE_LIMITS);
    assert.match(events[1], use);
    assert.ok(events[1].endsWith(linesOf(["2", `/build/${name}`, "", "/build/.library.tar", tarOf([library]), ""])));
  }
});

for (const [status, ending] of [
  ["exited", ""],
  ["cpu", "\nthe compiler took too long"],
  ["memory", "\nthe compiler took too much memory"],
  ["output", "\nthe compiler's output is too long"],
  ["signalled", "\nthe compiler failed (signal 1)"],
]) {
  test(`docker session: a compiler's status ${status} is a compilation error with its reason`, async () => {
    const { session } = sessionWith(outcome(status, 1));
    assert.deepEqual(await session.compile("c", [file("a.c")], COMPILE_LIMITS), {
      type: "rejected",
      log: `out err${ending}`,
    });
  });
}

test("docker session: a starved compiler is no verdict, and a strange file name starts no container", async () => {
  const { session, kinds } = sessionWith(outcome("starved"));
  for (const name of ["-a.c", "a b.c", "a/b.c", "a".repeat(101)])
    assert.deepEqual(await session.compile("c", [file("a.c"), file(name)], COMPILE_LIMITS), {
      type: "rejected",
      log: `file name not allowed: "${name}"`,
    });
  const busy = { code: "DIKAST_SANDBOX_BUSY", message: "this machine was too busy to run a compiler" };
  await assert.rejects(session.compile("c", [file("_a+b-".padEnd(100, "c"))], COMPILE_LIMITS), busy);
  assert.equal(kinds(), "take build give");
});

test("docker session: each program is installed once, in a container of its own, until the session is closed", async () => {
  const { session, events, kinds } = sessionWith(outcome(), outcome(), outcome());
  for (const text of ["code", "code", "edoc"]) await session.run(native(text), INPUT, LIMITS);
  await session.close();
  await session.close();
  assert.deepEqual(events.slice(0, 3), [
    "take 4",
    "install|program|code|1",
    `run|10001|2500|1008|${3 * MIB + 1}|70|80|0|2|./program|arg|0|in`,
  ]);
  await assert.rejects(session.run(native("late"), INPUT, LIMITS), {
    code: "DIKAST_SANDBOX_CLOSED",
    message: "the session is closed",
  });
  assert.equal(kinds(), "take install run run take install run give give take give");
});

for (const [status, code, expected, cost] of [
  ["exited", 3, { type: "exited", code: 3 }, 900],
  ["signalled", 11, { type: "trapped", reason: "signal 11" }, 900],
  ["cpu", 0, { type: "cost-exceeded" }, 2_500],
  ["wall", 0, { type: "cost-exceeded" }, 2_500],
  ["memory", 0, { type: "memory-exceeded" }, 900],
  ["output", 0, { type: "output-exceeded" }, 900],
  ["starved", 0, { type: "abstained", reason: "this machine was too busy to run the program" }, 900],
] as const) {
  test(`docker session: a run's status ${status} is ${expected.type}`, async () => {
    const ran = await sessionWith([...outcome(status, code), "unasked", "file"]).session.run(native(), INPUT, LIMITS);
    assert.deepEqual(ran, {
      status: expected,
      cost,
      memoryBytes: 4096,
      stdout: Buffer.from("out "),
      stderr: Buffer.from("/build/err"),
      writtenFiles: {},
    });
  });
}

test("docker session: figures stay between zero and the limit, and a malformed reply is the runner's fault", async () => {
  const runWith = (reply) => sessionWith(reply).session.run(native(), INPUT, LIMITS);
  const { cost, memoryBytes } = await runWith(["exited", 0, 9_000, -1, "", ""]);
  assert.deepEqual([cost, memoryBytes], [2_500, 0]);
  await assert.rejects(runWith(outcome().slice(0, -1)), { code: RUNNER, message: "the runner's reply is too short" });
  await assert.rejects(runWith(outcome("exited", 0.5)), {
    code: RUNNER,
    message: "the runner's reply is not a number",
  });
  await assert.rejects(runWith(outcome("asleep")), { code: RUNNER, message: 'the runner knows a status "asleep"' });
  await assert.rejects(sessionWith().session.run({ type: "wasi" }, INPUT, LIMITS), {
    code: RUNNER,
    message: "a program of another sandbox",
  });
});

test("docker session: a program that gets files runs as the validator's user, and only it can leave files", async () => {
  const { session, events } = sessionWith(outcome(), [...outcome(), "score", "1"]);
  await session.run(native(), { ...INPUT, files: { "/judge/in": Buffer.from("I") } }, LIMITS);
  const { writtenFiles } = await session.run(
    native(),
    { ...INPUT, writableDirectory: "/feedback/", writtenFiles: { "/feedback/old": Buffer.from("O") } },
    LIMITS,
  );
  const start = `run|10002|2500|1008|${3 * MIB + 1}|70|80`;
  assert.deepEqual(events.slice(2), [
    `${start}|0|2|./program|arg|1|/judge/in|I|in`,
    `${start}|70|2|./program|arg|1|/feedback/old|O|in`,
  ]);
  assert.deepEqual(writtenFiles, { "/feedback/score": Buffer.from("1") });
});

test("docker session: a run's command has the memory limit, the library and the named files", async () => {
  const { session, events } = sessionWith(outcome(), outcome());
  await session.run({ ...native(), language: "java" }, { ...INPUT, fileIo: { input: "a.in" } }, LIMITS);
  await session.run(native("code", [file(".library.zip")]), { ...INPUT, fileIo: { output: "a.out" } }, LIMITS);
  assert.match(events[2], /\|\/bin\/sh\|-c\|.*\|sh\|a\.in\|\|\/build\|java\|.*-Xmx4m\|/s);
  assert.match(events[5], /\|sh\|\|a\.out\|\/build\|env\|PYTHONPATH=\.library\.zip\|\.\/program\|arg\|0\|in$/);
});

for (const [endedFirst, writableDirectory, path] of [
  ["interactor", "/out/", "/out/score"],
  ["submission", undefined, "/feedback/score"],
] as const) {
  test(`docker session: two programs share a container with the memory of both, and the ${endedFirst} ends first`, async () => {
    const { session, events } = sessionWith([
      endedFirst,
      ...outcome("exited", 1),
      ...outcome("exited", 42),
      "score",
      "1",
    ]);
    const ran = await session.interact(
      native("S"),
      LIMITS,
      native("I"),
      { ...INPUT, writableDirectory },
      { ...LIMITS, costMax: 100 },
    );
    assert.deepEqual(events.slice(0, 2), ["take 7", "install|program|S|1|b/program|I|1"]);
    assert.match(events[2], /^pair\|10001\|2500\|.*\|1\|\.\/program\|0\|\|1000[12]\|100\|1001\|.*\|arg\|0\|in$/);
    assert.deepEqual(
      [ran.endedFirst, ran.submission.status.code, ran.interactor.status.code, ran.interactor.cost],
      [endedFirst, 1, 42, 100],
    );
    assert.deepEqual(ran.interactor.writtenFiles, { [path]: Buffer.from("1") });
  });
}

test("docker session: a job whose container is lost is repeated once in a new one, and other errors are final", async () => {
  const lost = new SandboxError(RUNNER, "lost");
  const once = sessionWith(outcome(), lost, outcome(), outcome());
  for (const text of ["kept", "code", "kept"]) await once.session.run(native(text), INPUT, LIMITS);
  assert.equal(once.kinds(), "take install run take install run give take install run run");
  for (const [replies, kinds] of [
    [[lost, lost], "take build give take build give"],
    [[new SandboxError("DIKAST_SANDBOX_SILENT", "silent")], "take build give"],
    [[Object.assign(new Error("foreign"), { code: RUNNER })], "take build give"],
  ] as const) {
    const failing = sessionWith(...replies);
    await assert.rejects(failing.session.compile("c", [file("a.c")], COMPILE_LIMITS), replies[0]);
    assert.equal(failing.kinds(), kinds);
  }
});

const FILES =
  "m.x.y a.c a.c.txt b.cc c.cpp d.cxx e.c++ f.C f.cc.txt g.py h.js h.mjs h.json i.ts i.cts i.tsx J.java k.kt l.go".split(
    " ",
  );
const LEFT = ["program", "program.jar", "J.class", "g.py"];

/** The command that compiles `FILES`, the command that runs the result with 9 MiB, and what is kept of `LEFT`. */
const LANGUAGES = {
  c: ["gcc -std=gnu17 -O2 -static -o program a.c -lm", "./program", "program"],
  cpp: ["g++ -std=gnu++20 -O2 -static -o program b.cc c.cpp d.cxx e.c++ f.C a.c", "./program", "program"],
  python3: [
    "python3 -c import sys\nfor name in sys.argv[1:]: compile(open(name, 'rb').read(), name, 'exec') g.py",
    "python3 My.Main.java",
    "program program.jar J.class g.py",
  ],
  javascript: [
    '/bin/sh -c for f; do node --check "$f" || exit 1; done sh h.js h.mjs',
    "node --stack-size=65500 My.Main.java",
    "program program.jar J.class g.py",
  ],
  typescript: [
    '/bin/sh -c for f; do esbuild --loader=ts --format=cjs --log-level=warning --sourcefile="$f" <"$f" >.js && mv .js "$f" || exit 1; done sh i.ts i.cts',
    "node --stack-size=65500 My.Main.java",
    "program program.jar J.class g.py",
  ],
  java: ["javac -encoding UTF-8 -d . J.java", "java -XX:+UseSerialGC -Xss64m -Xmx9m -cp . My.Main", "J.class"],
  kotlin: [
    "kotlinc -include-runtime -d program.jar k.kt",
    "java -XX:+UseSerialGC -Xss64m -Xmx9m -jar program.jar",
    "program.jar",
  ],
  go: [
    '/bin/sh -c cp -R /usr/local/share/go-cache .go 2>/dev/null; exec go build -o program "$@" sh l.go',
    "./program",
    "program",
  ],
  rust: ["rustc --edition 2021 -O --crate-name program -o program m.x.y", "./program", "program"],
};

for (const [language, expected] of Object.entries(LANGUAGES)) {
  test(`docker languages: the commands of ${language}, which are part of the judge profile`, () => {
    const { compile, run, isArtifact } = nativeLanguage(language);
    assert.deepEqual(
      [compile(FILES), run("My.Main.java", 9), LEFT.filter(isArtifact)].map((words) => words.join(" ")),
      expected,
    );
  });
}

test("docker languages: each has its row above, answer files have none, and a plain name is a crate's name", () => {
  assert.deepEqual(Object.keys(NATIVE_LANGUAGES), Object.keys(LANGUAGES));
  assert.deepEqual(["go", "text", "constructor"].map(isNativeLanguage), [true, false, false]);
  assert.throws(() => nativeLanguage("text"), /answer files are not a program/);
  assert.equal(nativeLanguage("rust").compile(["main.rs"]).join(" "), "rustc --edition 2021 -O -o program main.rs");
});

test("docker libraries: the archive has the same bytes on every machine, in whole blocks", () => {
  const archive = tarOf([file("a", "x".repeat(512)), file("b", "x")]);
  assert.equal(archive.length, 10 * 512);
  assert.equal(hash("sha256", archive).slice(0, 16), "abc6138f2b5ceded");
});
