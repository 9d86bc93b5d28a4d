/** The downloads that this host offers. Most hosts have none, and then nothing is shown. */
import { useEffect, useState } from "preact/hooks";
import { logFailure } from "../../system/errors/index.ts";
import { formatBytes } from "../../protocol/model/format.ts";
import type { OfferedFile } from "../../src/servers/guests/index.ts";
import { PROXY_BASE } from "../base.ts";
import { installTexts } from "../texts/en/install.ts";

const FOLDER = `${location.origin}${PROXY_BASE}/install`;

async function offeredFiles(): Promise<readonly OfferedFile[]> {
  const { files = [] } = (await (await fetch(`${FOLDER}/files.json`)).json()) as { files?: OfferedFile[] };
  return files;
}

export function Install() {
  const [files, setFiles] = useState<readonly OfferedFile[]>([]);
  useEffect(() => void offeredFiles().then(setFiles, logFailure("list the downloads")), []);
  const words = installTexts();
  const ending = (end: string): readonly OfferedFile[] => files.filter(({ name }) => name.endsWith(end));
  const links = Object.entries(words.kinds).flatMap(([end, label]) => ending(end).map((file) => ({ ...file, label })));
  if (links.length === 0) return null;
  return (
    <details class="card padded install">
      <summary>{words.title}</summary>
      <p>{words.lead}</p>
      <ul>
        {links.map(({ name, label, sizeBytes }) => (
          <li key={name}>
            <a href={`${FOLDER}/${name}`} download={name} data-leaves title={name}>
              {label}
            </a>{" "}
            <span class="muted small">{formatBytes(sizeBytes)}</span>
          </li>
        ))}
      </ul>
      {["install.sh", "SHA256SUMS", ".tar.gz"].every((end) => ending(end).length > 0) && (
        <p>
          {words.script} <code>{`curl -fsSL ${FOLDER}/install.sh | sh -s ${FOLDER}`}</code>
        </p>
      )}
    </details>
  );
}
