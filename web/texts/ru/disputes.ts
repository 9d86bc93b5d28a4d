import type { disputeTexts } from "../en/disputes.ts";
import { pluralOf } from "../plural.ts";
import type { Translation } from "../translated.ts";

const plural = pluralOf("ru");

export const disputes: Translation<typeof disputeTexts> = {
  notAllowed: "Подать апелляцию на этот вердикт здесь нельзя. Если он кажется неверным, спросите организаторов.",
  open: "Апелляция",
  title: "Подать апелляцию на вердикт",
  more: "Вашу посылку перетестируют другие, случайно выбранные компьютеры. Их вердикт окончателен.",
  left: (count) =>
    `У вас ${plural(count, { one: "осталась # апелляция", few: "осталось # апелляции", other: "осталось # апелляций" })}.`,
  reason: "Причина",
  send: "Подать апелляцию",
  sent: "Апелляция подана. Посылка будет перетестирована.",
  states: {
    waiting: "Апелляция: ожидание комиссии",
    hearing: "Апелляция: перетестирование",
    upheld: "Апелляция: вердикт подтверждён",
    overturned: "Апелляция: вердикт изменён",
    undecided: "Апелляция: комиссия не приняла решения",
  },
};
