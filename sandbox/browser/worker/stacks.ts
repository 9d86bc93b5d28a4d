/**
 * A worker's stack ends after a few thousand calls. Where the browser has `WebAssembly.promising`, each call through it
 * gets a new stack, and it runs at once as long as nothing suspends it. `switching-module.ts` makes modules use that.
 *
 * The engines know nothing of it, because `adaptWebAssembly` puts it into the constructors that they call.
 */
import { Assembler, exportEntry, FUNCREF, functionType, importEntry, limits } from "../../wasm/binary/assembler.ts";
import { I32 } from "../../wasm/binary/code.ts";
import { HEADER_BYTES, SECTION, sectionsOf } from "../../wasm/binary/module.ts";
import { fromHex } from "./rewriting.ts";
import { attachSecondMemory, HAS_MEMORIES, type SecondMemory, withoutSecondMemory } from "./second-memory.ts";
import { ROOM, SLOT, SWITCH_TABLE, switchingModule } from "./switching-module.ts";

type Promising = (exported: unknown) => (callee: unknown) => Promise<void>;

const { Module, Instance, validate } = WebAssembly;
const { promising } = WebAssembly as { readonly promising?: Promising };

export const CAN_SWITCH_STACKS = promising !== undefined;

/** How V8, JavaScriptCore and SpiderMonkey report that their own stack has ended. */
const OVERFLOW = /call stack size exceeded|too much recursion/i;
export const isOverflow = (reason: string): boolean => OVERFLOW.test(reason);

/**
 * A stack has about 1 MB. Chromium allows about 750 of them at once, and Firefox 250. The estimate of frames is rough,
 * so a run that overflows a stack is repeated with less room, and one that needs too many stacks with more.
 */
const FIRST_ROOM_BYTES = 800_000;
const MANY_STACKS = 150;
const ROOM_ATTEMPTS_MAX = 5;
/** The worker's own stack is kept for the calls that switch. */
const OWN_ROOM_BYTES = 40_000;

interface Attempt {
  stacks: number;
  /** The most stacks that were in use at once. */
  stacksMax: number;
  /** Why calls on other stacks did not return. A trap is known only after the run, because it rejects a promise. */
  readonly failures: Promise<unknown>[];
  /** The position of the last failure that was not caused by one further in. */
  lastCause: number;
  isUnwinding: boolean;
  /** The trap that ended the previous attempt. */
  readonly knownTrap: unknown;
}

let attempt: Attempt | undefined;
let switcher: WebAssembly.Exports | undefined;
/** The last room that has worked. */
let roomBytes = FIRST_ROOM_BYTES;
/** Engines keep instances, whose room is not restored after a trap. */
let instances: WeakRef<WebAssembly.Instance>[] = [];

export interface Judgement<T> {
  /** Whether the result would show a trap's message or place. */
  needsTrap(result: T): boolean;
  readonly hasOverflowed: (result: T) => boolean;
}

type Tried<T> =
  | { readonly type: "done"; readonly result: T; readonly trap: unknown }
  | { readonly type: "overflowed"; readonly stacks: number };

/**
 * Modules that are made during `work` switch stacks, and must be used only in such a call. If a trap on another stack
 * ends a run, the engine gets a trap without its message and place. The work is then repeated to give it those.
 * @throws RangeError if the recursion is too deep even so.
 */
export async function withSwitchedStacks<T>(work: () => Promise<T>, judgement: Judgement<T>): Promise<T> {
  let [room, tooLittle, tooMuch] = [roomBytes, 0, Infinity];
  let isRepeated = false;
  for (let left = ROOM_ATTEMPTS_MAX; left > 0; left--) {
    let tried = await tryWith(room, work, judgement);
    if (tried.type === "done" && tried.trap !== undefined && judgement.needsTrap(tried.result))
      tried = await tryWith(room, work, judgement, tried.trap);
    if (tried.type === "done") {
      roomBytes = room;
      return tried.result;
    }
    // After an attempt that has used up its stacks, Firefox fails the next one at once.
    isRepeated = tried.stacks <= 1 && !isRepeated;
    if (isRepeated) continue;
    if (tried.stacks >= MANY_STACKS) tooLittle = room;
    else tooMuch = room;
    room = Math.round(tooMuch === Infinity ? 2 * room : (tooLittle + tooMuch) / 2);
  }
  throw new RangeError("Maximum call stack size exceeded");
}

async function tryWith<T>(
  room: number,
  work: () => Promise<T>,
  { hasOverflowed }: Judgement<T>,
  knownTrap?: unknown,
): Promise<Tried<T>> {
  switcher ??= createSwitcher();
  (switcher["roomBytes"] as WebAssembly.Global).value = room;
  (switcher["state"] as WebAssembly.Global).value = 0;
  instances = instances.filter((each) => each.deref() !== undefined);
  for (const each of instances) resetRoom(each.deref()!);
  const current: Attempt = { stacks: 0, stacksMax: 0, failures: [], lastCause: -1, isUnwinding: false, knownTrap };
  attempt = current;
  const [ended] = await Promise.allSettled([work()]);
  attempt = undefined;
  const errors = await Promise.all(current.failures);
  const unexpected = errors.filter((error) => !(error instanceof WebAssembly.RuntimeError));
  if (ended.status === "rejected") unexpected.push(ended.reason);
  const overflowed = { type: "overflowed", stacks: current.stacksMax } as const;
  if (unexpected.some((error) => isOverflow(String(error)))) return overflowed;
  if (ended.status === "rejected" || unexpected.length > 0) throw unexpected[0];
  return hasOverflowed(ended.value)
    ? overflowed
    : { type: "done", result: ended.value, trap: errors[current.lastCause] };
}

