import type { printingTexts } from "../en/printing.ts";
import type { Translation } from "../translated.ts";

export const printing: Translation<typeof printingTexts> = {
  title: "印刷",
  more: "運営が印刷して届けます。",
  what: "印刷するもの",
  text: "印刷するテキスト",
  submission: (problem, time) => `${problem} への提出、${time}`,
  tooLong: (count, limit) =>
    `テキストは${count}文字で、上限は${limit}文字です。分けて印刷するか、提出を印刷してください。`,
  send: "印刷を依頼",
  sent: "印刷を依頼しました。",
  waiting: "待機中",
  printed: "印刷済み",
};
