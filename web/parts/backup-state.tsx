/** Whether the backup in the chosen folder is current. */
import { useEffect } from "preact/hooks";
import type { KeptBackup } from "../../src/api/operations/home.ts";
import type { Resource } from "../resource.ts";
import { backupTexts } from "../texts/en/backup.ts";

const POLL_MS = 5_000;

/** No event tells of a drive that is plugged in or pulled out. */
export function usePolled<T>(reply: Resource<T>): T | null {
  useEffect(() => {
    const timer = setInterval(() => void reply.reload(), POLL_MS);
    return () => clearInterval(timer);
  }, [reply]);
  return reply.value;
}

export function BackupState({ kept: { fault, savedAt } }: { readonly kept: KeptBackup }) {
  const words = backupTexts();
  const saved = savedAt === null ? "" : words.saved(new Date(savedAt).toLocaleString(document.documentElement.lang));
  if (fault === null) return <p class="message tone-good">{saved}</p>;
  return (
    <p class="message tone-bad" role="alert">
      {fault.type === "failed" ? words.failed(fault.message) : words[fault.type]} {saved}
    </p>
  );
}
