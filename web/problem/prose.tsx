/**
 * Renders a statement. This is the only place that inserts raw HTML, which comes from the node's sanitizing converter.
 */
import { render } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import type { ProblemPage } from "../../src/api/operations/index.ts";
import { humanLanguage } from "../texts/index.ts";
import { SampleView } from "./samples.tsx";

interface ProseProps {
  readonly page: ProblemPage;
  readonly html: string;
}

/** The samples that `html` embeds. The others are shown after it. */
export function placedSamples(html: string): ReadonlySet<number> {
  return new Set(Array.from(html.matchAll(/<div data-sample="(\d+)">/g), ([, index]) => Number(index)));
}

export function Prose({ page, html }: ProseProps) {
  const element = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const root = element.current;
    if (root === null) return;
    root.innerHTML = html;
    // The security policy blocks `style` attributes in HTML, but allows setting them from a script.
    for (const each of root.querySelectorAll<HTMLElement>("[data-style]"))
      each.style.cssText = each.dataset["style"] ?? "";
    const places = [...root.querySelectorAll<HTMLElement>("[data-sample]")];
    for (const place of places) {
      const index = Number(place.dataset["sample"]);
      const sample = page.samples[index];
      place.lang = humanLanguage.peek();
      if (sample !== undefined) render(<SampleView sample={sample} number={index + 1} />, place);
    }
    const drawings = [...root.querySelectorAll<HTMLElement>("[data-pdf]")];
    // The link inside stays until the figure is drawn, or if drawing fails.
    if (drawings.length > 0) void import("./pdf.ts").then(({ drawPdf }) => Promise.all(drawings.map(drawPdf)));
    return () => {
      for (const place of places) render(null, place);
    };
  }, [page, html]);
  return <div class="prose" ref={element} />;
}
