/** Asks whether the contestants are here or elsewhere, and shows a link that reaches them. */
import type { JSX } from "preact";
import { useState } from "preact/hooks";
import { audienceText, linkWarnings, obstacleText, proofText, type ReadyLink } from "../../../src/api/views/index.ts";
import { call, type RequestOf } from "../../node.ts";
import { linkTexts } from "../../texts/en/organizer/link.ts";
import { Choice } from "./choice.tsx";
import { guests, homeworkAddress, link } from "./handed-out.ts";
import { withToast } from "./state.ts";
import { WaysIn } from "./ways-in.tsx";
import { CopyField } from "../parts.tsx";
import { usePolled } from "../../parts/polled.ts";

/** The node tests the link in the background, and sends no event. */
const POLL_INTERVAL_MS = 1_500;

type Change = Pick<RequestOf<"serve-guests">, "isElsewhere" | "publicAddress">;

async function change(settings: Change): Promise<void> {
  await call("serve-guests", { isOn: true, ...settings });
  if (settings.publicAddress !== undefined && settings.isElsewhere === true)
    homeworkAddress.value = settings.publicAddress ?? "";
  await Promise.all([guests.reload(), link.reload()]);
}

export function Where(): JSX.Element | null {
  const text = linkTexts();
  const [chosen, setChosen] = useState<boolean | null>(null);
  const view = usePolled(link, POLL_INTERVAL_MS);
  if (view === null) return null;
  const given = guests.value?.publicAddress ?? null;
  const isElsewhere = chosen ?? (view.isElsewhere || view.needsTest || given !== null);
  const choose = async (settings: Change & { readonly isElsewhere: boolean }): Promise<void> => {
    setChosen(settings.isElsewhere);
    await withToast(async () => await change(settings));
    setChosen(null);
  };
  const now = view.link;
  const ways = (
    <WaysIn
      target={view.target}
      given={given}
      onAddress={async (publicAddress) => await change({ isElsewhere: true, publicAddress })}
    />
  );
  return (
    <div class="where">
      <fieldset>
        <legend>{text.where}</legend>
        <Choice
          group="where"
          isChosen={!isElsewhere}
          text={{ name: text.here }}
          onChoose={() => void choose({ isElsewhere: false, publicAddress: null })}
        />
        <Choice
          group="where"
          isChosen={isElsewhere}
          text={{ name: text.elsewhere, more: audienceText(view, text.status) ?? "" }}
          onChoose={() => void choose({ isElsewhere: true })}
        />
      </fieldset>
      {view.inheritedAddress !== undefined && <p class="message">{text.inherited(view.inheritedAddress)}</p>}
      {now.state === "testing" && (
        <p role="status">
          <span class="spinner" /> {text.testing}
        </p>
      )}
      {now.state === "ready" && <Ready link={now} />}
      {now.state === "ready" && isElsewhere && (
        <details>
          <summary>{text.change}</summary>
          {ways}
        </details>
      )}
      {now.state === "blocked" && (
        <>
          <p class="message tone-slow" role="status">
            {obstacleText(now, view.target, text.status)}
          </p>
          {now.failed !== null && (
            <details>
              <summary>{text.anyway}</summary>
              <CopyField text={now.failed.url} label={text.link} />
            </details>
          )}
          {ways}
        </>
      )}
    </div>
  );
}

function Ready({ link: ready }: { readonly link: ReadyLink }): JSX.Element {
  const { forNodes, status } = linkTexts();
  const proof = proofText(ready, status);
  return (
    <>
      <CopyField text={ready.url} label={linkTexts().link} />
      {proof !== null && (
        <p class={ready.proof === "arrival" ? "message tone-good" : "muted"} role="status">
          {proof}
        </p>
      )}
      {ready.takesNodes && ready.route !== "network" && <p class="muted small">{forNodes}</p>}
      {linkWarnings(ready, status).map((warning) => (
        <p key={warning} class="muted small">
          {warning}
        </p>
      ))}
    </>
  );
}
