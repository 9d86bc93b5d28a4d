/** Reads an event feed over HTTP, as presentation tools do. */
import assert from "node:assert/strict";
import type { ApiObject } from "../../../../src/clics/index.ts";

export interface FeedLine extends ApiObject {
  readonly type: string;
  readonly id: string | null;
  readonly data: ApiObject | null;
  readonly token: string;
}

/** Reads the feed until it is left. */
export class FeedReader {
  readonly lines: FeedLine[] = [];
  newlines = 0;
  readonly #left = new AbortController();

  constructor(url: string, headers: Readonly<Record<string, string>> = {}) {
    void this.#read(url, headers).catch(() => undefined);
  }

  async #read(url: string, headers: Readonly<Record<string, string>>): Promise<void> {
    const response = await fetch(url, { headers, signal: this.#left.signal });
    let text = "";
    for await (const piece of response.body ?? []) {
      text += Buffer.from(piece).toString("utf8");
      const lines = text.split("\n");
      text = lines.pop() ?? "";
      for (const line of lines) {
        if (line === "") this.newlines += 1;
        else this.lines.push(JSON.parse(line) as FeedLine);
      }
    }
  }

  leave(): void {
    this.#left.abort();
  }

  has(type: string): boolean {
    return this.lines.some((line) => line.type === type);
  }

  /** What the reader knows in the end, by type and id. */
  known(lines = this.lines): ReadonlyMap<string, unknown> {
    const known = new Map<string, unknown>();
    for (const { type, id, data } of lines) {
      if (data === null) assert.ok(known.delete(`${type}/${id}`), `${type}/${id} was there`);
      else known.set(`${type}/${id}`, data);
    }
    return known;
  }
}
