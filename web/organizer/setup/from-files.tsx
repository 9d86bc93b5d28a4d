/** What the home page makes of files: a draft from a folder, or standings from archives. */
import { openDraft } from "../../first-page/contests.tsx";
import { setupTexts } from "../../texts/en/organizer/setup.ts";
import { CombineStandings } from "./combine.tsx";
import { LineForm } from "./line-form.tsx";

export function FromFiles() {
  const { title, more, path, open } = setupTexts().folder;
  return (
    <>
      <section class="card padded setup-form">
        <strong>{title}</strong>
        <p class="muted">{more}</p>
        <LineForm words={{ address: path, submit: open }} onSubmit={openDraft} />
      </section>
      <CombineStandings class="card padded" />
    </>
  );
}
