/**
 * `dikast mail`: sends logins, announcements and results to the contestants.
 *
 * The organizer's running node does the sending. A *mailing* is one kind of message that goes to many recipients.
 */
import { Argument, type Command, Option } from "commander";
import type { ReplyOf } from "../../src/api/operations/index.ts";
import { MAILING_KINDS, type MailingKind, type MailingPreview, type MailingView } from "../../src/api/views/index.ts";
import { MAIL_LANGUAGES, type MailLanguage } from "../../src/classroom/rules/roster/index.ts";
import { formatTime } from "../../system/platform/index.ts";
import { textFrom } from "../support/admin-commands.ts";
import { withApi } from "../support/api.ts";
import { confirm } from "../support/confirm.ts";
import { oneNamed } from "../support/nodes.ts";
import { type SharedOptions, withSharedOptions } from "../support/options.ts";
import { counted, print, printable, printJson, quoted, table, usageError } from "../support/output.ts";
import { readSecret } from "../support/secret.ts";

interface SetupOptions extends SharedOptions {
  readonly from: string;
  readonly username?: string;
  readonly testTo?: string;
}

interface SendOptions extends SharedOptions {
  readonly subject?: string;
  /** The language for teams that have none of their own. */
  readonly defaultLanguage?: MailLanguage;
  /** Only these teams get the message. */
  readonly team?: readonly string[];
  readonly yes?: boolean;
  readonly dryRun?: boolean;
}

const EXAMPLES = `
Examples:
  dikast mail setup smtp.example.org:587 --from cup@example.org --username cup
  dikast mail send logins
  dikast mail send announcement --subject "We start at ten" "Bring your login."
  dikast mail send results --yes
`;

export function registerMail(program: Command): void {
  const mail = program
    .command("mail")
    .description("send logins, announcements and results by email (organizers)")
    .addHelpText("after", EXAMPLES);

  withSharedOptions(mail.command("status", { isDefault: true }))
    .description("show the mail server, and what has been sent")
    .action(async (options: SharedOptions) =>
      printStatus(await withApi(options, async (api) => await api.call("mail", {})), options),
    );

  withSharedOptions(mail.command("setup"))
    .description(
      "name your SMTP server, and send a test message; the password is asked for, or read from standard input",
    )
    .argument("<server>", "its name and port, such as smtp.example.org:587")
    .requiredOption("--from <address>", "the sender's address")
    .option("--username <name>", "the username for the server")
    .option("--test-to <address>", "who gets the test message (default: the sender)")
    .action(setUp);

  withSharedOptions(mail.command("send"))
    .description("show one message and the number of recipients, and send it if you agree")
    .addArgument(new Argument("<what>", "what to send").choices(MAILING_KINDS))
    .argument("[text...]", "an announcement's text; - reads standard input")
    .option("--subject <text>", "an announcement's subject")
    .addOption(new Option("--default-language <code>", "for those who have none (default: en)").choices(MAIL_LANGUAGES))
    .option("--team <team>", "only to this team (repeatable)", (name, others?: string[]) => [...(others ?? []), name])
    .option("-y, --yes", "send without asking")
    .option("--dry-run", "only show the message")
    .action(send);

  withSharedOptions(mail.command("rate"))
    .description("set how many messages are sent in a minute")
    .argument("<number>", "messages per minute")
    .action(async (rate: string, options: SharedOptions) => {
      if (!/^\d{1,9}$/.test(rate)) throw usageError(`the rate must be a whole number, not "${rate}"`);
      const perMinute = Number(rate);
      printStatus(await withApi(options, async (api) => await api.call("mail-rate", { perMinute })), options);
    });

  withSharedOptions(mail.command("cancel"))
    .description("stop a mailing")
    .argument("<id>", "its id, as `dikast mail` shows it")
    .action(async (id: string, options: SharedOptions) =>
      printStatus(await withApi(options, async (api) => await api.call("mail-cancel", { id })), options),
    );

  withSharedOptions(mail.command("off"))
    .description("forget the mail server and its password")
    .action(async (options: SharedOptions) =>
      printStatus(await withApi(options, async (api) => await api.call("mail-off", {})), options),
    );
}

