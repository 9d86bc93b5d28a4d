/** Finds code that takes every error of a file operation to mean that the file does not exist. */
import type { SyntaxNode } from "@lezer/common";
import { parser } from "@lezer/javascript";

const TYPESCRIPT = parser.configure({ dialect: "ts" });
const PRODUCT = /^(bin|problems|sandbox|sim|src|system)\/.*\.ts$/;
/** These read /proc, caches, locks and other processes' temporary files, where nothing of a user's can be lost. */
const EXEMPT =
  /^(bin\/(demo|evaluator)\/|system\/platform\/|sandbox\/(browser\/serving|docker)\/)|\/(cache|lock|open-browser|packs\/store)\.ts$/;
const READ = /(?<![.#\w])(readFile|readdir|readlink|realpath|opendir|open|l?stat|access)(Sync)?\(/;
const BLIND_HANDLER =
  /\.catch\(\s*(async )?\(\)(: [^=]+)? =>|\bcatch \{|,\s*\(\) => (false|undefined|null|0|\[\]|""),?\s*\)/g;
const ADVICE = "this hides every error of a file operation; use ifMissing, or ifUnreadable where any error is harmless";

export function fileErrorProblems(file: string, text: string): readonly string[] {
  if (!PRODUCT.test(file) || EXEMPT.test(file) || !text.includes('"node:fs') || text.search(BLIND_HANDLER) < 0)
    return [];
  const tree = TYPESCRIPT.parse(text);
  return [...text.matchAll(BLIND_HANDLER)].flatMap(({ 0: handler, index }) => {
    const whole = enclosing(tree.resolveInner(index, 1), handler === "catch {" ? "TryStatement" : "CallExpression");
    if (whole === null || !READ.test(text.slice(whole.from, index))) return [];
    if (text.slice(index, whole.to).includes("tidy-allow")) return [];
    return [`${file}:${text.slice(0, index).split("\n").length}: ${ADVICE}`];
  });
}

function enclosing(node: SyntaxNode | null, name: string): SyntaxNode | null {
  return node === null || node.name === name ? node : enclosing(node.parent, name);
}
