/** `dikast token`: lets scripts and tools in that ask a node over HTTP. */
import { type Command, InvalidArgumentError } from "commander";
import { newToken, revokeToken, type Scope, SCOPES, tokensIn } from "../../src/servers/integrations/tokens/index.ts";
import { secondsOrDuration } from "../support/durations.ts";
import { rootDirectory, type SharedOptions, withDirectoryOptions } from "../support/options.ts";
import { CommandError, print, printable, printJson, styled, table } from "../support/output.ts";

interface NewOptions extends SharedOptions {
  readonly scope?: readonly Scope[];
  readonly valid?: number;
}

/** Scopes for a script that hands in solutions. */
const USUAL: readonly Scope[] = ["read", "submit"];

export function registerToken(program: Command): void {
  const token = program.command("token").description("let scripts and tools in that ask this node over HTTP (--api)");
  withDirectoryOptions(token.command("new"))
    .description("make a token and print it; it is shown only once")
    .argument("<name>", "what it is for, to know it again")
    .option("--scope <scopes...>", `what it may do: ${SCOPES.join(", ")} (default: ${USUAL.join(" ")})`, readScope)
    .option("--valid <duration>", "how long, as in 2h (default: until it is revoked)", secondsOrDuration)
    .addHelpText(
      "after",
      `
  read     what you see: own submissions, problems, the board, answers
  submit   hand in, and ask the organizers
  contest  the Contest API as organizers see it, at a sage's node: hidden verdicts and sources
  metrics  /metrics, where the node listens for other machines

A node takes it at once, as \`Authorization: Bearer TOKEN\`, or as the password of any user name.

Examples:
  dikast token new editor
  dikast token new resolver --scope contest --valid 8h --data-dir ~/sage
`,
    )
    .action(async (name: string, options: NewOptions) => {
      const { scope: scopes = USUAL, valid } = options;
      const nowMs = Date.now();
      const expiresAt = valid === undefined ? null : nowMs + valid;
      const made = await newToken(rootDirectory(options), { name, scopes, expiresAt }, nowMs);
      if (options.json === true) printJson({ type: "token", name, scopes, expiresAt, token: made });
      else print(made);
    });
  withDirectoryOptions(token.command("list"))
    .description("show all tokens, without what lets in")
    .action(async (options: SharedOptions) => {
      const tokens = await tokensIn(rootDirectory(options));
      if (options.json === true) return printJson({ type: "tokens", tokens });
      if (tokens.length === 0) return print("there are no tokens");
      const header = ["name", "may", "made", "until"].map((text) => styled("bold", text));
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
    .description("refuse a token from now on")
    .argument("<name>", "as in `dikast token list`")
    .action(async (name: string, options: SharedOptions) => {
      if (!(await revokeToken(rootDirectory(options), name)))
        throw new CommandError("DIKAST_NO_TOKEN", `there is no token "${name}"; \`dikast token list\` shows them`);
      if (options.json === true) printJson({ type: "revoked", name });
      else print(`revoked ${printable(name)}`);
    });
}

function day(at: number | null): string {
  return at === null ? "-" : new Date(at).toLocaleString();
}

/** One after the other, or with commas between them. */
function readScope(text: string, others: readonly Scope[] = []): readonly Scope[] {
  const scopes = text.split(",").map((part) => SCOPES.find((each) => each === part.trim()));
  if (scopes.includes(undefined))
    throw new InvalidArgumentError(`there is no such scope; there are ${SCOPES.join(", ")}`);
  return [...new Set([...others, ...(scopes as readonly Scope[])])];
}
