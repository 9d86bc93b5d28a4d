/** The files that pdf.js loads only when a document needs them. web/problem/pdf.ts knows their addresses. */
import { cpSync, globSync, readFileSync } from "node:fs";
import path from "node:path";

/**
 * Character maps for CJK fonts that are not embedded, decoders for scans, and the two symbol fonts that browsers lack.
 */
const FILES = [
  "cmaps/*",
  "wasm/{jbig2,openjpeg}_nowasm_fallback.js",
  "wasm/LICENSE_{,PDFJS_}{JBIG2,OPENJPEG}",
  "standard_fonts/{FoxitSymbol.pfb,FoxitDingbats.pfb,LICENSE_FOXIT}",
];

/** Returns the files' names below `directory`. They contain the version, because assets are cached forever. */
export function copyPdfAssets(root: string, directory: string): string[] {
  const source = path.join(root, "node_modules", "pdfjs-dist");
  const { version } = JSON.parse(readFileSync(path.join(source, "package.json"), "utf8")) as {
    readonly version: string;
  };
  return globSync(FILES, { cwd: source }).map((file) => {
    const name = `pdfjs-${version}/${path.basename(file)}`;
    cpSync(path.join(source, file), path.join(directory, name));
    return name;
  });
}
