/** The progress of a toolchain's download. */
import type { ComponentChildren } from "preact";
import { bytes } from "../parts/quantity.ts";
import { sandboxTexts } from "../texts/en/sandbox.ts";
import { t } from "../texts/index.ts";
import type { BrowserSandbox } from "./browser-sandbox.ts";

interface DownloadProps {
  readonly sandbox: Pick<BrowserSandbox, "downloading">;
  readonly children?: ComponentChildren;
}

export function DownloadProgress({ sandbox, children }: DownloadProps) {
  const download = sandbox.downloading.value;
  if (download === null) return null;
  const { language, doneBytes, totalBytes } = download;
  const text = sandboxTexts().downloading(t().editor.languages[language], bytes(doneBytes), bytes(totalBytes));
  return (
    <p class="muted small toolchain-download">
      <progress value={doneBytes} max={totalBytes} aria-label={text} /> {text}. {children}
    </p>
  );
}
