/** Iterators. They stay in the frame's stack, as the objects that the interpreter would have. */
import { type Code, i32, I32, i64, I64, when } from "../../binary/code.ts";
import { arrayItem, formatAt } from "./arrays.ts";
import { characterAt, containerAt } from "./containers.ts";
import { type Emitter, frame } from "./emitter.ts";
import { ENUMERATE, ITERATOR, LIST, RANGE_ITERATOR, TUPLE, TYPE, ZIP } from "./layout.ts";
import { cpython, helper } from "./linkage.ts";
import { all, at, hasType, increase, sizeOf } from "./objects.ts";
import { objectAt } from "./unboxing.ts";
import { borrowed, owned, type Value } from "./values.ts";

export function getIterator(e: Emitter): void {
  const top = e.peek();
  if (top.kind === "slot" && top.type === TYPE.rangeIterator) return;
  const type = containerAt(e, 0);
  const slot = e.slotOffset(e.depth - 1);
  // The iterator of a generator expression is an argument, and only that of a loop belongs in a slot.
  const isArgument = e.around.instructions[e.instruction.index + 1]?.name === "CALL";
  if ((type === TYPE.list || type === TYPE.tuple) && !isArgument) {
    e.act(i32.store(frame, slot, helper.sequenceIterator(objectAt(e, 0, type))));
    return e.finish(1, { kind: "slot", type: type === TYPE.list ? TYPE.listIterator : TYPE.tupleIterator });
  }
  e.computeObject(1, cpython.PyObject_GetIter);
  if (isArgument) return;
  e.act(i32.store(frame, slot, e.reference(e.pop(1)[0]!)));
  e.push({ kind: "slot" });
}

/** Advances an iterator over a list, a tuple or a string. All of its guards come first. */
function nextInSequence(e: Emitter, iterator: Code, type: number, ifEnded: () => Code): Value {
  e.guard(i32.load(iterator, ITERATOR.sequence));
  return advance(e, iterator, type, ifEnded);
}

function advance(e: Emitter, iterator: Code, type: number, ifEnded: () => Code): Value {
  const sequence = e.temporary(I32, i32.load(iterator, ITERATOR.sequence));
  const index = e.temporary(I32, i32.load(iterator, ITERATOR.index));
  const isReversed = type === TYPE.reversedListIterator;
  const isList = isReversed || type === TYPE.listIterator;
  // A list that grows later must not revive its iterator.
  const end = isList ? i32.store(iterator, ITERATOR.index, i32.of(-1)) : [];
  e.emit(when(i32.geU(index, sizeOf(sequence)), end, ifEnded()));
  const items = isList ? i32.load(sequence, LIST.items) : i32.add(sequence, TUPLE.items);
  const isText = type === e.around.program.known.asciiIterator;
  const item = isText ? characterAt(e, sequence, index) : borrowed(e.temporary(I32, i32.load(at(items, index))));
  e.act(i32.store(iterator, ITERATOR.index, i32.add(index, isReversed ? -1 : 1)));
  return item;
}

function nextInLists(e: Emitter, count: number, ifEnded: () => Code): readonly Value[] {
  const zip = objectAt(e, 0, TYPE.zip);
  e.guard(all(i32.eq(i32.load(zip, ZIP.count), count), i32.eqz(i32.load(zip, ZIP.isStrict))));
  const iterators = Array.from({ length: count }, (_, i) =>
    e.temporary(I32, i32.load(i32.load(zip, ZIP.iterators), TUPLE.items + 4 * i)),
  );
  for (const each of iterators)
    e.guard(all(hasType(each, TYPE.listIterator), i32.ne(i32.load(each, ITERATOR.sequence), 0)));
  return iterators.map((each) => advance(e, each, TYPE.listIterator, ifEnded));
}

/** @param goToEnd emits the jump to the end of the loop. */
export function nextItem(e: Emitter, goToEnd: () => void): void {
  const type = containerAt(e, 0);
  const { known } = e.around.program;
  const ifEnded = (): Code =>
    e.aside(() => {
      e.commit();
      goToEnd();
    });
  if (type === TYPE.rangeIterator) {
    const iterator = objectAt(e, 0, type);
    const left = e.temporary(I32, i32.load(iterator, RANGE_ITERATOR.left));
    e.emit(when(i32.le(left, 0), ifEnded()));
    const next = e.temporary(I32, i32.load(iterator, RANGE_ITERATOR.next));
    e.act(i32.store(iterator, RANGE_ITERATOR.left, i32.sub(left, 1)));
    e.act(i32.store(iterator, RANGE_ITERATOR.next, i32.add(next, i32.load(iterator, RANGE_ITERATOR.step))));
    return e.push({ kind: "int", code: e.temporary(I64, i64.extend(next)), bits: 31 });
  }
  if (
    type !== undefined &&
    [TYPE.listIterator, TYPE.reversedListIterator, TYPE.tupleIterator, known.asciiIterator].includes(type)
  )
    return e.push(nextInSequence(e, objectAt(e, 0, type), type, ifEnded));
  const format = type === known.arrayIterator ? formatAt(e, 0) : undefined;
  if (format !== undefined) {
    const iterator = objectAt(e, 0, type);
    const [array, index] = [ITERATOR.sequence, ITERATOR.index].map((field) =>
      e.temporary(I32, i32.load(iterator, field)),
    );
    e.guard(array!);
    // An array that grows later must not revive its iterator.
    e.emit(when(i32.ge(index!, sizeOf(array!)), i32.store(iterator, ITERATOR.index, i32.of(2 ** 31 - 1)), ifEnded()));
    e.push(arrayItem(e, array!, { code: index! }, format));
    return e.act(i32.store(iterator, ITERATOR.index, i32.add(index!, 1)));
  }
  const following = e.around.instructions[e.instruction.index + 1];
  const inner = e.site.operand(0).identity;
  const isSequence = inner === TYPE.listIterator || inner === TYPE.tupleIterator || inner === known.asciiIterator;
  if (type === TYPE.enumerate && isSequence && following?.name === "UNPACK_SEQUENCE" && following.operand === 2) {
    const enumeration = objectAt(e, 0, type);
    const iterator = e.temporary(I32, i32.load(enumeration, ENUMERATE.iterator));
    const index = e.temporary(I32, i32.load(enumeration, ENUMERATE.index));
    e.guard(all(hasType(iterator, inner), i32.ne(index, 2 ** 31 - 1)));
    const item = nextInSequence(e, iterator, inner, ifEnded);
    e.act(increase(enumeration, ENUMERATE.index, 1));
    e.skipped = 1;
    return e.push(item, { kind: "int", code: e.temporary(I64, i64.extend(index)), bits: 31 });
  }
  if (type === TYPE.zip && following?.name === "UNPACK_SEQUENCE" && following.operand === inner) {
    const items = nextInLists(e, inner, ifEnded);
    e.skipped = 1;
    return e.push(...items.toReversed());
  }
  const [iterator, slot] = [objectAt(e, 0), e.slotOffset(e.depth)];
  const found = e.perform(0, () => cpython.PyIter_NextItem(iterator, i32.add(frame, slot)));
  e.emit(when(i32.eqz(found), ifEnded()));
  e.push(owned(e.temporary(I32, i32.load(frame, slot))));
}
