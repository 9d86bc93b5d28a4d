/** A table that scrolls horizontally if it is wider than the screen. */
import type { ComponentChildren } from "preact";

interface TableProps {
  /** Describes the table for screen readers. */
  readonly caption: string;
  readonly columns: readonly {
    readonly label: ComponentChildren;
    readonly isNumber?: boolean;
    /** Only screen readers get the label. */
    readonly isQuiet?: boolean;
  }[];
  /** The rows. Numeric cells need the class `number`. */
  readonly children: ComponentChildren;
}

export function Table({ caption, columns, children }: TableProps) {
  return (
    <div class="table-scroll">
      <table class="table">
        <caption class="visually-hidden">{caption}</caption>
        <thead>
          <tr>
            {columns.map(({ label, isNumber = false, isQuiet = false }, index) => (
              <th key={index} scope="col" class={isNumber ? "number" : ""}>
                {isQuiet ? <span class="visually-hidden">{label}</span> : label}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>{children}</tbody>
      </table>
    </div>
  );
}
