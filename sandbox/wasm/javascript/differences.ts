/** Warns at compile time about the parts of Node that the sandbox lacks or does differently. */
import type { SourceFile } from "../../sandbox.ts";

/** Node's modules that `guest/` implements, as far as contest programs use them. */
export const PROVIDED_MODULES =
  `assert assert/strict buffer child_process console crypto events fs fs/promises module os
  path path/posix perf_hooks process readline readline/promises stream/consumers string_decoder timers timers/promises
  tty url util util/types v8 vm worker_threads`.split(/\s+/);

/** Node's other modules. They load, because editors add unused imports, but their functions throw. */
export const EMPTY_MODULES = `async_hooks cluster constants dgram diagnostics_channel dns dns/promises domain http http2
  https inspector inspector/promises net path/win32 punycode querystring repl sea sqlite stream stream/promises
  stream/web sys test test/reporters tls trace_events wasi zlib`.split(/\s+/);

/** Each pattern's first group is the name in its message. The repetitions are bounded, because this is not metered. */
const DIFFERENCES: readonly (readonly [RegExp, (name: string) => string | undefined])[] = [
  [
    /(?:\brequire\(|\bimport\(|\bfrom) ?["'](?:node:)?([@\w][\w./-]{0,80})["']/g,
    (name) => (PROVIDED_MODULES.includes(name) ? undefined : `the module "${name}" is not available`),
  ],
  [
    /\b(WebAssembly(?=\.)|Atomics(?=\.)|Intl\.(?!Collator|NumberFormat|DateTimeFormat)\w{1,30})/g,
    (name) => `${name} is not available`,
  ],
  [
    /(?:\btoLocale\w{1,10}\(|\bIntl\.\w{1,20}\(|\blocaleCompare\([^,\n]{1,80}, ?)["'](?!en(?:-us)?["'])([a-z]{2}(?:-[\w-]{1,20})?)["']/gi,
    (name) => `the locale "${name}" is treated as "en-US"`,
  ],
  [/\b(Math\.(?:a?(?:sin|cos|tan)h|log1p))\b/g, (name) => `the last digit of ${name} can differ from Node's`],
  [
    /\bconsole\.log\((?:e|err|error)\.(message|stack)\b/g,
    (name) => `the ${name} of a built-in error is not worded as in Node`,
  ],
];

const WARNINGS_MAX = 10;
const CODE_FILE = /\.[cm]?[jt]s$/;
const COMMENT_LINE = /^\s*(?:\/\/|\/?\*)/;

/** @param lineMaps for transformed TypeScript, the source's line for each of the code's. */
export function differencesIn(
  sources: readonly SourceFile[],
  lineMaps?: ReadonlyMap<string, readonly number[]>,
): string {
  const warnings = new Map<string, string>();
  for (const { name, bytes } of sources.filter((source) => CODE_FILE.test(source.name))) {
    for (const [index, line] of new TextDecoder().decode(bytes).split("\n").entries()) {
      const place = `${name}:${lineMaps?.get(name)?.[index] ?? index + 1}`;
      for (const message of messagesFor(line))
        if (!warnings.has(message) && warnings.size < WARNINGS_MAX)
          warnings.set(message, `${place}: warning: ${message} [differs]\n`);
    }
  }
  return [...warnings.values()].join("");
}

function messagesFor(line: string): readonly string[] {
  if (line === "" || COMMENT_LINE.test(line)) return [];
  return DIFFERENCES.flatMap(([pattern, describe]) =>
    [...line.matchAll(pattern)].flatMap(([, name = ""]) => describe(name) ?? []),
  );
}
