import { test } from "node:test";
import { openWorldWithPages } from "../../rendering/browser.ts";
import { followClassroomGuide } from "./classroom.ts";

test("the classroom guide leads from a class list and a folder of tests to grades", async (t) => {
  await followClassroomGuide(t, (await openWorldWithPages(t)).browser);
});
