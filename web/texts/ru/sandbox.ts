import type { sandboxTexts } from "../en/sandbox.ts";
import type { Translation } from "../translated.ts";

export const sandbox: Translation<typeof sandboxTexts> = {
  downloading: (language, done, total) => `Загрузка ${language}: ${done} из ${total}`,
  meanwhile: "Пока ваш код запускает хост.",
  here: "Ваш код выполняется в этом браузере.",
  cannotFinish: (reason) =>
    `Этот браузер не может точно завершить запуск (${reason}), а хост недоступен. Это ничего не говорит о вашем коде.`,
  tooDeep: "слишком глубокая рекурсия",
};
