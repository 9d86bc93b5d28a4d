/**
 * Checks the built page against MDN's compatibility data. esbuild rewrites new syntax for old browsers, but it neither
 * rewrites nor reports new CSS features and APIs. The check matches names, so it cannot see how a member is reached.
 */
import { readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import bcd, { type BrowserName, type Identifier } from "@mdn/browser-compat-data/forLegacyNode";

/** docs/reference/limits.md names the same versions. */
const OLDEST: Readonly<Partial<Record<BrowserName, number>>> = {
  safari: 16.4,
  safari_ios: 16.4,
  chrome: 111,
  firefox: 121,
};

/** Features that the page works without, or that are used only after a check. */
// biome-ignore format: grouped by reason
const OPTIONAL: ReadonlySet<string> = new Set([
  // Cosmetic, or meaningless on a touch screen.
  "cursor", "field-sizing", "print-color-adjust", "resize", "scrollbar-color", "scrollbar-width", "selection",
  "text-size-adjust", "user-select",
  // Libraries check for these before they use them.
  "Intl.Segmenter", "Symbol.dispose", "cancelIdleCallback", "moveBefore", "requestIdleCallback", "toBase64",
  // The page and its libraries have methods of their own with these names.
  "bytes", "login", "take", "viewport",
]);

/** pdf.js's legacy build brings its own polyfills. */
const POLYFILLED = /^pdf|_nowasm_fallback/;

function isSupported(feature: Identifier | undefined): boolean {
  const support = feature?.__compat?.support;
  if (support === undefined) return true;
  return Object.entries(OLDEST).every(([browser, oldest]) =>
    [support[browser as BrowserName] ?? []]
      .flat()
      .some(({ version_added: added, flags, prefix, alternative_name: other }) => {
        const isPlain = flags === undefined && prefix === undefined && other === undefined;
        return isPlain && typeof added === "string" && Number.parseFloat(added.replace("≤", "")) <= oldest;
      }),
  );
}

function childrenOf(parent: Identifier | undefined): readonly (readonly [string, Identifier])[] {
  return Object.entries(parent ?? {}).filter(([name]) => name !== "__compat") as [string, Identifier][];
}

function matches(text: string, pattern: RegExp): readonly string[] {
  return [...new Set(Array.from(text.matchAll(pattern), ([, name = ""]) => name))];
}

/** A name is too new if no feature of that name is old enough. */
function tooNew(features: readonly (readonly [string, Identifier])[]): ReadonlySet<string> {
  const old = new Set(features.filter(([, feature]) => isSupported(feature)).map(([name]) => name));
  return new Set(features.map(([name]) => name).filter((name) => !old.has(name)));
}

const types = childrenOf(bcd.css["types"]);
const FUNCTIONS = tooNew([...types, ...types.flatMap(([, type]) => childrenOf(type))]);

export function unsupportedInStyles(css: string): readonly string[] {
  const { properties, selectors, "at-rules": atRules } = bcd.css;
  const values = matches(css, /[{;]([a-z][a-z-]*:[a-z-]+)(?=[;}!])/g);
  return [
    ...matches(css, /[{;]([a-z][a-z-]*):/g).filter((name) => !isSupported(properties?.[name])),
    ...values.filter((pair) => !isSupported(pair.split(":").reduce((at, name) => at?.[name], properties))),
    ...matches(css.replace(/\{[^{}]*\}/g, "{}"), /:([a-z][a-z-]*)/g).filter((name) => !isSupported(selectors?.[name])),
    ...matches(css, /@([a-z-]+)/g).filter((name) => !isSupported(atRules?.[name])),
    ...matches(css, /(?<![\w-])([a-z][a-z-]*)\(/g).filter((name) => FUNCTIONS.has(name)),
    ...matches(css, /\d([a-z]+)\b/g).filter((unit) => !isSupported(bcd.css["types"]?.["length"]?.[unit])),
  ].filter((name) => !OPTIONAL.has(name.split(":")[0] ?? ""));
}

const builtins = childrenOf(bcd.javascript["builtins"]);
const globals = new Map([...builtins, ...childrenOf(bcd.api)]);
const NEW_MEMBERS = tooNew([...globals.values()].flatMap(childrenOf));
/** Rarer interfaces have methods with names that libraries use for their own. */
const COMMON =
  /^(Array|Map|Set|WeakMap|String|Iterator|Promise|Uint8Array|ArrayBuffer|Element|HTMLElement|Document|Node|Blob|Response|Navigator)$/;
const METHODS = new Set(
  [...globals].flatMap(([name, owner]) => (COMMON.test(name) ? childrenOf(owner).map(([member]) => member) : [])),
);

function isStaticSupported(reference: string): boolean {
  const [owner = "", member = ""] = reference.split(".");
  const parent = globals.get(owner);
  return isSupported(parent) && isSupported(parent?.[`${member}_static`] ?? parent?.[member]);
}

export function unsupportedInScript(script: string): readonly string[] {
  return [
    ...matches(script, /(?<![\w.$])([A-Z]\w{2,}\.\w+)/g).filter((reference) => !isStaticSupported(reference)),
    ...matches(script, /\bnew ([A-Z]\w{2,})\b/g).filter((name) => !isSupported(globals.get(name))),
    ...matches(script, /(?<![\w.$])([a-z]\w{5,})\(/g).filter((name) => !isSupported(globals.get("Window")?.[name])),
    // In `...xr(a)`, the dots are a spread, and the name is the minifier's.
    ...matches(script, /(?<!\.)\.(\w+)\(/g).filter((name) => METHODS.has(name) && NEW_MEMBERS.has(name)),
  ].filter((name) => !OPTIONAL.has(name));
}

/** Returns one line for each feature that a supported browser lacks. */
export function browserProblems(directory: string): readonly string[] {
  return readdirSync(directory)
    .filter((file) => /\.(css|js)$/.test(file) && !POLYFILLED.test(file))
    .flatMap((file) => {
      const text = readFileSync(path.join(directory, file), "utf8");
      const names = file.endsWith(".css") ? unsupportedInStyles(text) : unsupportedInScript(text);
      return [...new Set(names)].map((name) => `${file}: ${name} is missing in a supported browser`);
    });
}