function resetRoom({ exports }: WebAssembly.Instance): void {
  (exports[ROOM] as WebAssembly.Global).value = OWN_ROOM_BYTES;
}

const secondMemories = new WeakMap<WebAssembly.Module, SecondMemory>();

/** The meter puts the names first, but Firefox reads them only at the end. The copy there moves no offset. */
function withNamesLast(module: Uint8Array): Uint8Array {
  const [first] = module[HEADER_BYTES] === SECTION.custom ? sectionsOf(module) : [];
  return first?.reader.name() === "name" ? Buffer.concat([module, first.whole]) : module;
}

const refusal = (error: unknown): RangeError => new RangeError(`this browser cannot run the program: ${String(error)}`);

/**
 * Call this once, before any engine is made. It also keeps a browser's shortcomings from becoming verdicts: our
 * compilers make only valid modules, so one that this browser refuses or cannot instantiate means that it abstains.
 */
export function adaptWebAssembly(): void {
  Object.assign(WebAssembly, {
    validate(bytes: Uint8Array<ArrayBuffer>): boolean {
      if (!validate(bytes)) throw refusal("it lacks a feature of WebAssembly");
      return true;
    },
    Module: class extends Module {
      // oxlint-disable-next-line constructor-super -- the other path throws
      constructor(bytes: Uint8Array<ArrayBuffer>) {
        try {
          const split = HAS_MEMORIES ? undefined : withoutSecondMemory(bytes);
          const fitting = split?.module ?? bytes;
          super((attempt === undefined ? withNamesLast(fitting) : switchingModule(fitting)) as Uint8Array<ArrayBuffer>);
          if (split !== undefined) secondMemories.set(this, split.memory);
        } catch (error) {
          throw refusal(error);
        }
      }
    },
    Instance: class extends Instance {
      // oxlint-disable-next-line constructor-super -- the other path throws
      constructor(module: WebAssembly.Module, imports?: WebAssembly.Imports) {
        try {
          super(module, imports);
          const memory = secondMemories.get(module);
          if (memory !== undefined) attachSecondMemory(this, memory, imports);
        } catch (error) {
          throw refusal(error);
        }
        const table = this.exports[SWITCH_TABLE] as WebAssembly.Table | undefined;
        if (table === undefined) return;
        table.set(SLOT.host, switcher?.["switch"]);
        table.set(SLOT.room, switcher?.["room"]);
        resetRoom(this);
        instances.push(new WeakRef(this));
      }
    },
  });
}

function createSwitcher(): WebAssembly.Exports {
  const enter = (callee: unknown): void => {
    const current = attempt!;
    current.isUnwinding = false;
    current.stacksMax = Math.max(current.stacksMax, ++current.stacks);
    let ended: Promise<void>;
    try {
      ended = run(callee);
    } catch (error) {
      ended = Promise.reject(error);
    }
    current.stacks -= 1;
    if (state.value !== 0) return;
    if (!current.isUnwinding) current.lastCause = current.failures.length;
    current.isUnwinding = true;
    current.failures.push(ended.catch((error: unknown) => error));
    if (current.knownTrap !== undefined) throw current.knownTrap as Error;
  };
  const { exports } = new Instance(new Module(switcherModule()), { host: { enter } });
  const run = promising!(exports["run"]);
  const state = exports["state"] as WebAssembly.Global;
  return exports;
}

/**
 * ```wat
 * (import "host" "enter" (func $enter (param funcref)))
 * (table 1 funcref)
 * (global $state (export "state") (mut i32))    ;; 0 running or trapped, 1 returned, 2 threw
 * (global $thrown (mut exnref))
 * (global $room (export "roomBytes") (mut i32))
 * (func (export "run") (param funcref)
 *   (table.set (i32.const 0) (local.get 0))
 *   (global.set $thrown (block (result exnref)
 *     (try_table (catch_all_ref 0) (call_indirect (i32.const 0)))
 *     (global.set $state (i32.const 1))
 *     (return)))
 *   (global.set $state (i32.const 2)))
 * (func (export "switch") (param funcref) (local $ended i32)
 *   (call $enter (local.get 0))
 *   (local.set $ended (global.get $state))
 *   (global.set $state (i32.const 0))
 *   (if (i32.eqz (local.get $ended)) (then unreachable))
 *   (if (i32.eq (local.get $ended) (i32.const 2)) (then (throw_ref (global.get $thrown)))))
 * (func (export "room") (result i32) (global.get $room))
 * ```
 */
function switcherModule(): Uint8Array<ArrayBuffer> {
  const assembler = new Assembler().set({
    type: [functionType([FUNCREF], []), functionType([], []), functionType([], [I32])],
    import: [importEntry("host", "enter", "function", 0)],
    function: [0, 0, 2],
    table: [[FUNCREF, limits(1)]],
    global: ["7f01 4100 0b", "6901 d069 0b", "7f01 4100 0b"].map(fromHex),
    export: [
      exportEntry("state", "global", 0),
      exportEntry("roomBytes", "global", 2),
      ...["run", "switch", "room"].map((name, position) => exportEntry(name, "function", 1 + position)),
    ],
    code: [
      fromHex("00 4100 2000 2600 0269 1f40 01 0300 4100 110100 0b 4101 2400 0f 0b 2401 4102 2400 0b"),
      fromHex("01 017f 2000 1000 2300 2101 4100 2400 2001 45 0440 00 0b 2001 4102 46 0440 2301 0a 0b 0b"),
      fromHex("00 2302 0b"),
    ],
  });
  return assembler.finish();
}
