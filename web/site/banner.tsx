/** Shows the download of a compiler, whichever view asked for it. */
import { DownloadProgress } from "../sandbox/progress.tsx";
import { startedSandbox } from "./sandbox.ts";

export function SiteBanner() {
  const sandbox = startedSandbox.value;
  return sandbox?.downloading.value == null ? null : (
    <div class="banner tone-quiet">
      <DownloadProgress sandbox={sandbox} />
    </div>
  );
}
