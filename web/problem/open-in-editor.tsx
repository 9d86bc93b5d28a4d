/** Sends the problem to cph, CP Editor or another editor on the node's machine. */
import { call } from "../node.ts";
import { toast } from "../parts/announce.tsx";
import { t } from "../texts/index.ts";

export function OpenInEditor({ problem }: { readonly problem: string }) {
  const words = t().problems;
  const send = (): void => {
    call("open-in-editor", { problem, url: location.origin + location.pathname }).then(
      () => toast(words.sentToEditor, { tone: "good" }),
      (error: unknown) => toast(error instanceof Error ? error.message : String(error), { tone: "bad" }),
    );
  };
  return (
    <button type="button" class="button compact open-in-editor" title={words.openInEditorMore} onClick={send}>
      {words.openInEditor}
    </button>
  );
}
