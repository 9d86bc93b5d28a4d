/** What the import and its PDF thread say to each other. */

export interface Line {
  readonly text: string;
  /** The font size of most of its characters, in points. */
  readonly size: number;
  /** Whether all of it has a fixed-width font, as samples do. */
  readonly isCode: boolean;
}

/** Its lines from top to bottom. */
export type Page = readonly Line[];

/** Pages count from 0. */
export type Request = { readonly type: "read" } | { readonly type: "cut"; readonly pages: readonly number[] };

export interface Refusal {
  readonly type: "refused";
  readonly reason: string;
}

export interface Replies {
  readonly read: { readonly type: "pages"; readonly pages: readonly Page[] } | Refusal;
  readonly cut: { readonly type: "pdf"; readonly bytes: Uint8Array } | Refusal;
}

export function refused(reason: string): Refusal {
  return { type: "refused", reason };
}

/** The median font size of the characters. */
export function usualSize(lines: readonly Line[]): number {
  let remaining = lines.reduce((sum, { text }) => sum + text.length, 0) / 2;
  for (const { text, size } of lines.toSorted((a, b) => a.size - b.size)) {
    remaining -= text.length;
    if (remaining <= 0) return size;
  }
  return 0;
}
