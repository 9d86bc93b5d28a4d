import type { quitTexts } from "../en/quit.ts";
import type { Translation } from "../translated.ts";

export const quit: Translation<typeof quitTexts> = {
  title: "Завершить dikast?",
  warning:
    "Этот компьютер отключится от всех своих соревнований, а его гости потеряют связь. Время соревнования продолжит идти. Ваши соревнования и посылки сохранены.",
  cancel: "Продолжить работу",
  confirm: "Завершить",
  stopped: "dikast остановлен",
  stoppedMore: "Эту вкладку можно закрыть. Чтобы продолжить, снова запустите dikast.",
};
