/** A failed request costs no statement or announcement. */
import { after, before, test } from "node:test";
import { eventually } from "../../support/eventually.ts";
import { NO_BROWSER, startBrowser } from "../browser.ts";
import { FAILURES, pageBehindProxy } from "./failing-proxy.ts";
import { Room } from "./room.ts";

const FILES = {
  "contest/sum/problem_statement/problem.en.tex":
    "\\problemname{Sum}\n\\includegraphics{dot.png}\n\\includegraphics{plan.pdf}\n",
  "contest/sum/problem_statement/dot.png": Buffer.from(
    "iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNk+M9QDwADhgGAWjR9awAAAABJRU5ErkJggg==",
    "base64",
  ),
  "contest/sum/problem_statement/plan.pdf": `%PDF-1.4
1 0 obj <</Type /Catalog /Pages 2 0 R>> endobj
2 0 obj <</Type /Pages /Kids [3 0 R] /Count 1>> endobj
3 0 obj <</Type /Page /Parent 2 0 R /MediaBox [0 0 50 50]>> endobj
trailer <</Root 1 0 R>>
%%EOF
`,
};

const options = { skip: NO_BROWSER };
let room;
let browser;
let address;

before(async () => {
  if (NO_BROWSER) return;
  [room, browser] = await Promise.all([Room.open({ machines: 1, files: FILES }), startBrowser()]);
  address = await room.ownPage("p1");
  await room.service("sage").ask("open-contest", {});
});
after(async () => await Promise.all([browser?.close(), room?.close()]));

async function openEditor(t, fails) {
  const page = await pageBehindProxy(t, browser, address, (path) => fails(path) && FAILURES["an error page"]);
  await page.goto(address, { waitUntil: "commit" });
  await page.getByRole("link", { name: "Sum" }).click();
  await page.locator(".editor-pane .cm-content").waitFor();
  return page;
}

function onceEach(...names) {
  const left = new Set(names);
  return (path) => left.delete(path.split("/").at(-1));
}

test("recovery: a picture and a PDF each fail once: both appear", options, async (t) => {
  const page = await openEditor(t, onceEach("dot.png", "plan.pdf"));
  await page.locator(".prose canvas").waitFor();
  await eventually("the picture is there", () =>
    page.locator(".prose img").evaluate((image) => image.naturalWidth > 0),
  );
});

test("recovery: no further script can be loaded: an announcement is still shown", options, async (t) => {
  let isDown = false;
  const page = await openEditor(t, (path) => isDown && path.startsWith("/assets/"));
  isDown = true;
  await Promise.all([
    page.getByText("n is at most 7").first().waitFor(),
    room.service("sage").ask("order", { wish: { type: "notice", problem: null, text: "n is at most 7" } }),
  ]);
});
