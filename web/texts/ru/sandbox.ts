import type { sandboxTexts } from "../en/sandbox.ts";
import type { Translation } from "../translated.ts";

export const sandbox: Translation<typeof sandboxTexts> = {
  downloading: (language, done, total) => `Загрузка ${language}: ${done} из ${total}`,
  sameRandom:
    "Случайные числа здесь одинаковы при каждом запуске, чтобы результат программы не менялся. Чтобы получить другие, вызовите random.seed со своим числом.",
  noWindows:
    "Программы здесь не могут открывать окна, поэтому turtle, tkinter и pygame недоступны. Можно читать и выводить текст.",
  meanwhile: "Пока ваш код запускает хост.",
  here: "Ваш код выполняется в этом браузере.",
  cannotFinish: (reason) =>
    `Этот браузер не может точно завершить запуск (${reason}), а хост недоступен. Это ничего не говорит о вашем коде.`,
  tooDeep: "слишком глубокая рекурсия",
};
