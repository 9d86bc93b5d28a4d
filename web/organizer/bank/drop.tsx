/** Uploads problems to the bank, and says what became of them. */
import { useState } from "preact/hooks";
import type { BankImport } from "../../../src/api/views/index.ts";
import { messageOf } from "../../error-text.ts";
import { call } from "../../node.ts";
import { bankTexts } from "../../texts/en/organizer/bank.ts";
import { ErrorMessage, Notes } from "../parts.tsx";
import { DropZone } from "../setup/drop-zone.tsx";
import { type Dropped, upload } from "../setup/upload.ts";

interface BankDropProps {
  readonly onBegin: () => void;
  readonly onAdded: () => Promise<void>;
}

export function BankDrop({ onBegin, onAdded }: BankDropProps) {
  const text = bankTexts();
  const [sent, setSent] = useState<number | null>(null);
  const [result, setResult] = useState<BankImport | null>(null);
  const [fault, setFault] = useState<string | null>(null);
  const add = async (files: Promise<readonly Dropped[]>): Promise<void> => {
    // A second upload would cancel the first.
    if (sent !== null) return setFault(text.busy);
    onBegin();
    setResult(null);
    setFault(null);
    setSent(0);
    try {
      setResult(await call("bank-upload-end", { upload: await upload(await files, setSent, "bank-upload") }));
    } catch (error) {
      setFault(messageOf(error));
    }
    await onAdded();
    setSent(null);
  };
  return (
    <>
      <DropZone
        title={text.drop}
        more={text.dropMore}
        choose={text.chooseFiles}
        sent={sent}
        onFiles={(files) => void add(files)}
      />
      <ErrorMessage text={fault} />
      {result !== null && <Report result={result} />}
    </>
  );
}

function Report({ result: { added, updated, unchanged, leftOut, unused } }: { readonly result: BankImport }) {
  const text = bankTexts();
  const notes = [
    ...leftOut.map(text.leftOut),
    ...(updated.length > 0 ? [text.updated(updated.join(", "))] : []),
    ...(unused.length > 0 ? [text.unused(unused.join(", "))] : []),
  ];
  return (
    <>
      <p class={added.length > 0 ? "message tone-good" : "message"} role="status">
        {text.added(added.length)} {unchanged.length > 0 && text.unchanged(unchanged.length)}
      </p>
      <Notes notes={notes} />
    </>
  );
}
