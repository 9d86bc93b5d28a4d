/** The renderer's input and output, as plain data that fits into `ProblemPage` (src/api/operations). */
import type { Sample } from "../../protocol/model/sample.ts";

export interface PackageFile {
  /** Inside the package: `statement/problem.en.tex`, `data/sample/1.in`. */
  readonly path: string;
  readonly bytes: Uint8Array;
}

export interface ProblemFiles {
  /** Used in the URLs of images: `/files/ID/statement/map.png`. */
  readonly id: string;
  /** For statements that name no title. */
  readonly name: string;
  readonly files: readonly PackageFile[];
}

export type RenderedStatement =
  | {
      readonly language: string;
      readonly title: string;
      readonly format: "html";
      /**
       * Safe to put into a page as it is: every tag and attribute is written by this folder, everything else is text.
       * For the page to fill:
       *
       * - `<div data-sample="2">`: here stands `samples[2]`; the samples without such a place follow the statement.
       * - `data-style="…"` on elements of formulas: goes into `element.style`, as a content security policy forbids
       *   `style="…"` in HTML.
       * - `<span data-pdf="/files/…">`: an image that the package has as a PDF only; inside is a link to it.
       */
      readonly html: string;
      readonly warnings: readonly string[];
      /** The jury's PDF, if there are warnings and the package has one. It is shown before the text. */
      readonly pdf?: string;
    }
  | { readonly language: string; readonly title: string; readonly format: "pdf"; readonly file: string };

export type RenderedSample = Sample;

export interface RenderedProblem {
  /** English first, then by language. */
  readonly statements: readonly RenderedStatement[];
  readonly samples: readonly RenderedSample[];
  readonly attachments: readonly { readonly file: string; readonly name: string; readonly bytes: number }[];
}
