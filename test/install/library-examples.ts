/** Runs and type-checks the examples of docs/reference/library.md against an installed package. */
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import path from "node:path";
import { MOVED_MODULES } from "../../compat/paths/table.mjs";
import { lineOf, start } from "../support/command.ts";
import { releasedModules, releasedSample } from "../support/released.ts";

const ROOT = path.resolve(import.meta.dirname, "../..");
const PAGE = readFileSync(path.join(ROOT, "docs/reference/library.md"), "utf8");
const EXAMPLES = [...PAGE.matchAll(/```js\n(.*?)```\n\n```text\n(.*?)```/gs)].map(([, code, output]) => ({
  code,
  output,
}));
/** Paths inside the package, which programs for 0.3.0 and earlier import. */
const DEEP_IMPORT = {
  code: 'import { readContest } from "dikast/src/packages/index.js";\nconsole.log((await readContest("spring")).id);',
  output: "spring\n",
};

/** Some modules are programs, so all are resolved, but only folders and forwarding modules are loaded. */
const RELEASED_PATHS = `
import assert from "node:assert/strict";
import { createRequire } from "node:module";
import { fileURLToPath } from "node:url";
const require = createRequire(import.meta.url);
const moved = ${JSON.stringify(Object.keys(MOVED_MODULES))};
const released = ${JSON.stringify(releasedModules())};
for (const module of released) {
  const name = "dikast/" + module;
  const file = fileURLToPath(import.meta.resolve(name + ".js"));
  assert.deepEqual([require.resolve(name), require.resolve(name + ".js")], [file, file]);
  if (moved.includes(module) && !module.endsWith("-worker")) await import(name + ".js");
  // A source file beside a folder of the same name has always come first.
  const folder = module.slice(0, -"/index".length);
  if (module.endsWith("/index") && (moved.includes(folder) || !released.includes(folder)))
    assert.partialDeepStrictEqual({ ...require("dikast/" + folder) }, { ...require(file) }, name);
}
assert.equal(require("dikast/src/packages").readPackage, require("dikast").readPackage);
assert.equal(require("dikast/sessions/council/cut").cutBlock.name, "buildBlock");
`;

/** `installed` is the package's folder. The examples run under this test's Node, because the library needs 24. */
export async function checkLibraryExamples(installed: string, env: NodeJS.ProcessEnv): Promise<void> {
  using sample = releasedSample("23db08c");
  const cwd = sample.directory;
  const node = (...args) => {
    const { status, stdout, stderr } = spawnSync(process.execPath, args, {
      cwd,
      env,
      encoding: "utf8",
      timeout: 300_000,
    });
    assert.equal(status, 0, `${args.join(" ")}\n${stdout}\n${stderr}`);
    return stdout;
  };
  mkdirSync(path.join(cwd, "node_modules"));
  symlinkSync(installed, path.join(cwd, "node_modules", "dikast"), "junction");
  writeFileSync(path.join(cwd, "paths.mjs"), RELEASED_PATHS);
  node("paths.mjs");
  const main = path.join(installed, "bin", "launch", "start.cjs");
  node(main, "contest", "new", "spring");

  assert.equal(EXAMPLES.length, PAGE.match(/^## /gm).length);
  const offline = ["--json", "--web", "off", "--sandbox", "fake", "--listen", "/ip4/127.0.0.1/tcp/0"];
  const ada = start(["join", "--data-dir", path.join(cwd, "ada"), ...offline], {}, 600_000, [], main);
  const files = [];
  try {
    await lineOf(ada, "ready");
    for (const [index, { code, output }] of [...EXAMPLES, DEEP_IMPORT].entries()) {
      files.push(`example-${index}.mjs`);
      writeFileSync(path.join(cwd, files[index]), code);
      assert.equal(node(files[index]), output, code);
    }
  } finally {
    ada.process.kill();
    await ada.ended;
  }

  // Without types, the import would be an error under --strict, and the wrong call would not be one.
  writeFileSync(path.join(cwd, "wrong.mts"), 'import { simulate } from "dikast";\n// @ts-expect-error\nsimulate("1");');
  const options = "--noEmit --strict --allowJs --checkJs --skipLibCheck --module nodenext --types node".split(" ");
  const typeRoots = ["--typeRoots", path.join(ROOT, "node_modules", "@types")];
  node(path.join(ROOT, "node_modules/typescript/bin/tsc"), ...options, ...typeRoots, ...files, "wrong.mts");
}
