/** The first page, in a real browser. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { until } from "../../src/host/machine.ts";
import type { Page } from "playwright-core";
import { encodeQR } from "qr";
import { NO_BROWSER } from "../browser.ts";
import { leave, newContext, openAt } from "./browser.ts";
import { hashOf } from "../contest.ts";
import { openStage, type Stage } from "../stage.ts";

const INVITE = `dikast://join/${"aBcDeF0123456789".repeat(12)}`;
const FIRST = { type: "hello", state: "first-page", node: null, version: "0.1.0", at: Date.now() } as const;

async function opened(stage: Stage): Promise<Page> {
  const page = await (await newContext()).newPage();
  await openAt(page, stage, "");
  return page;
}

test("page: first page: an invite as text, in a file, as a picture of its code", { skip: NO_BROWSER }, async () => {
  const stage = await openStage(
    {
      contests: { type: "contests", looks: true, earlier: [], nearby: [] },
      invite: ({ text }: { text: string }) => {
        if (text !== INVITE) throw Object.assign(new Error("this is not an invite"), { code: "DIKAST_INVITE" });
        return { type: "invite", contest: hashOf(9), sages: ["one"], needsName: true };
      },
      join: { type: "joined" },
    },
    FIRST,
  );
  try {
    const page = await opened(stage);
    const field = page.getByLabel("Invite", { exact: true });
    await field.fill("hello");
    await page.getByText("this is not an invite").waitFor();
    assert.equal(await page.getByRole("button", { name: "Join" }).isDisabled(), true);

    const file = page.locator("input[type=file]").first();
    const picture = Buffer.from(encodeQR(INVITE, "gif", { scale: 5 }));
    await file.setInputFiles({ name: "code.gif", mimeType: "image/gif", buffer: picture });
    await page.getByText("Valid invite for contest").waitFor();
    assert.equal(await field.inputValue(), INVITE);

    await field.fill("");
    const letter = Buffer.from(`Dear team,\r\n\r\nyour invite: ${INVITE}\r\nSee you!`);
    await file.setInputFiles({ name: "mail.txt", mimeType: "text/plain", buffer: letter });
    await page.getByText("Valid invite for contest").waitFor();
    await page.getByLabel("Your name on the scoreboard").fill(" Ada <b> ");
    await page.getByRole("button", { name: "Join" }).click();
    await page.getByRole("button", { name: "Joining…" }).waitFor();
    const joining = await until("the request arrives", async () =>
      stage.asked.find(({ operation }) => operation === "join"),
    );
    assert.deepEqual(joining.request, { text: INVITE, name: "Ada <b>" });

    await page.reload();
    await file.setInputFiles({ name: "white.gif", mimeType: "image/gif", buffer: Buffer.from("GIF89a") });
    await page.getByText("No QR code was found in this picture").waitFor();
  } finally {
    await leave(stage);
  }
});
