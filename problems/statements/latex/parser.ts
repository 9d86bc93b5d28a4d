/** What commands and environments see of the parser that reads them. */
import type { Budget } from "../budget.ts";
import type { Equations } from "../equations.ts";
import type { Html } from "../html.ts";
import type { Images } from "../images.ts";
import type { SamplePlaces } from "../sample-places.ts";
import type { Words } from "../words.ts";
import type { Macros } from "./macros.ts";
import type { Reader } from "./reader.ts";

/** What ends the text that is being read. */
export interface Terminators {
  /** `\begin{document}` */
  readonly preamble?: boolean;
  readonly group?: boolean;
  readonly environment?: boolean;
  readonly list?: boolean;
  readonly row?: boolean;
}

export interface LatexParser {
  readonly reader: Reader;
  readonly macros: Macros;
  readonly images: Images;
  readonly samples: SamplePlaces;
  readonly words: Words;
  readonly budget: Budget;
  readonly equations: Equations;
  readonly notes: (readonly Html[])[];
  /** The indices of footnotes that `\footnotemark` made and that still wait for their `\footnotetext`. */
  readonly marks: number[];
  /** The number of the current item of a numbered list; undefined outside one. */
  item: number | undefined;
  /** The last number of the previous numbered list, for `[resume]`. */
  lastItem: number;
  /** The options that `\tikzset` has given to all later drawings. */
  drawingKeys: string;
  title: readonly Html[];
  /** Labels that wait for the number of the figure around them. */
  labels: string[];
  /** What `\multicolumn` and `\multirow` say about the cell that is being read. */
  cell: { columns?: number; rows?: number; align?: string };
  /** Reads up to, but not including, the first of these terminators. */
  content(until: Terminators): Html[];
  /** `{…}` or one character or command, as text with its commands. */
  argument(): Html[];
  /** Quotes and dashes stay as they are typed while `read` runs. */
  typewriter(read: () => Html[]): Html[];
  /** The command that ended the last text; it counts as read. */
  takeHeld(): string | undefined;
  /** Leaves a command for whatever is read next. */
  hold(command: string): void;
  /** Text up to `\end{…}`, which is read. */
  body(until?: Terminators): Html[];
  figureNumber(kind: "figure" | "table"): string;
  formula(source: string, display: boolean): Html;
}
