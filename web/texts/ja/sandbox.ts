import type { sandboxTexts } from "../en/sandbox.ts";
import type { Translation } from "../translated.ts";

export const sandbox: Translation<typeof sandboxTexts> = {
  downloading: (language, done, total) => `${language} をダウンロード中: ${done} / ${total}`,
  sameRandom:
    "結果が常に同じになるよう、ここでは乱数は毎回同じです。別の値が必要なら、好きな数で random.seed を呼んでください。",
  noWindows: "ここではウィンドウを開けないため、turtle、tkinter、pygame は使えません。テキストの入出力はできます。",
  meanwhile: "その間はホストがコードを実行します。",
  here: "コードはこのブラウザーで実行されます。",
  cannotFinish: (reason) =>
    `このブラウザーでは実行を正確に完了できず（${reason}）、ホストも利用できません。コードに問題があるという意味ではありません。`,
  tooDeep: "再帰が深すぎます",
};
