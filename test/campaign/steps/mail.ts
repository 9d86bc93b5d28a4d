/** Mailings, which continue in the background while later steps happen. */
import { SETTINGS } from "../check.ts";

const PER_MINUTE = 200;

async function withServer(month, drawn) {
  const machine = await month.machineAt(drawn);
  if ((await SETTINGS["mail rate"](month, machine)) !== undefined) return machine;
  // She names the server only once in a round, and otherwise waits for this machine to hear of it.
  if (month.round.hasMailServer) return undefined;
  const address = await month.mailServer.listen();
  await month.runInRound(machine, "mail", "setup", address, "--from", "cup@example.org");
  await month.runInRound(machine, "mail", "rate", String(PER_MINUTE));
  month.told.write("round", "mail rate", PER_MINUTE, { machine });
  month.round.hasMailServer = true;
  return machine;
}

export const MAIL_STEPS = {
  async mailing(month, { at, what }) {
    const machine = await withServer(month, at);
    if (machine === undefined) return "skipped";
    const recipients = [...(await month.teamsAt(machine)).values()].flatMap(({ username, email: shown }) => {
      const email = month.told.only(username, "email");
      return shown && email?.value === shown ? { username, email } : [];
    });
    const subject = `Mailing ${month.unique()}`;
    await month.runInRound(machine, "mail", "send", "announcement", "--subject", subject, "Hello.", "--yes");
    month.round.mailings.push({ subject, recipients });
    if (what % 4 === 0) month.mailServer.deferrals = 1;
  },

  async "mail-rate"(month, { at }) {
    const machine = await withServer(month, at);
    if (machine === undefined) return "skipped";
    const [shown, rate] = [await SETTINGS["mail rate"](month, machine), PER_MINUTE + month.unique()];
    await month.runInRound(machine, "mail", "rate", String(rate));
    month.told.write("round", "mail rate", rate, { machine, shown });
  },
};
