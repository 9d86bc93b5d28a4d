/** `dikast token`: access tokens for the node's HTTP API. */
import { type Command, InvalidArgumentError } from "commander";
import { currentTime } from "../../system/clock/index.ts";
import { newToken, revokeToken, type Scope, SCOPES, tokensIn } from "../../src/servers/integrations/tokens/index.ts";
import { secondsOrDuration } from "../support/durations.ts";
import { rootDirectory, type SharedOptions, withDirectoryOptions } from "../support/options.ts";
import { CommandError, print, printable, printJson, styled, table } from "../support/output.ts";
import { formatTime } from "../../system/platform/index.ts";

interface NewOptions extends SharedOptions {
  readonly scope?: readonly Scope[];
  readonly valid?: number;
}

/** The scopes that a submit script needs. */
const USUAL: readonly Scope[] = ["read", "submit"];

export function registerToken(program: Command): void {
  const token = program.command("token").description("manage access tokens for the node's HTTP API (--api)");
  withDirectoryOptions(token.command("new").alias("create"))
    .description("create a token and print it; it is shown only once")
    .argument("<name>", "a name to recognize the token by")
    .option("--scope <scopes...>", `its permissions: ${SCOPES.join(", ")} (default: ${USUAL.join(" ")})`, readScope)
    .option("--valid <duration>", "how long it is valid, such as 2h (default: until revoked)", secondsOrDuration)
    .addHelpText(
      "after",
      `
  read     your submissions, the problems, the scoreboard and clarifications
  submit   submit solutions and ask questions
  contest  on an organizer's node, the full Contest API with hidden verdicts and source code
  jury     on an organizer's node, read, rejudge and override submissions, and manage the roster with its passwords
  metrics  /metrics, if the node listens for other machines

A running node accepts a new token immediately. Send it as \`Authorization: Bearer TOKEN\`, or as the password in basic
authentication with any user name.

Examples:
  dikast token new editor
  dikast token new resolver --scope contest --valid 8h --data-dir ~/sage
`,
    )
    .action(async (name: string, options: NewOptions) => {
      const { scope: scopes = USUAL, valid } = options;
      const nowMs = currentTime();
      const expiresAt = valid === undefined ? null : nowMs + valid;
      const made = await newToken(rootDirectory(options), { name, scopes, expiresAt }, nowMs);
      if (options.json === true) printJson({ type: "token", name, scopes, expiresAt, token: made });
      else print(made);
    });
  withDirectoryOptions(token.command("list"))
    .description("list all tokens, without their secrets")
    .action(async (options: SharedOptions) => {
      const tokens = await tokensIn(rootDirectory(options));
      if (options.json === true) return printJson({ type: "tokens", tokens });
      if (tokens.length === 0) return print("there are no tokens");
      const header = ["name", "scopes", "created", "expires"].map((text) => styled("bold", text));
      print(
        table([
          header,
          ...tokens.map(({ name, scopes, madeAt, expiresAt }) => [
            printable(name),
            scopes.join(" "),
            day(madeAt),
            day(expiresAt),
          ]),
        ]),
      );
    });
  withDirectoryOptions(token.command("revoke"))
    .description("revoke a token")
    .argument("<name>", "the token's name, as shown by `dikast token list`")
    .action(async (name: string, options: SharedOptions) => {
      if (!(await revokeToken(rootDirectory(options), name)))
        throw new CommandError("DIKAST_NO_TOKEN", `there is no token "${name}"; \`dikast token list\` shows them`);
      if (options.json === true) printJson({ type: "revoked", name });
      else print(`revoked ${printable(name)}`);
    });
}

function day(at: number | null): string {
  return at === null ? "-" : formatTime(at);
}

/** Scopes may be separate arguments or comma-separated. */
function readScope(text: string, others: readonly Scope[] = []): readonly Scope[] {
  const scopes = text.split(",").map((part) => SCOPES.find((each) => each === part.trim()));
  if (scopes.includes(undefined)) throw new InvalidArgumentError(`Expected one of ${SCOPES.join(", ")}.`);
  return [...new Set([...others, ...(scopes as readonly Scope[])])];
}
