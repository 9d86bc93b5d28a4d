/** A table that scrolls horizontally if it is wider than the screen. */
import type { ComponentChildren } from "preact";

interface TableProps {
  /** Describes the table for screen readers. */
  readonly caption: string;
  readonly columns: readonly { readonly label: ComponentChildren; readonly isNumber?: boolean }[];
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
            {columns.map(({ label, isNumber = false }, index) => (
              <th key={index} scope="col" class={isNumber ? "number" : ""}>
                {label}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>{children}</tbody>
      </table>
    </div>
  );
}
