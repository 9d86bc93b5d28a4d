/** Orders a function's blocks so that each loop is contiguous, and every jump goes forward or to a loop's start. */

/** Real programs stay far below this. It bounds the work for a tangle of `goto`s. */
const DEPTH_MAX = 24;

export interface Region {
  /** Blocks and inner loops. In a loop, the first is the block that the backward jumps go to. */
  readonly items: (number | Region)[];
  readonly parent: Region | undefined;
  readonly depth: number;
}

export interface Nesting {
  readonly top: Region;
  /** The innermost region of each block that can be reached. */
  readonly regionOf: ReadonlyMap<number, Region>;
}

/** Undefined if the loops are nested too deeply. */
export function findLoops(successors: readonly (readonly number[])[], entries: readonly number[]): Nesting | undefined {
  const { preorder, postorder, predecessors, isAncestor } = search(successors, entries);
  // A loop consists of its header's descendants in the search from which the header can be reached again.
  const headers: number[][] = successors.map(() => []);
  for (const header of preorder) {
    const waiting = (predecessors[header] ?? []).filter((block) => isAncestor(header, block));
    if (waiting.length > 0) headers[header]?.push(header);
    for (const block of waiting) {
      const around = headers[block] ?? [];
      if (around.at(-1) === header) continue;
      if (around.push(header) > DEPTH_MAX) return undefined;
      for (const before of predecessors[block] ?? []) if (isAncestor(header, before)) waiting.push(before);
    }
  }

  const top: Region = { items: [], parent: undefined, depth: 0 };
  const regionOf = new Map<number, Region>();
  for (const block of postorder.toReversed()) {
    const around = headers[block] ?? [];
    const isHeader = around.at(-1) === block;
    let region = regionOf.get(around.at(isHeader ? -2 : -1) ?? -1) ?? top;
    if (isHeader) {
      const loop: Region = { items: [], parent: region, depth: region.depth + 1 };
      region.items.push(loop);
      region = loop;
    }
    region.items.push(block);
    regionOf.set(block, region);
  }
  return { top, regionOf };
}

/** A depth-first search without recursion. It visits later blocks first, so that they stay later in the result. */
function search(successors: readonly (readonly number[])[], entries: readonly number[]) {
  const preorder: number[] = [];
  const postorder: number[] = [];
  const predecessors: number[][] = successors.map(() => []);
  const entered = new Int32Array(successors.length).fill(-1);
  const left = new Int32Array(successors.length);
  const path: { readonly block: number; readonly next: number[] }[] = [];
  const enter = (block: number): void => {
    if (entered[block] !== -1) return;
    entered[block] = preorder.push(block);
    path.push({ block, next: (successors[block] ?? []).toSorted((a, b) => a - b) });
  };
  for (const entry of entries) {
    enter(entry);
    for (let current = path.at(-1); current !== undefined; current = path.at(-1)) {
      const next = current.next.pop();
      if (next === undefined) {
        left[current.block] = preorder.length;
        postorder.push(current.block);
        path.pop();
      } else {
        predecessors[next]?.push(current.block);
        enter(next);
      }
    }
  }
  const isAncestor = (above: number, below: number): boolean =>
    entered[above]! <= entered[below]! && entered[below]! <= left[above]!;
  return { preorder, postorder, predecessors, isAncestor };
}
