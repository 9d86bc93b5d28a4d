import type { deliveryTexts } from "../en/delivery.ts";
import type { Translation } from "../translated.ts";

export const delivery: Translation<typeof deliveryTexts> = {
  onlyHere: "作業の一部はこのブラウザーにしかありません。送信されるまでこのページを開いたままにしてください。",
  noReload: "このページを再読み込みしないでください。",
  save: "ファイルに保存",
  saved: "このファイルを先生または主催者に渡してください。コードを変更したら、もう一度保存してください。",
};
