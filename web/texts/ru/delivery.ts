import type { deliveryTexts } from "../en/delivery.ts";
import type { Translation } from "../translated.ts";

export const delivery: Translation<typeof deliveryTexts> = {
  onlyHere: "Часть вашей работы есть только в этом браузере. Не закрывайте страницу, пока она не будет отправлена.",
  noReload: "Не обновляйте эту страницу.",
  save: "Сохранить в файл",
  saved: "Передайте этот файл учителю или организаторам. Если измените код, сохраните его снова.",
};
