/** Places in a draft, which lead to their line in the editor. */
import type { ComponentChildren } from "preact";
import type { SourceLine } from "../../protocol/model/explanation.ts";
import type { SourceFile } from "../editor/files.ts";
import { wantedLine } from "../editor/marks.ts";
import { placesIn } from "./places.ts";

export function LineLink({ to, children }: { readonly to: SourceLine; readonly children: ComponentChildren }) {
  return (
    <button type="button" class="line-link" onClick={() => (wantedLine.value = to)}>
      {children}
    </button>
  );
}

/** A compiler's output or a traceback, with links where it names a line of these files. */
export function withLinks(text: string, files: readonly SourceFile[]): ComponentChildren {
  const places = placesIn(text, files);
  const parts = places.map((place, index) => [
    text.slice(places[index - 1]?.end ?? 0, place.start),
    <LineLink key={place.start} to={place}>
      {text.slice(place.start, place.end)}
    </LineLink>,
  ]);
  return [parts, text.slice(places.at(-1)?.end ?? 0)];
}
