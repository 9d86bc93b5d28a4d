/** What a new list changes in a class. */
import type { ClassImport } from "../../../src/api/operations/index.ts";
import { Table } from "../../parts/table.tsx";
import { peopleTexts } from "../../texts/en/organizer/people.ts";
import { disclosureText } from "../roster/disclosure.ts";
import { Notes } from "../parts.tsx";

export function Differences({
  preview: { class: target, changes, notes, disclosed, updated },
}: {
  readonly preview: ClassImport;
}) {
  const words = peopleTexts();
  const title = target.isNew ? words.newClass(target.name) : words.changesIn(target.name);
  return (
    <section class="roster-result">
      <Notes notes={notes} />
      <p>{disclosureText(disclosed)}</p>
      <h3>{title}</h3>
      {updated > 0 && <p>{changes.length === 0 ? words.noChanges : words.keepsPasswords}</p>}
      {changes.length > 0 && (
        <Table caption={title} columns={[{ label: words.name }, { label: words.change }]}>
          {changes.map(({ type, name, from = "" }, index) => (
            <tr key={index}>
              <td>{name}</td>
              <td>{`${words.changes[type]} ${from}`.trim()}</td>
            </tr>
          ))}
        </Table>
      )}
    </section>
  );
}
