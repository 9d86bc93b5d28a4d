/** A real Prometheus (Debian's package of that name), on a free port of this machine. */
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { readFile, writeFile } from "node:fs/promises";
import path from "node:path";
import type { TestContext } from "node:test";
import { parse, stringify } from "yaml";
import { freePort } from "./ports.ts";
import { temporaryDirectory } from "./directories.ts";
import { eventually } from "./eventually.ts";

export const MONITORING = path.resolve(import.meta.dirname, "..", "..", "examples", "monitoring");
const isThere = spawnSync("promtool", ["--version"]).status === 0;
/** For tests: false, or why they cannot run here. */
export const skipWithoutPrometheus = isThere ? false : "Prometheus is not installed";

export interface Prometheus {
  /** Each series with its value now, by the labels asked for. @throws when the expression is refused */
  readonly ask: (expression: string) => Promise<readonly Sample[]>;
}

export interface Sample {
  readonly labels: Readonly<Record<string, string>>;
  readonly value: number;
}

/** With the example's own configuration, but for whom it asks and how often. */
export async function startPrometheus(t: TestContext, targets: readonly string[]): Promise<Prometheus> {
  const directory = await temporaryDirectory(t);
  const config = parse(await readFile(path.join(MONITORING, "prometheus.yml"), "utf8")) as {
    global: object;
    rule_files: string[];
    scrape_configs: { static_configs: object[] }[];
  };
  config.global = { scrape_interval: "500ms", evaluation_interval: "500ms" };
  config.rule_files = [path.join(MONITORING, "alerts.yml")];
  for (const job of config.scrape_configs) job.static_configs = [{ targets }];
  const file = path.join(directory, "prometheus.yml");
  await writeFile(file, stringify(config));
  const place = `127.0.0.1:${await freePort()}`;
  const flags = [`--config.file=${file}`, `--storage.tsdb.path=${directory}/data`, `--web.listen-address=${place}`];
  const child = spawn("prometheus", [...flags, "--log.level=error"], { stdio: ["ignore", "inherit", "inherit"] });
  t.after(async () => {
    const ended = once(child, "exit");
    child.kill("SIGTERM");
    await ended;
  });
  const base = `http://${place}`;
  await eventually(
    "Prometheus is ready",
    async () => (await fetch(`${base}/-/ready`).catch(() => undefined))?.ok === true,
  );
  return {
    ask: async (expression) => {
      const response = await fetch(`${base}/api/v1/query?query=${encodeURIComponent(expression)}`);
      const answer = (await response.json()) as {
        readonly error?: string;
        readonly data: { readonly result: readonly { metric: Sample["labels"]; value: [number, string] }[] };
      };
      if (answer.error !== undefined) throw new Error(`${expression}: ${answer.error}`);
      return answer.data.result.map(({ metric, value }) => ({ labels: metric, value: Number(value[1]) }));
    },
  };
}
