/** Bytecode that javac does not produce, translated against the real library. */
import assert from "node:assert/strict";
import { before, test } from "node:test";
import { JvmMachine, loadImage, translateSubmission, TranslationError } from "../../../sandbox/wasm/jvm/index.ts";
import { readArchive } from "../../../sandbox/wasm/jvm/languages/class-archive.ts";
import { PACK_FILES } from "../../../sandbox/wasm/jvm/languages/pack-files.ts";
import { NO_RESOURCES } from "../../../sandbox/wasm/jvm/languages/resources.ts";
import { testPack } from "../packs/test-pack.ts";
import { classFile, randomFrom } from "./class-files.ts";

const MAIN = "main([Ljava/lang/String;)V";
const LIMITS = { costMax: 1e10, memoryBytesMax: 2 ** 26, stdoutBytesMax: 2 ** 16, stderrBytesMax: 2 ** 16 };
const [ICONST_0, BIPUSH, ILOAD_0, ILOAD_1, ISTORE_0, ISTORE_1, IADD, IMUL, IAND, IINC] = [
  3, 16, 26, 27, 59, 60, 96, 104, 126, 132,
];
const [IFEQ, IFLE, GOTO, IRETURN, RETURN, GETSTATIC, INVOKEVIRTUAL, INVOKESTATIC] = [
  153, 158, 167, 172, 177, 178, 182, 184,
];

let image, machine, library;
before(async () => {
  const pack = await testPack("java");
  const classes = readArchive(pack.read(PACK_FILES.libraryClasses));
  library = (name) => classes.get(name);
  image = loadImage(pack.read(PACK_FILES.library));
  machine = new JvmMachine(image);
});

function translate(classes) {
  return translateSubmission(image, { library, classes: new Map(Object.entries(classes)), mainClass: "Main" });
}

function run(submission) {
  const outcome = machine.run({
    submission,
    input: { args: [], stdin: Buffer.of() },
    limits: LIMITS,
    host: NO_RESOURCES,
  });
  return Buffer.concat([outcome.stdout, outcome.stderr]).toString();
}

const main = ({ field, method }) =>
  [
    [GETSTATIC, ...field("java/lang/System", "out", "Ljava/io/PrintStream;")],
    [INVOKESTATIC, ...method("Main", "f", "()I")],
    [INVOKEVIRTUAL, ...method("java/io/PrintStream", "print", "(I)V"), RETURN],
  ].flat();

/** Prints what `f()` returns. */
function printing(code) {
  return classFile("Main", { methods: { [MAIN]: main, "f()I": code } });
}

/** Blocks that change a sum and jump to two random blocks, until 100 have run. Most such graphs are irreducible. */
function randomGraph(random) {
  const count = 2 + random(9);
  const blocks = Array.from({ length: count }, () => ({ term: random(100), targets: [random(count), random(count)] }));
  const [START, SIZE] = [5, 26];
  const jump = (op, from, block) => [
    op,
    ((START + block * SIZE - from) >> 8) & 255,
    (START + block * SIZE - from) & 255,
  ];
  const code = blocks.flatMap(({ term, targets }, i) => {
    const at = START + i * SIZE;
    return [
      [ILOAD_0, BIPUSH, 31, IMUL, BIPUSH, term, IADD, ISTORE_0],
      [IINC, 1, 255, ILOAD_1, ...jump(IFLE, at + 12, count)],
      [ILOAD_0, BIPUSH, 16, IAND, ...jump(IFEQ, at + 19, targets[0]), ...jump(GOTO, at + 22, targets[1]), 0],
    ].flat();
  });
  let sum = 0;
  for (let left = 100, at = 0; left > 0; left--) {
    sum = (Math.imul(sum, 31) + blocks[at].term) | 0;
    at = blocks[at].targets[(sum & 16) === 0 ? 0 : 1];
  }
  return { code: [ICONST_0, ISTORE_0, BIPUSH, 100, ISTORE_1, ...code, ILOAD_0, IRETURN], sum };
}

test("translator: random control flow computes what it should (seed 3)", () => {
  const random = randomFrom(3);
  for (let round = 0; round < 150; round++) {
    const { code, sum } = randomGraph(random);
    assert.equal(run(translate({ Main: printing(code) })), String(sum), `round ${round}`);
  }
});

test("translator: a submission's bytes do not depend on what was translated before", () => {
  const random = randomFrom(4);
  const [first, second] = [0, 1].map(() => ({ Main: printing(randomGraph(random).code) }));
  const bytes = translate(first);
  translate(second);
  assert.deepEqual(translate(first), bytes);
});

test("translator: a damaged class is translated or refused with a message (seed 5)", () => {
  const random = randomFrom(5);
  const whole = printing(randomGraph(random).code);
  for (let round = 0; round < 1000; round++) {
    const Main = Buffer.from(whole);
    for (let changes = 1 + random(2); changes > 0; changes--) Main[random(Main.length)] = random(205);
    try {
      translate({ Main });
    } catch (error) {
      assert.ok(error instanceof TranslationError, `round ${round}: ${error.stack}`);
    }
  }
});

const extending = (superName) => () =>
  translate({ Main: classFile("Main", { superName, methods: { [MAIN]: [RETURN] } }) });

test("translator: a class that extends itself or a final class of the library is refused", () => {
  assert.throws(extending("Main"), /Main extends itself/);
  assert.throws(extending("java/lang/String"), /Extending java\.lang\.String is not available/);
});

test("translator: a submission cannot call raw memory, or a private method of the library", () => {
  for (const [owner, name] of [
    ["dikast/vm/VM", "getInt"],
    ["java/lang/Integer", "stringSize"],
  ]) {
    const code = ({ method }) => [ICONST_0, INVOKESTATIC, ...method(owner, name, "(I)I"), IRETURN];
    assert.match(run(translate({ Main: printing(code) })), new RegExp(`${name} is not available`));
  }
});
