import type { workTexts } from "../en/work.ts";
import type { Translation } from "../translated.ts";

export const work: Translation<typeof workTexts> = {
  codeKept: "Ваш код остался в редакторе.",
  openDraft: (language) => `Открыть черновик на ${language}`,
  useTemplate: (language) => `Начать с шаблона ${language}`,
  otherDevice: "Эту программу также изменили на другом устройстве.",
  loadOther: "Загрузить ту версию",
  keepMine: "Оставить эту",
  passed: "Пройден",
  notSubmitted: "Эта программа ещё не отправлена.",
  submitNow: "Отправить сейчас",
  endsSoon: "Время почти истекло.",
  unsubmitted: "У вас есть неотправленные решения:",
  signOutAnyway: "Всё равно выйти?",
  unreadComments: (count) => `Непрочитанных комментариев: ${count}`,
  punctuation: (line) => `В строке ${line} есть типографская кавычка или тире. В коде они не работают.`,
  invisible: (line) => `В строке ${line} есть невидимый символ или необычный пробел.`,
  fixAll: (count) => `Исправить все (${count})`,
};
