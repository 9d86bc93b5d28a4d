/** Restores a backup on a machine that has no contests yet. */
import { useSignal } from "@preact/signals";
import { toBase64 } from "../../src/model/base64.ts";
import { call } from "../node.ts";
import { homeTexts } from "../texts/en/home.ts";
import { messageOf } from "./join.tsx";

/** Base64 adds a third, and a request may have 2 MiB. */
const PIECE_BYTES = 1024 * 1024;

async function upload(file: File, onProgress: (share: number) => void): Promise<void> {
  for (let at = 0; at === 0 || at < file.size; at += PIECE_BYTES) {
    const bytes = new Uint8Array(await file.slice(at, at + PIECE_BYTES).arrayBuffer());
    await call("backup-piece", { at, bytes: toBase64(bytes) });
    onProgress((at + bytes.length) / (file.size || 1));
  }
}

export function Restore() {
  const words = homeTexts();
  const isLocked = useSignal(false);
  const isBusy = useSignal(false);
  const uploaded = useSignal(0);
  const fault = useSignal("");
  const restore = async (file: File | null, passphrase: string | null): Promise<void> => {
    [isBusy.value, fault.value] = [true, ""];
    try {
      if (file !== null) await upload(file, (share) => (uploaded.value = share));
      await call("restore", { passphrase });
      location.reload();
    } catch (error) {
      isLocked.value = (error as { readonly code?: string }).code === "DIKAST_PASSPHRASE";
      if (!isLocked.value) fault.value = messageOf(error);
      else if (passphrase !== null) fault.value = words.wrongPassphrase;
      isBusy.value = false;
    }
  };
  return (
    <form
      class="card padded backup"
      onSubmit={(event) => {
        event.preventDefault();
        void restore(null, new FormData(event.currentTarget).get("passphrase") as string);
      }}
    >
      <h2>{words.restore}</h2>
      <label class="field">
        {words.restoreFile}
        <input
          type="file"
          disabled={isBusy.value}
          onChange={({ currentTarget: { files } }) => void (files?.[0] && restore(files[0], null))}
        />
      </label>
      {isLocked.value && (
        <>
          <label class="field">
            {words.itsPassphrase}
            <input class="input" name="passphrase" type="password" required autocomplete="off" />
          </label>
          <button type="submit" class="button" disabled={isBusy.value}>
            {words.restore}
          </button>
        </>
      )}
      {isBusy.value && <p role="status">{words.restoring}</p>}
      {isBusy.value && <progress class="progress" aria-label={words.restoring} value={uploaded.value} />}
      {fault.value !== "" && (
        <p class="message tone-bad" role="alert">
          {fault.value}
        </p>
      )}
    </form>
  );
}
