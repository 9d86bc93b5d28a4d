import type { printingTexts } from "../en/printing.ts";
import type { Translation } from "../translated.ts";

export const printing: Translation<typeof printingTexts> = {
  title: "Печать",
  more: "Организаторы распечатают и принесут вам.",
  what: "Что печатать",
  text: "Текст для печати",
  submission: (problem, time) => `Посылка по ${problem}, ${time}`,
  tooLong: (count, limit) =>
    `Символов в тексте: ${count}, а допустимо ${limit}. Напечатайте его по частям или напечатайте посылку.`,
  send: "Заказать распечатку",
  sent: "Запрос на печать отправлен.",
  waiting: "Ожидает",
  printed: "Напечатано",
};
