/** A real SMTP server on loopback: Mailpit, which `.ci/install-programs` installs. It passes nothing on. */
import { type ChildProcessWithoutNullStreams, spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { get, request } from "node:http";
import { homedir, tmpdir } from "node:os";
import path from "node:path";
import { text } from "node:stream/consumers";
import type { TestContext } from "node:test";
import { freePort } from "./ports.ts";

const PROGRAM =
  ["mailpit", path.join(homedir(), ".cache/dikast/mailpit/bin/mailpit")].find(
    (program) => spawnSync(program, ["--help"]).status === 0,
  ) ?? "";

export const NEEDS_MAILPIT = PROGRAM === "" && "needs Mailpit, which .ci/install-programs installs";
export const SMTP_PASSWORD = "s3cret#of%smtp";

/** `options` are further flags of Mailpit. It uses no timer, so it also works in virtual time. */
export async function startMailServer(options: readonly string[] = []) {
  const [port, webPort] = [await freePort(), await freePort()];
  const folder = mkdtempSync(path.join(tmpdir(), "dikast-mail-"));
  const flags = [
    `--smtp=127.0.0.1:${port}`,
    "--listen",
    `127.0.0.1:${webPort}`,
    "--max=0",
    `--database=${path.join(folder, "mail.db")}`,
    "--enable-chaos",
    "--smtp-disable-rdns",
    "--disable-version-check",
    ...(options.includes("--smtp-tls-cert") ? [] : ["--smtp-auth-allow-insecure"]),
    ...options,
  ];
  writeFileSync(path.join(folder, "users"), `organizer:${SMTP_PASSWORD}\n`);
  const child = spawn(PROGRAM, [...flags, "--smtp-auth-file", path.join(folder, "users")]);
  const kill = () => child.kill("SIGKILL");
  process.once("exit", kill);
  const exited = once(child, "exit");
  await listening(child, `127.0.0.1:${webPort}`);

  const api = async (route: string, body?: object) => {
    const url = `http://127.0.0.1:${webPort}/api/v1/${route}`;
    const asked = body
      ? request(url, { method: "PUT", agent: false }).end(JSON.stringify(body))
      : get(url, { agent: false });
    return JSON.parse(await text((await once(asked, "response"))[0]));
  };
  const settings = {
    server: `127.0.0.1:${port}`,
    from: "cup@example.org",
    username: "organizer",
    password: SMTP_PASSWORD,
    perMinute: 60_000,
  };
  const file = path.join(folder, "smtp.txt");
  const { perMinute, ...named } = settings;
  const lines = Object.entries({ ...named, "per-minute": perMinute }).map(([key, value]) => `${key}: ${value}\n`);
  writeFileSync(file, lines.join(""));

  return {
    port,
    settings,
    /** The settings as `--smtp-file` takes them. */
    file,
    api,
    /** Oldest first. */
    async messages() {
      const { messages } = await api("messages?limit=1000");
      const read = async ({ ID }: { ID: string }) => {
        const [{ To, From, Subject, Text }, headers] = [await api(`message/${ID}`), await api(`message/${ID}/headers`)];
        return { to: To[0].Address, from: From, subject: Subject, text: Text.replaceAll("\r\n", "\n"), headers };
      };
      return await Promise.all(messages.toReversed().map(read));
    },
    /** Refuses this share of the recipients, or of the `Sender` or `Authentication` commands. */
    refuse: async (percent: number, code = 451, step = "Recipient") =>
      await api("chaos", { [step]: { ErrorCode: code, Probability: percent } }),
    async stop() {
      process.off("exit", kill);
      kill();
      await exited;
      rmSync(folder, { recursive: true, force: true });
    },
  };
}

export async function mailServer(t: TestContext, options: readonly string[] = []) {
  const server = await startMailServer(options);
  t.after(async () => await server.stop());
  return server;
}

/** Mailpit reports its ports just before it opens them, so this also asks it whether it is ready. */
async function listening(child: ChildProcessWithoutNullStreams, address: string) {
  const { promise, resolve, reject } = Promise.withResolvers<void>();
  let output = "";
  const onOutput = (chunk: Buffer) => {
    output = (output + chunk.toString()).slice(-10_000);
    if (output.includes("[smtpd] starting") && output.includes("[http] accessible")) resolve();
  };
  child.stdout.on("data", onOutput);
  child.stderr.on("data", onOutput);
  child.once("exit", () => reject(new Error(`Mailpit has stopped: ${output}`)));
  await promise;
  const isReady = () => spawnSync(PROGRAM, ["readyz", "--listen", address]).status === 0;
  for (let attempt = 1; !isReady(); attempt += 1)
    if (attempt === 200) throw new Error(`Mailpit is not ready: ${output}`);
}
