import type { explanationTexts } from "../en/explanations.ts";
import type { Translation } from "../translated.ts";

export const explanations: Translation<typeof explanationTexts> = {
  checker: {
    secret: "チェッカーは非公開のため、出力を出力例と比較しました。別の答えでも正解になることがあります。",
    "output-short": ({ line, expected }) => `${line} 行目：出力が終わっていますが、${expected} が必要です。`,
    "output-long": ({ line, got }) => `${line} 行目：出力は終わるはずですが、${got} が続いています。`,
    "space-differs": ({ line }) => `${line} 行目：空白か改行が違います。`,
    "space-extra": ({ line }) => `${line} 行目：余分な空白か改行があります。`,
    "not-a-number": ({ line, got }) => `${line} 行目：数値が必要ですが、出力は ${got} でした。`,
    "number-differs": ({ line, expected, got, difference }) =>
      `${line} 行目：正解は ${expected}、出力は ${got} で、差は ${difference} です。`,
    prompt: ({ got }) =>
      `答えは合っていますが、プロンプト ${got} も出力とみなされます。プロンプトを表示せずに入力を読んでください。`,
    "token-differs": ({ line, expected, got }) => `${line} 行目：正解は ${expected}、出力は ${got} でした。`,
  },
  causes: {
    "null-pointer": () => "ヌルポインタを通して読み書きしました。",
    "bad-address": () => "不正なメモリにアクセスしました（セグメンテーション違反）。添字とポインタを確認してください。",
    "division-by-zero": () => "ゼロで除算しました。",
    index: ({ index, container, size }) =>
      `添字 ${index} は ${container}${size === null ? "" : ` (サイズ ${size})`} の範囲外です。`,
    "empty-container": ({ operation }) => `空のコンテナで ${operation}() を呼び出しました。`,
    overflow: ({ expression, type }) => `${expression} がオーバーフローしました。結果が ${type} に収まりません。`,
    shift: ({ bits, amount }) =>
      `${bits} ビットの数を ${amount} シフトしました。シフト量は 0 以上 ${bits} 未満にしてください。`,
    "missing-return": (cause) => `${cause.function} が値を返さずに終了しました。`,
    "library-check": ({ message }) => `標準ライブラリの使い方が誤っています: ${message}`,
    assertion: ({ condition }) => `アサーション ${condition} が失敗しました。`,
    exception: ({ name, message }) => `捕捉されない例外で終了しました: ${name}${message === "" ? "" : `: ${message}`}`,
    panic: ({ message }) => `パニックが発生しました: ${message}`,
    recursion: (cause) => `${cause.function} の再帰が終わらないか、深すぎます。`,
    "stack-overflow": () => "スタックオーバーフローです。再帰が深すぎるか、ローカル配列が大きすぎます。",
    "exit-code": ({ exitCode }) => `終了コードが ${exitCode} でした。0 で終了してください。`,
    crash: () => "プログラムが異常終了しました。",
    "time-limit": () => "実行時間制限に達したため停止しました。",
    "memory-limit": () => "メモリ制限を超えました。",
    "output-limit": () => "出力制限を超えました。",
    "no-flush": () => "プログラムとジャッジの両方が入力を待っています。出力を flush しましたか？",
  },
  searching: "原因を調べています",
  notSearched: "再実行できませんでした。しばらくしてからお試しください。",
  nothingFound: "検査付きの実行で範囲外アクセスやオーバーフローは見つかりませんでした。",
  off: "このコンテストでは検査付きの実行とプロファイルは無効です。",
  later: "その後:",
  stack: "コールスタック",
  at: (name) => `${name} 内`,
  from: (name) => `${name} から呼び出し`,
  library: (name) => `ライブラリの ${name} 内`,
  repeats: "繰り返し",
  profile: "時間の内訳",
  partialProfile: (time) => `最初の ${time} の内訳`,
};
