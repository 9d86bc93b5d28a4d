import type { trainingTexts } from "../en/training.ts";
import type { Translation } from "../translated.ts";

export const training: Translation<typeof trainingTexts> = {
  title: (club) => `${club}: дорешивание`,
  seen: "Организатор видит ваше дорешивание и ваши программы.",
  seenOnNode:
    "Этот компьютер проверяет сразу, даже без сети. При следующем подключении компьютер организатора получит ваши программы и проверит их заново.",
  unavailable:
    "Дорешивание доступно участникам клуба, и задачи приходят с компьютера организатора. Вы станете участником клуба, когда закончится ваш первый раунд.",
  search: "Поиск",
  unsolvedOnly: "Только нерешённые",
  progress: (solved, count) => `Решено ${solved} из ${count}`,
  none: "Задач нет. Они берутся из завершённых раундов и из тренировочных списков организатора.",
  from: "Источник",
  states: { solved: "Решена в раунде", upsolved: "Дорешена", waiting: "Ожидает вердикта", tried: "Были попытки" },
  previous: "Назад",
  next: "Далее",
  all: "Все задачи",
  onTest: (test) => `на тесте ${test}`,
  partial: "(частичное решение)",
  local: "организатор ещё не проверил",
};
