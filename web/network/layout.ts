/**
 * Lays out the network diagram: the leader on top and the clusters in rows. Sizes are in pixels, so names stay
 * readable.
 */

export interface Point {
  readonly x: number;
  readonly y: number;
}
export interface Group {
  readonly index: number;
  readonly members: readonly string[];
}
export interface PositionedGroup extends Group, Point {
  readonly width: number;
  readonly height: number;
  readonly cellWidth: number;
  /** The position of each member in the diagram. */
  readonly places: readonly Point[];
}
export interface Layout {
  readonly width: number;
  readonly height: number;
  readonly leader: Point;
  readonly groups: readonly PositionedGroup[];
}

const NARROW = 560;
const MEMBER = { width: 84, height: 66 };
const HEAD = 30;
const GAP = 16;
const LEADER_Y = 44;
const FIRST_ROW_Y = 138;
/** A larger diagram would be unreadable. */
export const GROUPS_MAX = 12;
export const MEMBERS_MAX = 12;

export function layoutOf(width: number, groups: readonly Group[]): Layout {
  const perRow = width < NARROW ? 2 : 3;
  const groupWidth = Math.min(perRow * MEMBER.width + GAP, width < NARROW ? (width - GAP) / 2 : width);
  const cell = (groupWidth - GAP) / perRow;
  const columns = Math.max(1, Math.min(groups.length, Math.floor((width + GAP) / (groupWidth + GAP))));
  const left = (width - columns * groupWidth - (columns - 1) * GAP) / 2;
  const placed: PositionedGroup[] = [];
  let y = FIRST_ROW_Y;
  for (let from = 0; from < groups.length; from += columns) {
    const row = groups.slice(from, from + columns);
    const most = Math.max(1, ...row.map(({ members }) => Math.min(members.length, MEMBERS_MAX)));
    const height = HEAD + Math.ceil(most / perRow) * MEMBER.height + 6;
    for (const [column, group] of row.entries()) {
      const x = left + column * (groupWidth + GAP);
      const places = group.members.slice(0, MEMBERS_MAX).map((_, index) => ({
        x: x + GAP / 2 + ((index % perRow) + 0.5) * cell,
        y: y + HEAD + 20 + Math.floor(index / perRow) * MEMBER.height,
      }));
      placed.push({ ...group, x, y, width: groupWidth, height, cellWidth: cell, places });
    }
    y += height + GAP;
  }
  return { width, height: Math.max(y - GAP + 2, FIRST_ROW_Y), leader: { x: width / 2, y: LEADER_Y }, groups: placed };
}
