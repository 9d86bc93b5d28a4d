/** Where only the organizer judges, no signature contradicts a false verdict, so only running it again can. */
import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import path from "node:path";
import { test } from "node:test";
import { checkText } from "../../../../protocol/contest/index.ts";
import { FakeSandbox } from "../../../../sandbox/index.ts";
import { run } from "../../../support/in-process.ts";
import { RIGHT, startContest, WRONG } from "./contest.ts";
import { openWorld } from "../../../support/world/index.ts";

class AcceptingSandbox extends FakeSandbox {
  async judge(task, options) {
    return await super.judge({ ...task, sources: [{ name: "a.py", bytes: Buffer.from(RIGHT) }] }, options);
  }
}

for (const level of ["organizers", "solvers"])
  test(`lying organizer, ${level}: it accepts a wrong program: the receipts hold, and --reexecute finds it`, async (t) => {
    await openWorld(t);
    const contest = await startContest(t, `evaluators: ${level}\n`, 1, {}, new AcceptingSandbox());
    const guest = await contest.guestAt("sage");
    const ask = async (name, request = {}) => await guest.ask(name, request, () => {});
    await contest.open();
    t.after(
      guest.listen(
        () => {},
        () => {},
      ),
    );
    const friend = contest.network.names.find((name) => name !== "sage");
    const { submission, verdict } = await contest.judged(friend, "a", WRONG);
    assert.equal(verdict, "AC");
    await ask("submit", {
      problem: "b",
      language: "python3",
      filename: "a.py",
      source: Buffer.from(RIGHT).toString("base64"),
    });
    await contest.until("both are judged", () => contest.ledger("sage").judged === 2);
    await contest.end();
    await contest.order({ type: "finalize" });
    await contest.until("the keys are published", () => contest.ledger(friend).secrecy.rootKeys.size > 0);

    const [atNode, inBrowser] = [await contest.api(friend).ask("result-check", {}), await ask("result-check")];
    for (const { check } of [atNode, inBrowser]) assert.match(checkText(check), /, and your submission counts\.$/);
    const receipts = path.join(contest.root, "receipts.txt");
    await writeFile(receipts, inBrowser.evidence.join("\n"));
    const { file } = await contest.audit();
    const { code, stdout } = await run("audit", file, "--sandbox", "fake", "--against", receipts, "--reexecute", "all");
    assert.match(stdout, /the archive agrees with .* \(1 receipt\)/);
    assert.match(stdout, new RegExp(`differs: ${submission} was certified as AC`));
    assert.equal(code, 3);
  });
