/** Explanations, marks and the stress test in the page. The contest is fake, but its runs use the real sandbox. */
import assert from "node:assert/strict";
import path from "node:path";
import { test } from "node:test";
import { parseRequest } from "../../src/api/operations/schemas.ts";
import { testRunRequest } from "../../src/api/operations/requests.ts";
import { testRun } from "../../src/node/test-runs/index.ts";
import { readPackage } from "../../problems/packages/index.ts";
import { temporaryDirectory } from "../support/directories.ts";
import { writeTree } from "../support/trees.ts";
import { violations } from "./accessibility.ts";
import { NO_BROWSER } from "./browser.ts";
import { write } from "./guests/actions.ts";
import { openProblem } from "./views/browser.ts";
import { sharedSandbox } from "../support/sandbox.ts";

const PACKAGE = {
  "problem.yaml": "name: Sum\nlimits:\n  time_limit: 0.1\n",
  "problem_statement/problem.en.md": "Add the numbers.\n",
  "data/sample/1.in": "2\n1 2\n",
  "data/sample/1.ans": "3\n",
  "data/secret/1.in": "1\n5\n",
  "data/secret/1.ans": "5\n",
};
const cpp = (...lines) => ["#include <bits/stdc++.h>", "using namespace std;", ...lines].join("\n");
const EMPTY_VECTOR = cpp(
  "void read(vector<int>& a, int n) {",
  "  for (int i = 0; i < n; i++) cin >> a[i];",
  "}",
  "int main() {",
  "  int n; cin >> n; vector<int> a;",
  "  read(a, n);",
  "}",
);

test("page: explanations", { skip: NO_BROWSER }, async (t) => {
  const directory = await temporaryDirectory(t);
  await writeTree(directory, PACKAGE);
  const opened = { ...(await readPackage(directory)), release: () => {} };
  const sandbox = await sharedSandbox();
  t.after(() => sandbox.close());
  const place = { library: { latest: (id) => id, use: async () => opened }, sandbox: async () => sandbox };
  let mayExplain = Promise.resolve();
  const { page } = await openProblem(t, {
    try: async (request) => {
      if (request.explain) await mayExplain;
      return await testRun(place, parseRequest(testRunRequest, request), { signal: t.signal, onProgress: () => {} });
    },
  });
  page.setDefaultTimeout(120_000);
  const run = async (text) => {
    await write(page, text);
    await page.getByRole("button", { name: "Run", exact: true }).click();
  };
  const picture = async (name) => {
    assert.deepEqual(await violations(page), []);
    if (process.env.SCREENSHOTS) await page.screenshot({ path: path.join(process.env.SCREENSHOTS, `${name}.png`) });
  };
  const activeLine = () => page.locator(".editor-pane .cm-activeLine").textContent();

  await t.test("a crash shows its verdict first, and then its line, which follows edits", async () => {
    const allowed = Promise.withResolvers();
    mayExplain = allowed.promise;
    await run(EMPTY_VECTOR);
    await page.getByText("Looking for the cause").waitFor();
    assert.equal(await page.locator(".run summary .verdict").textContent(), "Runtime error");
    allowed.resolve();
    await page.locator(".cm-mark-message", { hasText: "Index 0 is outside the vector, whose size is 0." }).waitFor();
    assert.match(await page.locator(".cm-line.cm-mark-error").textContent(), /cin >> a\[i\]/);
    await picture("crash");
    await page.locator(".cm-content").press("Control+Home");
    await page.keyboard.press("Enter");
    await page.getByRole("button", { name: "main.cpp:8" }).click();
    await page.locator(".cm-activeLine", { hasText: "read(a, n);" }).waitFor();
  });

  await t.test("a compiler error is marked and leads to its line, until the line is edited", async () => {
    await run(cpp("int main() {", "  cout << missing;", "}"));
    await page.locator(".cm-mark-message", { hasText: "undeclared identifier 'missing'" }).waitFor();
    await page.getByRole("button", { name: "main.cpp:4:11" }).click();
    await page.locator(".cm-activeLine", { hasText: "missing" }).waitFor();
    await picture("compiler");
    await page.keyboard.type("//");
    await page.locator(".cm-mark-message").waitFor({ state: "detached" });
    assert.match(await activeLine(), /\/\/cout/);
  });

  await t.test("a time limit shows the shares in the gutter", async () => {
    await run(
      cpp(
        "int main() {",
        "  set<int> s;",
        "  for (int i = 0; ; i++) {",
        "    s.insert(i % 999);",
        "    s.erase(i % 7);",
        "  }",
        "}",
      ),
    );
    await page.getByRole("table", { name: "Where the time went" }).waitFor();
    await page.locator(".cm-shares [title]").nth(1).waitFor();
    await picture("profile");
  });

  await t.test("a stress test saves the smallest failing input as a custom test", async () => {
    await write(
      page,
      cpp("int main() {", "  int n, x, sum = 0; cin >> n;", "  while (cin >> x) sum += x % 10;", "  cout << sum;", "}"),
    );
    await page.getByRole("tab", { name: "Stress test" }).click();
    await page.getByRole("textbox", { name: /^Brute force/ }).click();
    await page.keyboard.insertText("input()\nprint(sum(map(int, input().split())))");
    await page.getByRole("button", { name: "Start stress test" }).click();
    await page.getByText("It is saved as custom test 1.").waitFor();
    await page.getByText("They found no out-of-bounds index").waitFor();
    await picture("stress");
    await page.getByRole("tab", { name: "Custom tests" }).click();
    assert.match(await page.getByLabel("Input for your program").inputValue(), /^\d\n.*10.*\n$/);
  });

  await t.test("when the organizer has turned checks off, a crash still has its line", async () => {
    place.checksAreOff = true;
    await page.getByRole("tab", { name: "Samples" }).click();
    await run(EMPTY_VECTOR);
    await page.getByText("The organizer has turned off checked runs").waitFor();
    assert.equal(
      await page.locator(".explanation .cause").textContent(),
      "The program read or wrote through a null pointer.",
    );
    await page.getByRole("button", { name: "main.cpp:4" }).waitFor();
  });
});
