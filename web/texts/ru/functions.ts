import type { functionTexts } from "../en/functions.ts";
import type { Translation } from "../translated.ts";

export const functions: Translation<typeof functionTexts> = {
  returned: (call, value) => `Вызов ${call} вернул ${value}`,
  nothing: (call) => `Вызов ${call} ничего не вернул`,
  stopped: (call) => `Вызов ${call} не завершился`,
  uncallable: (call) => `Не удалось вызвать ${call}`,
  expected: (ending, value) => `${ending}; ожидалось ${value}`,
  "return-it": "Функция печатает результат. Верните его с помощью return.",
  "any-order": "Порядок не важен.",
  rejected: "Чекер отклонил этот результат.",
  exited: "Функция завершила программу. Верните результат с помощью return.",
  cycle: "В результате есть цикл: узел ссылается на себя или на один из предыдущих узлов.",
  missing: "В коде нет определения этой функции.",
  type: (type) => `Результат должен иметь тип ${type}.`,
  declare: (declaration) => `Объявите функцию так же, как в заготовке: ${declaration}`,
  element: (index, got, expected) => `Элемент ${index} равен ${got}, а не ${expected}.`,
  printed: "Вывод вашего кода (не проверяется)",
};
