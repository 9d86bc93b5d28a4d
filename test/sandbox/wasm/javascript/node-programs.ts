/** Programs that must print the same in the sandbox and in Node. They share `PRELUDE`. */

export const PRELUDE = `
let seed = 1, hash = 0;
const random = (n) => (seed = (seed * 48271) % 2147483647) % n;
const pick = (items) => items[random(items.length)];
const list = (length, make) => Array.from({ length }, (_, i) => make(i));
const show = (v) => (Object.is(v, -0) ? "-0" : typeof v === "bigint" ? v + "n" : typeof v === "function" ? "function" : String(v));
const attempt = (body, ...args) => { try { return show(body(...args)); } catch (error) { return error.name; } };
const mix = (n) => (hash = (Math.imul(hash, 31) + n) | 0);
const VALUES = [0, -0, 1, -1, 3, 33, 2147483647, -2147483648, 2 ** 32 + 1, -(2 ** 53), 2 ** 63, 1e30, 0.5, NaN, Infinity,
  "1", "a", true, null, undefined, [1], 0n, 5n, -7n, 2n ** 31n, 2n ** 63n - 1n, -(2n ** 63n), 2n ** 64n];
`;

export const PROGRAMS = {
  "operators, with operands in every place": `
    for (const op of "+ - * / % & | ^ << >> >>> < <= > >= == != === !==".split(" ")) {
      const forms = ["a # b", "x # y", "p # q", "[a][0] # [b][0]", "[a][0] # q", "x # 3", "p # -1", "[a][0] # 0", "a # y ? 1 : 2", "!(p # [b][0]) ? 1 : 2", "x # 1 ? 1 : 2"];
      for (const form of forms) {
        const f = new Function("let p, q; return (a, b) => { let x = a; var y = b; p = a; q = b; return " + form.replace("#", op) + " }")();
        const rights = /[byq]/.test(form) ? VALUES.filter((b) => !/<<|>>/.test(op) || typeof b !== "bigint" || b * b < 99n) : [0];
        const lefts = VALUES.filter((_, i) => form.startsWith("a") || rights.length === 1 || random(5) === 0);
        for (const a of lefts) console.log(op, form, show(a), rights.map((b) => attempt(f, a, b)).join());
      }
    }`,
  "increments, tests and variables before their declaration": `
    for (const code of ["v++", "++v", "v--", "--v", "v += 1", "v = v ? 1 : 2", "if (!v) v = 9", "v = v.length", "v = v.x", "v = v === null ? 1 : 2", "v = 1"])
      for (const form of ["let v = a; #; return v", "var v = a; #; return v", "return ((v) => { #; return v })(a)", "let v = a; (() => { #; })(); return v",
        "#; let v", "(() => { #; })(); let v", "const v = a; #", "return (function* (v) { #; yield v })(a, 1, 2).next().value"]) {
        const f = new Function("a", form.replace("#", code));
        console.log(code, form, VALUES.map((a) => attempt(f, a)).join());
      }`,
  "elements of every container": `
    const typed = [Int8Array, Uint8Array, Uint8ClampedArray, Int16Array, Uint16Array, Int32Array, Uint32Array, Float32Array, Float64Array, BigInt64Array];
    const holes = []; holes[3] = 1;
    for (const c of [...typed.map((T) => new T(4)), [1, 2], holes, Object.freeze([1, 2]), { 1: 2, get 3() { return 4; } }, "abcd", "äöü€", null, 5]) {
      console.log(VALUES.map((v) => attempt(() => { c[1] = v; c[3] = v; c[1] += v; return show(c[1]) + show(c[3]); })).join());
      console.log(VALUES.map((k) => attempt(() => c[k])).join(), attempt(() => c.length));
    }`,
  "small built-in methods": `
    for (const name of ["min", "max", "imul", "abs", "floor", "ceil", "round", "trunc", "sign", "sqrt", "hypot", "clz32"])
      for (const a of VALUES) console.log(name, attempt(() => [Math[name](a)][0]), VALUES.map((b) => attempt(() => [Math[name](a, b)][0])).join());
    console.log(VALUES.map((a) => attempt(() => ["abc€".charCodeAt(a)][0])).join());`,
  "arrays as queues, with splices and holes": `
    for (let round = 0; round < 60; round++) {
      const a = pick([[], new Array(random(9)), list(40, (i) => [i])]);
      const items = () => list(random(4), () => pick([random(9), [random(9)], "s" + random(9)]));
      const at = () => random(a.length + 2);
      const changes = [() => a.shift(), () => a.shift(), () => a.pop(), () => [a.push([1])], () => a.push(...items()), () => a.unshift(...items()),
        () => a.splice(at(), random(3), ...items()), () => a.copyWithin(at(), at(), at()), () => a.fill([7], at(), at()), () => a.indexOf(random(9), at()),
        () => a.includes(random(9)), () => a.reverse(), () => (a[a.length] = [2]), () => random(9) || (a.length = at()), () => random(30) || delete a[at()]];
      console.log(list(150, () => String(pick(changes)())).join(" "), Object.keys(a).join());
    }`,
  "iteration and destructuring": `
    const a = [1, 2, 3]; for (const x of a) if (a.length < 9) a.push(x * 2);
    const [p, , q = 5, ...rest] = new Array(4), [[r], s] = [[1, 2]];
    for (const x of a) { console.log(x); a.shift(); }
    console.log(p, q, rest, r, s, attempt(() => { for (const x of a) for (const y of a) return x + y; }), attempt(() => { for (const x of a) x(); }));
    console.log(...(function* () { yield* a; for (const x of a) yield x; })());
    (async () => { for (const x of a) console.log(await x); })();
    const original = Array.prototype[Symbol.iterator];
    Array.prototype[Symbol.iterator] = function* () { yield 42; };
    const [replaced] = a;
    Array.prototype[Symbol.iterator] = original;
    console.log(replaced);`,
  "sorting calls the comparator with the same pairs": `
    const comparators = [(a, b) => a - b, (a, b) => (a < b ? -1 : 1), (a, b) => (a > b ? 1 : -1), (a, b) => a > b, (a, b) => (a < b ? -1 : 0), () => random(3) - 1, (a, b) => (random(50) ? a - b : b - a)];
    for (const length of [0, 1, 2, 3, 5, 7, 8, 20, 63, 64, 65, 200, 1500])
      for (const make of [() => random(1000), () => random(4), (i) => i % 170, (i) => random(30) - i])
        for (const compare of comparators) {
          const items = list(length, make), spy = (a, b) => (mix(a), mix(b), compare(a, b));
          console.log(length, [items.toSorted(spy), Int32Array.from(items.slice(0, 99)).sort(spy)].map((sorted) => (sorted.forEach(mix), hash)));
        }
    console.log([3, undefined, , 10, 2].sort(), attempt(() => list(200, random).sort(() => (random(500) ? -1 : null.x))));`,
  "100,000 arguments": `
    const a = list(100000, () => 65 + random(26)), b = [1, 2];
    b.push(...a); b.unshift(...a); b.splice(1, 0, ...a);
    console.log(Math.max(...a), Math.min.apply(null, a), b.length, String.fromCharCode(...a).length, [].concat(...a).length, new Array(...a).length);
    console.log(((x, ...r) => r.length)(...a), (function (x) { return arguments.length; })(...a), (function* (x, ...r) { yield r.length; })(...a).next());
    console.log(...a);`,
  "BigInts around the limbs' bounds": `
    const edges = [0n, 5n, 31n, 32n, 53n, 63n, 64n, 96n].flatMap((bits) => [-1n, 0n, 1n].flatMap((d) => [2n ** bits + d, d - 2n ** bits]));
    for (const a of edges) {
      let up = a, down = a; up++; --down;
      console.log(up, down, -a, ~a, Number(a), BigInt(Number(a)), a.toString(2), a.toString(7), a ** 3n, BigInt64Array.of(a)[0], BigUint64Array.of(a)[0]);
      console.log([0, 1, 31, 32, 33, 63, 64, 65].map((n) => [BigInt.asIntN(n, a), BigInt.asUintN(n, a), a << BigInt(n), a >> BigInt(n), a ** BigInt(n % 4)]).join());
      for (const b of edges) console.log([a + b, a - b, a * b, b && a / b, b && a % b, a & b, a | b, a ^ b, a < Number(b), a == Number(b), a >= String(b)].join());
    }`,
  "long strings that were joined from pieces": `
    for (const unit of ["1", "я"]) {
      const flat = unit.repeat(18000), joined = () => unit.repeat(9000) + unit.repeat(9000);
      const uses = [(s) => s == flat, (s) => s === flat, (s) => s <= flat, (s) => s > joined(), (s) => ({ [flat]: 1 })[s], (s) => new Set([s, flat]).size, (s) => [flat].indexOf(s), (s) => Object.is(s, flat),
        (s) => JSON.stringify([s]).length, (s) => s[9000], (s) => +s, (s) => BigInt(s) % 7n, (s) => s > 1n, (s) => s < 10n ** 18000n, (s) => s == 1n, (s) => typeof s, (s) => [...s].length, (s) => s.localeCompare(flat), (s) => s.split(/2/).length, (s) => Buffer.from(s).length];
      console.log(uses.map((use) => attempt(use, joined())).join());
    }`,
  "every method of strings, arrays and numbers": `
    const args = [undefined, 0, 2, -1, 1.5, NaN, "b", "", [1], /b/g, (x) => x > 1];
    for (const make of [() => "ab c,b", () => [3, 1, [2], "b"], () => Int32Array.of(3, 1, 2), () => 12.5, () => new Set([1, 2])])
      for (const name of MEMBERS.filter((path) => path[0] === (make() instanceof Int32Array ? "Array" : make().constructor.name)).map((path) => path[2]))
        if (name && !/ocale|constructor/.test(name))
          for (const a of args) console.log(name, show(a), args.map((b) => attempt(() => { const it = make(); return it[name](a, b) + "|" + it; })).join(" "));`,
  "long BigInts": `
    const big = () => BigInt("0x1" + list(random(pick([3, 80, 900])), () => pick(["00000000", "ffffffff", random(2 ** 30).toString(16)])).join("")) * pick([1n, -1n]);
    for (let i = 0; i < 80; i++) { const a = big(), b = big(), c = a * b - pick([0n, 1n, big()]); console.log(c, c / a, c % a, BigInt(String(c)) === c); }
    console.log(10n ** 9000n, -(10n ** 9000n) + 1n, BigInt("1" + "0".repeat(9000)) % 999983n, ((1n << 3000000n) - 1n) % 1000003n);`,
  "the last bit of Math's functions": `
    const inputs = [...VALUES.slice(0, 15), 5e-324, 709.7, -744, 1 + 1e-7, ...list(30, (i) => 3 ** i), ...list(23, (i) => +("1e" + i)), ...list(1500, () => (random(2e9) - 5e8) / pick([1, 1e7, 1e9, 3e9]))];
    for (const name of "log log2 log10 exp expm1 sin cos tan asin acos atan atan2 cbrt hypot".split(" "))
      for (const x of inputs) console.log(name, x, Math[name](x, 1.7));
    for (const base of [2, 3, 5, 7, 10, 26, 0.5]) console.log(list(50, (i) => base ** (i - 10)).join());
    for (const x of inputs.slice(0, 200)) console.log(Math.hypot(x, 2, 3), Math.hypot(x, 1, 7, x), x ** 0.5, x ** 2, x ** 3, x ** (1 / 3), 0.99 ** x, VALUES.slice(0, 15).map((y) => x ** y).join());
    for (let i = -1074; i < 1024; i++) console.log(2 ** i, (210001 + 2 * i) ** 3);`,
  "numbers as text": `
    for (const x of [...VALUES.slice(0, 15), 1.005, 2.5, -0.0004, 999.9996, 1e21, 1.5e-7, ...list(40, () => random(2e9) / pick([1, 8, 1000, 7e5]))]) {
      console.log(x.toFixed(), x.toFixed(2), x.toFixed(20), x.toPrecision(3), x.toExponential(1), x.toString(2), (x | 0).toString(36), parseInt(x));
      for (const options of [undefined, { useGrouping: false }, { minimumFractionDigits: 2, maximumFractionDigits: 2 }, { maximumFractionDigits: 0 },
        { minimumIntegerDigits: 2 }, { maximumSignificantDigits: 3 }, { style: "percent" }, { style: "currency", currency: "USD" }])
        console.log(x.toLocaleString("en-US", options), new Intl.NumberFormat("en", options).format(x));
    }
    console.log((10n ** 25n).toLocaleString(), [1234, 5678].toLocaleString(), ["", "-", "-0", "007", "-12", "1-2", "999999999999999", " 1\\r", "0x1f", "1e3", "1_0", "9007199254740993", ".5."].map((s) => [+s, parseInt(s), parseFloat(s), attempt(BigInt, s)]));`,
  localeCompare: `
    for (const letters of [list(128, (i) => String.fromCharCode(i)), [..."aAbB 0019-"], [..."aAáàäÄåeéÉèêcçnñoöøsšßzżłl"], [..."иИйеёЁяaαβΩ가각나"]]) {
      const words = [...letters, ...list(80, () => list(random(5), () => pick(letters)).join(""))];
      console.log(JSON.stringify(words.toSorted((a, b) => a.localeCompare(b))));
      for (const options of [{ numeric: true }, { sensitivity: "base" }, { sensitivity: "accent" }, { caseFirst: "upper" }])
        console.log(JSON.stringify(words.toSorted(new Intl.Collator("en", options).compare)));
    }`,
  "regular expressions": `
    const state = () => console.log(["$1", "$2", "$9", "lastMatch", "lastParen", "leftContext", "rightContext", "input"].map((name) => RegExp[name]).join("|"));
    /(\\d+)(x)?/.test("a12b"); state(); /z/.test("a"); state(); "€ab ab!".match(/(a)(b)/g); state();
    "a1b2c".replace(/(\\d)/g, ""); state(); "a1b2c".replace(/(\\d)/, "x"); state(); "abc".search(/b/); state();
    new RegExp("(.)".repeat(12)).exec("abcdefghijklmn"); state();
    console.log("a1b2c".replace(/(\\d)/g, () => RegExp.$1 * 2));
    for (const pattern of [/\\s+/, /\\s*/, /\\r?\\n/, /(?:)/, /\\b/, /$/m, /(?=a)/, /a*?/, /( )/, /^a/, / |\\n/g])
      console.log(JSON.stringify(["", " ", "a", " ab  a\\r\\n€ \\n", "aab"].map((text) => text.split(pattern))));`,
  dates: `
    for (const text of ["2020-02-29", "2019/4/30", "2007-1-5", "March 7, 2009 13:05", "1/2/2003", "2000-01-01 23:59:01", "2021-02-30", "2009 1 2", "5 Jan 2001", "2020-13-01", "x"]) {
      const date = new Date(text);
      console.log(text, date, String(date), date.toLocaleString(), date.toLocaleDateString("en-US", { weekday: "long" }), date.toLocaleString("en", { month: "short" }));
    }`,
  "keys of maps and objects": `
    const long = "x".repeat(9000), map = new Map([...VALUES, long + long].map((key, i) => [key, i]));
    console.log([...VALUES, 1.5 * 2, 2n ** 32n / 2n, "x".repeat(18000)].map((key) => map.get(key)).join());
    console.log(Object.keys({ b: 1, 4294967295: 1, 4294967294: 1, 3000000000: 1, 2: 1, [-1]: 1, 1: 1 }));
    for (const value of [[1], "a", 1, new Date(0), new Uint8Array(1)]) for (const key in value) console.log(key);`,
  "buffers and decoders": `
    const b = Buffer.alloc(16, "ab");
    console.log(b.write("12345", 1, 3), b.write("é", 5, "latin1"), b.writeDoubleBE(1.5, 8), b.readBigUInt64LE(), b.lastIndexOf("a"), b.latin1Slice(1, 6), b.compare(Buffer.from("b")));
    for (const name of ["utf8", "ascii", "latin1", "hex", "base64", "base64url", "utf16le"]) console.log(Buffer.from(Buffer.from("aé?>~").toString(name), name));
    const decoder = new (require("string_decoder").StringDecoder)();
    console.log([...Buffer.from("a€")].map((byte) => decoder.write(Buffer.from([byte]))), new TextDecoder().decode(Buffer.from("\\uFEFFa")), Buffer.alloc(0).toString("ascii"));`,
  console: `
    console.table([[1, 2], [3, "x"]]); console.table([{ a: 1 }, { b: [2] }, 3]);
    console.log(Promise.resolve(1), [].values(), (function () { return arguments; })(1));
    console.log("%s %s %s %d%%", { toString: () => "own" }, [1], Buffer.from("b"), 5);
    new console.Console(process.stdout).log(1, [2]);`,
  "the members of the language's own objects": `
    for (const name of MEMBERS) if (!(name.at(-1) in name.slice(0, -1).reduce((object, key) => object[key], globalThis))) console.log(name);
    for (const name of MODULES) require(name);`,
  "lines that follow readline's close": `
    const lines = require("readline").createInterface({ input: process.stdin });
    lines.on("line", (line) => { console.log(line); lines.close(); }).on("close", () => console.log("closed"));`,
  "process.openStdin": `process.openStdin().on("data", (data) => console.log(data))`,
  "reading a given size": `process.stdin.on("readable", () => { for (let c; (c = process.stdin.read(4)); ) console.log(c); }).on("end", () => console.log("end"))`,
  "stream/consumers": `require("node:stream/consumers").text(process.stdin).then(console.log)`,
  "events.on, and unused imports": `
    import { on, setMaxListeners } from "events"; import { get } from "http"; import { createInterface } from "readline"; import { fileURLToPath } from "url";
    for await (const line of on(createInterface(process.stdin), "line", { close: ["close"] })) console.log(line, fileURLToPath(import.meta.url) === process.argv[1]);`,
  "a larger stack by fork": `
    if (process.send) console.log(process.argv[2], process.execArgv, require.main === module, require("fs").readFileSync(0));
    else require("child_process").fork(__filename, ["child"], { execArgv: ["--stack-size=5000"] }).on("exit", (code) => console.log(code));`,
  "a larger stack by spawnSync": `
    if (process.env.CHILD) process.stdin.on("data", async (data) => console.log(await data));
    else process.exit(require("child_process").spawnSync(process.execPath, ["--stack-size=5000", __filename], { stdio: "inherit", env: { CHILD: 1 } }).status);`,
  "a larger stack by a worker": `
    import { Worker, isMainThread, parentPort, workerData } from "node:worker_threads";
    if (isMainThread) new Worker(new URL(import.meta.url), { workerData: [1], resourceLimits: { stackSizeMb: 64 } }).on("message", console.log);
    else parentPort.postMessage(workerData);`,
  "a larger stack by vm": `
    require("v8").setFlagsFromString("--stack-size=5000");
    require("vm").runInNewContext("print(n)", { print: console.log, n: require("vm").runInThisContext("1 + 1") });`,
};
