/** Explains the two differences from their own computer that beginners in Python meet first. */
import type { SourceFile } from "../editor/files.ts";
import { sandboxTexts } from "../texts/en/sandbox.ts";

export function SandboxNote({ files }: { readonly files: readonly SourceFile[] }) {
  const code = files.flatMap(({ name, text }) => (name.endsWith(".py") ? text : [])).join("\n");
  const imports = code.match(/^[ \t]*(?:from \w+|import [\w, ]+)/gm)?.join(" ") ?? "";
  if (/\b(?:turtle|tkinter|pygame)\b/.test(imports)) return <p class="message tone-slow">{sandboxTexts().noWindows}</p>;
  const isUnseeded = /\brandom\b/.test(imports) && !/\bseed\(\d/.test(code);
  return isUnseeded ? <p class="muted small">{sandboxTexts().sameRandom}</p> : null;
}
