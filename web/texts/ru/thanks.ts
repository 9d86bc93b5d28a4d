import type { thanksTexts } from "../en/thanks.ts";
import { pluralOf } from "../plural.ts";
import type { Translation } from "../translated.ts";

const plural = pluralOf("ru");

export const thanks: Translation<typeof thanksTexts> = {
  more: "Страница для проектора со статистикой и инструкцией по проверке результатов.",
  open: "Открыть заключительную страницу",
  title: "Спасибо!",
  lead: (contest) => `Решения соревнования «${contest}» тестировали компьютеры самих участников.`,
  teams: (count) => plural(count, { one: "команда", few: "команды", other: "команд" }),
  submissions: (count) => plural(count, { one: "посылка", few: "посылки", other: "посылок" }),
  solved: (count) => plural(count, { one: "решённая задача", few: "решённые задачи", other: "решённых задач" }),
  machines: (count) =>
    plural(count, { one: "тестирующий компьютер", few: "тестирующих компьютера", other: "тестирующих компьютеров" }),
  check: "Проверить результаты",
  checkMore: "Имея архив, любой может проверить соревнование без сети:",
  winner: "Первое место",
  moreWinners: (count) => `Первое место делят ещё: ${count}.`,
  print: "Печать",
  back: "Назад",
};