async function setUp(server: string, options: SetupOptions): Promise<void> {
  const { from, username = "", testTo = from } = options;
  const password = username === "" ? "" : await readSecret("Password");
  const request = { server, from, username, password, testTo };
  const reply = await withApi(options, async (api) => await api.call("mail-setup", request));
  if (options.json === true) return printJson(reply);
  print(`mail is on; the server has accepted a test message to ${printable(reply.testedWith)}`);
}

async function send(kind: MailingKind, words: readonly string[], options: SendOptions): Promise<void> {
  const { subject = "", defaultLanguage: language = "en", team: names, json = false } = options;
  const text = await textFrom(words);
  await withApi(options, async (api) => {
    const roster = names === undefined ? [] : (await api.call("roster", { named: [...names] })).teams;
    const teams = names?.map((name) => oneNamed(roster, name, "team").id);
    const request = { kind, subject, text, language, ...(teams && { teams }) };
    const preview = await api.call("mail-preview", request);
    if (!json) printPreview(preview);
    if (options.dryRun === true) return json ? printJson(preview) : undefined;

    // Undefined means that the user could not be asked, as with --json.
    const isAgreed =
      options.yes ?? (json ? undefined : await confirm(`Send ${counted(preview.recipients, "message")}?`));
    if (isAgreed === undefined) throw usageError("nothing was sent; add --yes to send it");
    if (!isAgreed) return print("nothing was sent");

    const reply = await api.call("mail-send", { ...request, id: preview.id });
    if (json) return printJson(reply);
    print(`${counted(preview.recipients, "message is", "messages are")} queued; follow them with: dikast mail`);
  });
}

function printPreview(preview: MailingPreview): void {
  const { sample, recipients, minutes, declined, withoutAddress, withoutPassword, sentAt } = preview;
  print(`${quoted(`To: ${sample.to}\nSubject: ${sample.subject}\n\n${sample.text.trimEnd()}`)}\n`);
  print(`${counted(recipients, "recipient")}; sending takes about ${counted(minutes, "minute")}`);
  if (withoutAddress > 0) print(`${counted(withoutAddress, "team has", "teams have")} no address`);
  if (declined > 0) print(`${counted(declined, "address has", "addresses have")} declined announcements`);
  if (withoutPassword > 0)
    print(
      `${counted(withoutPassword, "message has", "messages have")} no password, because dikast does not store an imported or chosen one; hand those out yourself, or replace them with \`dikast team reset\``,
    );
  if (sentAt !== null) print(`this was already sent at ${formatTime(sentAt)}`);
  if (!preview.isLinkPublic) print("the link works only on this network; see `dikast invite --internet`");
}

function printStatus(reply: ReplyOf<"mail">, { json }: SharedOptions): void {
  if (json === true) return printJson(reply);
  const { server, fault, waiting, mailings } = reply;
  if (server === null) print("mail is off; see `dikast mail setup --help`");
  else print(printable(`from ${server.from} through ${server.server}, ${server.perMinute} a minute`));
  if (fault !== null) print(`nothing is being sent, because ${printable(fault)}`);
  if (waiting > 0) print(`${counted(waiting, "single message is", "single messages are")} waiting`);
  if (mailings.length > 0)
    print(table([["id", "mailing", "sent", "to retry", "refused", "state"], ...mailings.map(rowOf)]));
  if (mailings.some(({ failed }) => failed > 0)) print("see who was refused with: dikast decide");
}

function rowOf({ id, kind, subject, sent, recipients, deferred, failed, state }: MailingView): string[] {
  return [id, printable(subject || kind), `${sent} of ${recipients}`, String(deferred), String(failed), state];
}
