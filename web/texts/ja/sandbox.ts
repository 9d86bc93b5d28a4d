import type { sandboxTexts } from "../en/sandbox.ts";
import type { Translation } from "../translated.ts";

export const sandbox: Translation<typeof sandboxTexts> = {
  downloading: (language, done, total) => `${language} をダウンロード中: ${done} / ${total}`,
  meanwhile: "その間はホストがコードを実行します。",
  here: "コードはこのブラウザーで実行されます。",
  cannotFinish: (reason) =>
    `このブラウザーでは実行を正確に完了できず（${reason}）、ホストも利用できません。コードに問題があるという意味ではありません。`,
  tooDeep: "再帰が深すぎます",
};
