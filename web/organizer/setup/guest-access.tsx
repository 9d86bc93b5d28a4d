/** Sets the guests' public address and their certificate. */
import { useRef, useState } from "preact/hooks";
import { audienceText } from "../../../src/api/views/index.ts";
import { call } from "../../node.ts";
import { linkTexts } from "../../texts/en/organizer/link.ts";
import { setupTexts } from "../../texts/en/organizer/setup.ts";
import { type Field, FormDialog } from "../jury/form-dialog.tsx";
import { guests } from "./guest-address.tsx";
import { homeworkAddress, link } from "./handed-out.ts";

export function GuestAccess() {
  const text = setupTexts().guests.access;
  const [isOpen, setOpen] = useState(false);
  const files = useRef<Partial<Record<"cert" | "key", File | undefined>>>({});
  const close = (): void => {
    files.current = {};
    setOpen(false);
  };
  const reply = guests.value;
  if (reply === null) return null;
  const save = async (field: Field): Promise<void> => {
    const [cert = "", key = ""] = [await files.current.cert?.text(), await files.current.key?.text()];
    if ((cert === "") !== (key === "")) throw new Error(text.needsBoth);
    const tls = cert === "" ? (field("keep") === "on" ? {} : { tls: null }) : { tls: { cert, key } };
    await call("serve-guests", { isOn: true, publicAddress: field("address") || null, ...tls });
    if (field("address") !== (reply.publicAddress ?? "")) homeworkAddress.value = field("address");
    await Promise.all([guests.reload(), link.reload()]);
  };
  return (
    <>
      <button type="button" class="button" onClick={() => setOpen(true)}>
        {text.title}
      </button>
      {isOpen && (
        <FormDialog title={text.title} submit={text.save} onSubmit={save} onClose={close}>
          <label class="field">
            {text.address}
            <input class="input" name="address" spellcheck={false} defaultValue={reply.publicAddress ?? ""} />
            <small class="muted">{text.addressMore(reply.port)}</small>
          </label>
          {link.value !== null && <p class="muted small">{audienceText(link.value, linkTexts().status)}</p>}
          {(["cert", "key"] as const).map((name) => (
            <label key={name} class="field">
              {text[name]}
              <input type="file" onChange={(event) => (files.current[name] = event.currentTarget.files?.[0])} />
            </label>
          ))}
          {reply.hasTls && (
            <label class="setup-choice">
              <input type="checkbox" name="keep" defaultChecked />
              {text.keepTls}
            </label>
          )}
          <p class="muted small">{text.more}</p>
        </FormDialog>
      )}
    </>
  );
}
