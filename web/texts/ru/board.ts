import type { boardTexts } from "../en/board.ts";
import { pluralOf } from "../plural.ts";
import type { Translation } from "../translated.ts";

const plural = pluralOf("ru");

export const board: Translation<typeof boardTexts> = {
  hiddenBoard: "Таблица скрыта, пока организаторы её не откроют.",
  ownResults: "Посмотреть свои результаты",
  provisional: "Результаты предварительные. Системное тестирование пройдёт после окончания.",
  title: "Таблица результатов",
  name: "Имя",
  searchName: "Найти по имени",
  favourites: "Избранные",
  favourite: (team) => `В избранном: ${team}`,
  wall: "Проектор",
  rank: "Место",
  points: "Баллы",
  nobody: "Ничего не найдено.",
  first: "Первое решение",
  solved: "Решена",
  after: (time) => `на ${time},`,
  tries: (count) => plural(count, { one: "# попытка", few: "# попытки", other: "# попыток" }),
  pending: (count) => `ожидают: ${count}`,
  legendSolved: "Решена после 1 неверной попытки",
  legendTried: "2 неверные попытки",
  legendNoPoints: "Были попытки, баллов нет",
  legendPending: "Тестируется или скрыто заморозкой",
  frozen: "Таблица заморожена. Дальнейшие результаты скрыты, пока организаторы их не откроют.",
  mayChange: "Окончательные результаты могут измениться: поступили данные, которые в них не учтены.",
  revised: (times: string) => `Организаторы пересмотрели окончательные результаты: ${times}.`,
  councilTimed: (teams: string) =>
    `Время записано компьютерами участников, пока организаторы были недоступны: ${teams}.`,
  heldOut: {
    "not-finalized":
      "Эта посылка пришла после утверждения результатов. Она будет засчитана, если организаторы утвердят их заново.",
    "not-started": "Эта посылка не засчитана, так как ваше время ещё не началось.",
    "too-many": "Эта посылка не засчитана, так как лимит посылок по этой задаче был исчерпан.",
    "old-login": "Эта посылка не засчитана, так как она отправлена под сброшенным логином.",
  },
  notFinal: "Результаты не окончательные. Последнее обновление:",
  final: "Результаты окончательные. Спасибо за участие!",
  check: "Как их проверить",
  moment: "Время соревнования",
  now: "Сейчас",
  at: (time) => `На ${time}`,
  backToNow: "К текущему моменту",
  play: "Воспроизвести соревнование",
  stop: "Стоп",
  attempts: "Попытки",
  noAttempts: "Посылок пока нет.",
  summary: (rank, solved, minutes) => `Место ${rank} · решено ${solved} · штраф ${minutes}`,
  summaryPoints: (rank, points) => `Место ${rank} · баллы: ${points}`,
  proof: "Подтверждение",
  penalty: "Штраф",
  frozenSince: (time) =>
    `Таблица заморожена на ${time}. Дальнейшие результаты скрыты, пока организаторы их не откроют.`,
  teams: {
    category: "Категория",
    organization: "Организация",
    all: {
      category: "Все категории",
      organization: "Все организации",
    },
    unofficial: "Вне конкурса",
    revealed: (team, problem) => `${team}: задача ${problem} (вне конкурса)`,
  },
  behind: "Показать скрытые результаты",
  behindMore: "Вы видите скрытые результаты. Не показывайте этот экран участникам.",
};
