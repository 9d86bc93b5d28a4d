/** A contestant's main path in Firefox and WebKit, against a real contest. `SCREENSHOTS=DIR` saves what they show. */
import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import path from "node:path";
import { test } from "node:test";
import { eventually } from "../../support/eventually.ts";
import { openCup, RIGHT, WRONG } from "../page-cup.ts";
import { type Driver, ENGINES } from "./drivers.ts";

const LONG_MS = 90_000;
/** WebDriver's codes for special keys. */
const [CONTROL, SHIFT, ENTER, DELETE] = ["\uE009", "\uE008", "\uE007", "\uE017"];

test("page: other engines", { skip: ENGINES.every(({ skip }) => skip) && ENGINES[0]?.skip }, async (t) => {
  const { sage, ada } = await openCup(t);
  await sage.ok("contest", "start");
  for (const { name, skip, start } of ENGINES) {
    await t.test(
      `${name}: from the statement to the verdict, the scoreboard and an announcement`,
      { skip },
      async (t) => {
        const driver = await start(t);
        const { see, click, press, write, save } = userOf(driver, name);
        await driver.goto(ada.page);
        await click("main a", "Double");

        await see(".statement .prose strong", "twice");
        assert.ok(
          Number(await driver.evaluate(`document.querySelector(".statement math").getBoundingClientRect().width`)) > 3,
        );
        await see(".button.primary", "Submit");
        const background = `getComputedStyle(document.querySelector(".button.primary")).backgroundColor`;
        assert.notEqual(await driver.evaluate(background), "rgba(0, 0, 0, 0)");

        await driver.evaluate(`((select) => {
        select.value = "javascript";
        select.dispatchEvent(new Event("change", { bubbles: true }));
      })(document.querySelector('.editor-pane option[value="javascript"]').parentElement)`);
        await see(".editor-pane .cm-content", "require(");
        await write(`/*${name}*/${WRONG}`);
        await press(CONTROL, ENTER);
        await see(".difference .differs", "20");
        await save("run");
        await press(CONTROL, SHIFT, ENTER);
        await see(".mine li:first-child", "Wrong answer");
        await write(`/*${name}*/${RIGHT}`);
        await press(CONTROL, SHIFT, ENTER);
        await click(".mine li:first-child a", "Accepted");
        await see(".source", `/*${name}*/console.log(2`);
        await save("submission");

        await click("nav a", "Scoreboard");
        await see("main", "Ada <b>Lovelace</b>");
        await save("scoreboard");
        await sage.ok("notice", `Hello ${name}`);
        await click("nav a", "Clarifications");
        await see("main", `Hello ${name}`);

        await driver.goto(new URL("/problems/A", ada.page).href);
        await see(".editor-pane .cm-content", `/*${name}*/console.log(2`);
      },
    );
  }
});

/** A script that finds the first matching element with this text. */
function find(selector: string, text: string) {
  return `[...document.querySelectorAll(${JSON.stringify(selector)})].find((each) => each.textContent.includes(${JSON.stringify(text)}))`;
}

function userOf(driver: Driver, engine: string) {
  const see = (selector: string, text: string) =>
    eventually(
      `${selector} shows "${text}"`,
      async () => (await driver.evaluate(`!!${find(selector, text)}`)) === true,
      LONG_MS,
    );
  const keys = (actions: object[]) => driver.act([{ type: "key", id: "keyboard", actions }]);
  const press = (...held: string[]) =>
    keys([
      ...held.map((value) => ({ type: "keyDown", value })),
      ...held.toReversed().map((value) => ({ type: "keyUp", value })),
    ]);
  const click = async (selector: string, text: string) => {
    await see(selector, text);
    const middle = `((box) => ({ x: Math.round(box.x + box.width / 2), y: Math.round(box.y + Math.min(box.height / 2, 12)) }))`;
    const point = (await driver.evaluate(`${middle}(${find(selector, text)}.getBoundingClientRect())`)) as object;
    const actions = [
      { type: "pointerMove", ...point },
      { type: "pointerDown", button: 0 },
      { type: "pointerUp", button: 0 },
    ];
    await driver.act([{ type: "pointer", id: "mouse", parameters: { pointerType: "mouse" }, actions }]);
  };
  const write = async (text: string) => {
    await click(".editor-pane .cm-content", "");
    await press(CONTROL, "a");
    await press(DELETE);
    await driver.evaluate(`document.execCommand("insertText", false, ${JSON.stringify(text.trim())})`);
    await see(".editor-pane .cm-content", text.trim());
  };
  const save = async (view: string) => {
    const directory = process.env["SCREENSHOTS"];
    if (directory === undefined) return;
    await writeFile(path.join(directory, `${engine}-${view}.png`), Buffer.from(await driver.screenshot(), "base64"));
  };
  return { see, click, press, write, save };
}
