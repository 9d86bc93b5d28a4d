/** Work that exists only in this browser. */
import { translated } from "../translated.ts";

export const deliveryTexts = translated("delivery", {
  onlyHere: "Some of your work exists only in this browser. Keep this page open until it has been sent.",
  noReload: "Do not reload this page.",
  save: "Save it as a file",
  saved: "Give this file to your teacher or the organizers. If you change your code, save it again.",
});
