import type { explanationTexts } from "../en/explanations.ts";
import type { Translation } from "../translated.ts";

export const explanations: Translation<typeof explanationTexts> = {
  checker: {
    secret: "Чекер скрыт, поэтому ваш вывод сравнили с ответом из примера. Другой ответ тоже может быть верным.",
    "output-short": ({ line, expected }) => `Строка ${line}: ваш вывод закончился, а ожидалось ${expected}.`,
    "output-long": ({ line, got }) => `Строка ${line}: вывод должен закончиться, а дальше идёт ${got}.`,
    "space-differs": ({ line }) => `Строка ${line}: отличаются пробелы или переводы строк.`,
    "space-extra": ({ line }) => `Строка ${line}: лишние пробелы или переводы строк.`,
    "not-a-number": ({ line, got }) => `Строка ${line}: ожидалось число, получено ${got}.`,
    "number-differs": ({ line, expected, got, difference }) =>
      `Строка ${line}: ожидалось ${expected}, получено ${got}, разница ${difference}.`,
    prompt: ({ got }) => `Ответ верный, но приглашение ${got} считается частью вывода. Читайте ввод без приглашения.`,
    "token-differs": ({ line, expected, got }) => `Строка ${line}: ожидалось ${expected}, получено ${got}.`,
  },
  causes: {
    "null-pointer": () => "Программа обратилась по нулевому указателю.",
    "bad-address": () => "Программа обратилась к чужой памяти (ошибка сегментации). Проверьте индексы и указатели.",
    "division-by-zero": () => "Программа разделила на ноль.",
    index: ({ index, container, size }) =>
      `Индекс ${index} выходит за границы ${container}${size === null ? "" : ` (размер ${size})`}.`,
    "empty-container": ({ operation }) => `${operation}() вызван для пустого контейнера.`,
    overflow: ({ expression, type }) => `Переполнение в ${expression}: результат не помещается в ${type}.`,
    shift: ({ bits, amount }) =>
      `${bits}-битное число сдвинуто на ${amount}. Сдвиг должен быть не меньше 0 и меньше ${bits}.`,
    "missing-return": (cause) => `Функция ${cause.function} завершилась, не вернув значение.`,
    "library-check": ({ message }) => `Неверное использование стандартной библиотеки: ${message}`,
    assertion: ({ condition }) => `Не выполнилось утверждение ${condition}.`,
    exception: ({ name, message }) =>
      `Программа завершилась с необработанным исключением ${name}${message === "" ? "" : `: ${message}`}`,
    panic: ({ message }) => `В программе возникла паника: ${message}`,
    recursion: (cause) => `Рекурсия в ${cause.function} бесконечна или слишком глубока.`,
    "stack-overflow": () => "Переполнение стека: слишком глубокая рекурсия или слишком большой локальный массив.",
    "exit-code": ({ exitCode }) => `Программа завершилась с кодом ${exitCode}. Код должен быть 0.`,
    crash: () => "Программа аварийно завершилась.",
    "time-limit": () => "Программа остановлена по ограничению времени.",
    "memory-limit": () => "Программа превысила ограничение памяти.",
    "output-limit": () => "Программа вывела больше, чем разрешено.",
    "no-flush": () => "Ваша программа и интерактор ждут ввода. Вы сбросили буфер вывода (flush)?",
  },
  searching: "Поиск причины",
  notSearched: "Не удалось повторить запуск. Попробуйте чуть позже.",
  nothingFound: "Запуск с проверками не нашёл выхода за границы и переполнений.",
  off: "Запуски с проверками и профилирование в этом соревновании отключены.",
  later: "После этого:",
  stack: "Стек вызовов",
  at: (name) => `в ${name}`,
  from: (name) => `вызвано из ${name}`,
  library: (name) => `в библиотечной функции ${name}`,
  repeats: "многократно",
  profile: "На что ушло время",
  partialProfile: (time) => `На что ушли первые ${time}`,
};
