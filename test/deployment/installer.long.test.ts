/** The Windows installer and uninstaller, under Wine. */
import assert from "node:assert/strict";
import { existsSync, globSync, readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { test } from "node:test";
import { eventually } from "../support/eventually.ts";
import { releasedSample } from "../support/released.ts";
import { NO_BROWSER, startBrowser } from "../web/browser.ts";
import { downloads, lacking, succeeds } from "./machines.ts";
import { openWindows, PROFILE } from "./wine.ts";

const FOLDER = `${PROFILE}\\AppData\\Local\\Programs\\dikast`;
/** Longer than a string of NSIS, and with a variable that must not be expanded. */
const OWN_PATH = ["%USERPROFILE%\\bin", ...Array.from({ length: 150 }, (_, at) => `C:\\tools\\${at}`)].join(";");

const WAIT_MS = 300_000;
/** Stands in for the default browser, which takes a moment to start before it reads the file. */
const BROWSER = `const { appendFileSync, readFileSync } = require("node:fs");
setTimeout(() => appendFileSync("C:\\\\opened.txt", readFileSync(process.argv[2])), 2000);`;

test("Windows: the installer", { skip: lacking("makensis") || NO_BROWSER }, async (t) => {
  const [download, windows] = await Promise.all([downloads("windows-installer"), openWindows()]);
  t.after(windows.stop);
  const setup = windows.copyIn(download("setup.exe"));
  const installed = (...parts) => windows.at("AppData", "Local", "Programs", "dikast", ...parts);
  const shortcuts = () => globSync("**/Start Menu/Programs/dikast.lnk", { cwd: windows.at("AppData", "Roaming") });
  /** A key with its values, as reg.exe exports it. Empty if there is no such key. */
  const registry = async (key) => {
    const { code } = await windows.start(["reg", "export", `HKCU\\${key}`, `${PROFILE}\\key.reg`, "/y"]).ended;
    return code === 0 ? readFileSync(windows.at("key.reg"), "utf16le").replaceAll(/\\\r\n */g, "") : "";
  };
  const userPath = async () => {
    const [, hex] = /"Path"=hex\(2\):(.*)/i.exec(await registry("Environment"));
    return Buffer.from(hex.replaceAll(",", ""), "hex").toString("utf16le").slice(0, -1);
  };
  await windows.run("reg", "add", "HKCU\\Environment", "/v", "Path", "/t", "REG_EXPAND_SZ", "/d", OWN_PATH, "/f");

  await t.test("it adds the command to the PATH and keeps the rest", async () => {
    await windows.run(setup, "/S");
    assert.equal(await userPath(), `${OWN_PATH};${FOLDER}`);
    // Wine does not pass so long a PATH on to new processes.
    const doctor = windows.start(["cmd", "/c", "dikast", "doctor"], { WINEPATH: FOLDER });
    assert.match((await succeeds(doctor)).stdout, /the sandbox works/);
  });

  await t.test("links and archives open with the same program as the Start menu's entry", async () => {
    const opens = `${FOLDER}\\app\\bin\\launch\\click.cjs\\" \\"%1\\"`.replaceAll(/\\(?!")/g, "\\\\");
    assert.match(await registry("Software\\Classes\\dikast"), /"URL Protocol"/);
    assert.match(await registry("Software\\Classes\\.dikast-archive"), /"dikast\.archive"/);
    for (const name of ["dikast", "dikast.archive"])
      assert.ok((await registry(`Software\\Classes\\${name}`)).includes(opens), name);
    assert.equal(shortcuts().length, 1);
  });

  const browser = await startBrowser();
  t.after(() => browser.close());
  using sample = releasedSample("23db08c");
  const opened = windows.at("..", "..", "opened.txt");
  /** Starts something as a click does, in a console of its own, and follows it into the browser. */
  const click = async (...command) => {
    writeFileSync(opened, "");
    await windows.run("start", ...command);
    const address = () => /href="(.*?)"/.exec(readFileSync(opened, "utf8"))?.[1];
    await eventually("the browser is opened", () => address() !== undefined, WAIT_MS);
    const page = await browser.newPage();
    page.setDefaultTimeout(WAIT_MS);
    await page.goto(address());
    return page;
  };
  const quit = async (page) => {
    await page.getByRole("button", { name: "Quit" }).click();
    await page.getByRole("dialog").getByRole("button", { name: "Quit" }).click();
    await page.getByText("You can close this tab").waitFor();
    // oxlint-disable-next-line unicorn/consistent-function-scoping -- it uses `windows`, which the rule overlooks
    const hasEnded = async () => !(await windows.run("tasklist")).stdout.includes("node.exe");
    await eventually("no process is left", hasEnded, WAIT_MS);
  };
  // Wine looks for file types only in the machine's part of the registry.
  for (const name of ["dikast", "dikast.archive", ".dikast-archive"])
    await windows.run("reg", "copy", `HKCU\\Software\\Classes\\${name}`, `HKCR\\${name}`, "/s", "/f");
  writeFileSync(windows.at("browser.cjs"), BROWSER);
  await windows.run("reg", "add", "HKCR\\.html", "/ve", "/d", "htmlfile", "/f");
  const browse = `"${FOLDER}\\runtime\\node.exe" "${PROFILE}\\browser.cjs" "%1"`;
  await windows.run("reg", "add", "HKCR\\htmlfile\\shell\\open\\command", "/ve", "/d", browse, "/f");

  let home;
  await t.test("the Start menu's entry opens the page", async () => {
    // Wine cannot follow a shortcut to this user's folder, so its command is run directly.
    const script = `${FOLDER}\\app\\bin\\launch\\click.cjs`;
    const shortcut = readFileSync(windows.at("AppData", "Roaming", shortcuts()[0]));
    assert.ok(shortcut.includes(Buffer.from(`"${script}"`, "utf16le")));
    home = await click(`${FOLDER}\\runtime\\node.exe`, script);
    await home.getByPlaceholder("dikast://").waitFor();
  });

  await t.test("a link opens the running dikast's page with its invite", async () => {
    const invite = /dikast:\/\/\S+/.exec(readFileSync(path.join(sample.directory, "contest.invite"), "utf8"))[0];
    const page = await click(invite);
    assert.equal(await page.getByPlaceholder("dikast://").inputValue(), invite);
  });

  await t.test("a running dikast is not overwritten, and quits from its page", async () => {
    await succeeds(windows.start([setup, "/S"]), 2);
    assert.ok(existsSync(installed("app", "package.json")));
    await quit(home);
  });

  await t.test("an archive opens with a click", async () => {
    const page = await click(windows.copyIn(path.join(sample.directory, "contest.dikast-archive")));
    await page.getByRole("link", { name: "Scoreboard" }).first().waitFor();
    await quit(page);
  });

  await t.test("an upgrade removes the old version's files, and adds no second entry to the PATH", async () => {
    writeFileSync(installed("app", "old.js"), "");
    await windows.run(setup, "/S");
    assert.deepEqual([existsSync(installed("app", "old.js")), await userPath()], [false, `${OWN_PATH};${FOLDER}`]);
  });

  await t.test("the uninstaller removes everything but the user's data", async () => {
    await windows.run(`${FOLDER}\\uninstall-dikast.exe`, "/S");
    // It continues from a temporary copy, and changes the PATH last.
    await eventually("the PATH is as before", async () => (await userPath()) === OWN_PATH, 120_000);
    assert.deepEqual([existsSync(installed()), shortcuts()], [false, []]);
    for (const key of [
      "Classes\\dikast",
      "Classes\\.dikast-archive",
      "Microsoft\\Windows\\CurrentVersion\\Uninstall\\dikast",
    ])
      assert.equal(await registry(`Software\\${key}`), "", key);
    assert.ok(existsSync(windows.at(".dikast", "practice")));
  });
});
