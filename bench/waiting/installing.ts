/** The first start of a fresh clone. */
import { cpSync, mkdtempSync } from "node:fs";
import path from "node:path";
import process from "node:process";
import { environmentOf, row, type Setup, type Subject, timed } from "./setup.ts";

/** npm may need the user's certificates to reach the registry. */
function npmEnvironment(setup: Setup, subject: Subject, home: string): NodeJS.ProcessEnv {
  const certificates = process.env["NODE_EXTRA_CA_CERTS"];
  const own = Object.entries(process.env).filter(([name]) => /^npm_config_registry$/i.test(name));
  return environmentOf(setup, subject, {
    ...(Object.fromEntries(own) as Record<string, string>),
    ...(certificates === undefined ? {} : { NODE_EXTRA_CA_CERTS: certificates }),
    XDG_CACHE_HOME: path.join(home, "cache"),
    npm_config_cache: path.join(home, "npm"),
  });
}

/** The sources alone, with empty caches for dikast and for npm. */
async function freshCloneSeconds(setup: Setup, subject: Subject): Promise<number> {
  const home = mkdtempSync(path.join(setup.directory, "clone-"));
  const [from, cwd] = [path.resolve(subject.launcher, "../.."), path.join(home, "dikast")];
  const filter = (file: string): boolean =>
    !/^(node_modules|dist|results|\.tools|\.git)$/.test(path.relative(from, file));
  cpSync(from, cwd, { recursive: true, filter });
  return (await timed(["npm", "start", "--", "--once"], { cwd, env: npmEnvironment(setup, subject, home) })).ms / 1000;
}

export async function cloneRows(setup: Setup, beside: Subject): Promise<void> {
  const seconds = await freshCloneSeconds(setup, setup.here);
  row("fresh clone, npm start -- --once", seconds, "s", [beside.label, await freshCloneSeconds(setup, beside)], 0.7);
}
