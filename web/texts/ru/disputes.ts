import type { disputeTexts } from "../en/disputes.ts";
import { pluralOf } from "../plural.ts";
import type { Translation } from "../translated.ts";

const plural = pluralOf("ru");

export const disputes: Translation<typeof disputeTexts> = {
  notAllowed: "Подать апелляцию на этот вердикт здесь нельзя. Если он кажется неверным, спросите организаторов.",
  open: "Апелляция",
  title: "Подать апелляцию на вердикт",
  more: "Вашу посылку перетестирует компьютер организаторов или другие, случайно выбранные компьютеры.",
  left: (count) =>
    `У вас ${plural(count, { one: "осталась # апелляция", few: "осталось # апелляции", other: "осталось # апелляций" })}.`,
  reason: "Причина",
  send: "Подать апелляцию",
  sent: "Апелляция подана. Посылка будет перетестирована.",
  confirmation: {
    unconfirmed: "Пока не подтверждено компьютером организаторов.",
    confirmed: "Подтверждено компьютером организаторов.",
    corrected: "Компьютер организаторов перетестировал эту посылку и исправил вердикт.",
  },
  states: {
    waiting: "Апелляция: ожидание комиссии",
    hearing: "Апелляция: перетестирование",
    upheld: "Апелляция: вердикт подтверждён",
    overturned: "Апелляция: вердикт изменён",
    undecided: "Апелляция: комиссия не приняла решения",
  },
};
