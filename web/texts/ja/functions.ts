import type { functionTexts } from "../en/functions.ts";
import type { Translation } from "../translated.ts";

export const functions: Translation<typeof functionTexts> = {
  returned: (call, value) => `${call} は ${value} を返しました`,
  nothing: (call) => `${call} は何も返しませんでした`,
  stopped: (call) => `${call} は完了しませんでした`,
  uncallable: (call) => `${call} を呼び出せませんでした`,
  expected: (ending, value) => `${ending}。期待される値は ${value} です`,
  "return-it": "関数が結果を出力しています。return で返してください。",
  "any-order": "順序は問いません。",
  rejected: "チェッカーがこの結果を不正解と判定しました。",
  exited: "関数がプログラムを終了しました。結果を return で返してください。",
  cycle: "結果に循環があります。ノードが自分自身または前のノードを指しています。",
  missing: "この関数はコード内で定義されていません。",
  type: (type) => `戻り値の型は ${type} でなければなりません。`,
  declare: (declaration) => `ひな形と同じように関数を宣言してください: ${declaration}`,
  element: (index, got, expected) => `要素 ${index} が ${expected} ではなく ${got} です。`,
  printed: "コードの出力（採点対象外）",
};
