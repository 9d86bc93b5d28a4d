import type { clubTexts } from "../en/club.ts";
import type { Translation } from "../translated.ts";

export const club: Translation<typeof clubTexts> = {
  standings: "Зачёт сезона",
  title: (club) => `${club}: зачёт сезона`,
  rounds: "Ваши раунды",
  programs: "Ваши программы",
  goTo: (round) => `Перейти: ${round}`,
  joinWithLink: (round) => `${round}: присоединитесь по ссылке`,
  isOver: "Этот раунд завершён.",
  rank: "Место",
  member: "Участник",
  solved: "Решено",
  points: "Баллы",
  penalty: "Штраф",
  ratings: "Рейтинг",
  rating: "Рейтинг",
  curve: "По раундам",
  ratingsMore: "Все начинают с 1500. Место команды засчитывается её участникам, а пропуск раунда не снижает рейтинг.",
  noRounds: "Зачёт появится после первого раунда.",
  unavailable: "Зачёт хранится на компьютере организаторов и есть только у раундов клуба.",
  best: (count) => `Число лучших раундов участника, которые идут в зачёт: ${count}.`,
  hidden: (round) => `${round} пойдёт в зачёт, когда откроют таблицу результатов.`,
  cut: (count) => `Показаны только лидеры. Всего участников: ${count}.`,
  lead: "Участники клуба входят по имени и паролю. Если вы забыли пароль, обратитесь к организатору.",
};
