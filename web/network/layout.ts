/**
 * Lays out the network diagram: the sage, the central leader and the log on top, and the clusters in rows below. Sizes
 * are in pixels, so names stay readable.
 */

export interface Point {
  readonly x: number;
  readonly y: number;
}
export interface Group {
  readonly index: number;
  readonly members: readonly string[];
}
export interface Box extends Point {
  readonly width: number;
  readonly height: number;
  readonly cellWidth: number;
  /** The position of each member in the diagram. */
  readonly places: readonly Point[];
}
export interface Layout<Of extends Group = Group> {
  readonly width: number;
  readonly height: number;
  /** In a large network, machines are dots without names. */
  readonly isDense: boolean;
  readonly origin: Point;
  readonly leader: Point;
  readonly log: Point;
  readonly groups: readonly (Of & Box)[];
}

const NAMED = { cell: 66, row: 78, head: 24, middle: 44, foot: 47, padding: 4, gap: 14, boxMin: 80, boxMax: 320 };
const DENSE = { cell: 12, row: 13, head: 18, middle: 6, foot: 10, padding: 4, gap: 6, boxMin: 46, boxMax: 160 };
const NAMED_MACHINES_MAX = 24;
const NARROW = 560;
const TOP_Y = 72;
const FIRST_ROW_Y = 172;
/** Room for the outlines. */
const MARGIN = 2;

export function layoutOf<Of extends Group>(width: number, groups: readonly Of[]): Layout<Of> {
  const largest = Math.max(1, ...groups.map(({ members }) => members.length));
  const isDense = groups.reduce((sum, { members }) => sum + members.length, 0) > NAMED_MACHINES_MAX;
  const size = isDense ? DENSE : NAMED;
  const room = width - 2 * MARGIN + size.gap;
  // On a phone, clusters stand side by side as columns, so that the whole network fits on one screen.
  const membersAcross = width < NARROW && !isDense ? 1 : Math.min(largest, isDense ? 7 : 2);
  const boxMin = Math.max(size.boxMin, membersAcross * size.cell + 2 * size.padding);
  const rows = Math.ceil(groups.length / Math.max(1, Math.floor(room / (boxMin + size.gap))));
  const columns = Math.ceil(groups.length / Math.max(1, rows));
  const boxWidth = Math.min(size.boxMax, room / Math.max(1, columns) - size.gap);
  const inner = boxWidth - 2 * size.padding;
  const perRow = Math.max(1, Math.min(largest, Math.floor(inner / size.cell)));
  const height = size.head + Math.ceil(largest / perRow) * size.row + size.foot;
  const cellWidth = inner / perRow;
  const left = (width - columns * (boxWidth + size.gap) + size.gap) / 2;
  const placed = groups.map((group, position) => {
    const x = left + (position % columns) * (boxWidth + size.gap);
    const y = FIRST_ROW_Y + Math.floor(position / columns) * (height + size.gap);
    const places = group.members.map((_, member) => {
      const row = Math.floor(member / perRow);
      const inRow = Math.min(perRow, group.members.length - row * perRow);
      const across = ((member % perRow) - (inRow - 1) / 2) * cellWidth;
      return { x: x + boxWidth / 2 + across, y: y + size.head + size.middle + row * size.row };
    });
    return { ...group, x, y, width: boxWidth, height, cellWidth, places };
  });
  const at = (share: number): Point => ({ x: width * share, y: TOP_Y });
  return {
    width,
    height: rows === 0 ? 2 * TOP_Y : FIRST_ROW_Y + rows * (height + size.gap) - size.gap + MARGIN,
    isDense,
    origin: at(1 / 6),
    leader: at(1 / 2),
    log: at(5 / 6),
    groups: placed,
  };
}
