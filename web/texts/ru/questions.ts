import type { questionTexts } from "../en/questions.ts";
import type { Translation } from "../translated.ts";

export const questions: Translation<typeof questionTexts> = {
  list: "Вопросы и объявления, сначала новые",
  none: "Вопросов пока нет",
  noneMore: "Здесь появятся объявления и ответы организаторов.",
  yours: "Ваш вопрос",
  toSubmission: "Открыть посылку",
  waiting: "Ответа пока нет",
  ask: "Задать вопрос организаторам",
  private: "Другие участники увидят ваш вопрос, только если организаторы опубликуют его вместе с ответом.",
  sending: "Отправка",
  sent: "Ваш вопрос отправлен организаторам.",
  away: "Не удалось отправить вопрос. Текст сохранён; повторите, когда появится связь.",
  closed: "Соревнование окончено.",
};
