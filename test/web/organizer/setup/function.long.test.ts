import assert from "node:assert/strict";
import { test } from "node:test";
import { NO_BROWSER } from "../../browser.ts";
import { User } from "../user.ts";
import { inspect, openLaptop } from "./laptop.ts";
import { allJudged, beginContest } from "./steps.ts";

test("an author writes a function problem in the page", { skip: NO_BROWSER }, async (t) => {
  const page = await (await openLaptop(t)).command("web");
  const user = new User(page);
  const see = async (text) => await page.getByText(text).first().waitFor();
  await beginContest(user, "Functions");
  await user.press("Write a problem");
  await page.getByRole("radio", { name: "A function" }).click();
  await page.getByLabel("Signature").fill("roots(square: real): float[]");
  await see('"real" is not a type');
  await page.getByLabel("Signature").fill("roots(square: float): float[]");
  await page.getByLabel("Problem name").fill("Both roots");
  await page
    .getByLabel("Statement", { exact: true })
    .fill("Return both square roots of a positive number, in any order.");
  await page.getByLabel("Order of the returned list").selectOption("any_order");
  await user.press("Start from the signature");
  await see("def roots(square: float) -> list[float]:");
  await page.getByLabel("Test 1: Arguments").fill("4");
  await page.getByLabel("Test 2: Arguments").fill("two");
  await see("square: expected a number, but found two");
  await user.press("Generate answers");
  await see("roots(4.0) returned nothing");
  await inspect(page, "function-editor");

  await page.locator(".cm-content").first().fill("def roots(x):\n    print(x)\n    return [x ** 0.5, -x ** 0.5]\n");
  await user.press("Save the problem");
  await see("the arguments of test 2");
  await page.getByLabel("Test 2: Arguments").fill("2");
  await user.press("Save the problem");
  await allJudged(user, 1);
  await user.press("Edit: A. Both roots");
  const fields = ["Signature", "Test 1: Result", "Order of the returned list", "Tolerance for numbers"];
  assert.deepEqual(await Promise.all(fields.map((name) => page.getByLabel(name).inputValue())), [
    "roots(square: float): float[]",
    "[2.0, -2.0]\n",
    "any_order",
    "0.0001",
  ]);
});
