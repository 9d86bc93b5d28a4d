/** The headings that a statement is known to have. Any other one could introduce a solution, in whatever language. */

const INPUT = `input interaction eingabe entrée entrada ingresso invoer indata intrare wejście vstup bemenet
  входные входных ввод ввода вхідні вхідних 输入 輸入 交互 互動 入力 입력`;
const OUTPUT = `output ausgabe sortie salida saída uscita uitvoer utdata ieșire wyjście výstup kimenet
  выходные выходных вывод вихідні вихідних 输出 輸出 出力 출력`;
const SAMPLE = `sample example test case beispiel exemple ejemplo exemplo esempi voorbeeld exempel exemplu przykład příklad
  példa пример приклад 例 測資 예제`;
const OTHERS = `problem task description statement background output format file data sample example test case note
  explanation figure constraint restriction limit technical specification protocol scoring subtask group point time memory second
  first third megabyte mb mib standard and of for the s this page is intentionally left almost blank
  ausgabe beispiel beispiele sortie exemple contrainte salida ejemplo restricciones saída exemplo restrições de
  uscita esempio esempi assunzioni uitvoer voorbeeld utdata exempel date ieșire exemplu restricții wyjście przykład
  výstup příklad kimenet példa формат выходные выходных данные данных вывод вывода пример примеры замечание примечание
  ограничения система оценки стандартный вихідні вихідних дані даних приклад приклади
  示例 题目 描述 输出 格式 样例 说明 数据 范围 注意 問題 敘述 輸出 說明 範例 測資 限制 評分 出力 制約 例 출력 예제 제한`;
/** How the words begin with which a statement announces a block of data, or speaks of its own parts. */
const SHOWING = `${SAMPLE} format protocol follow explanation формат следующ`;
const TOPICS = `print answer line quer guarantee constraint restriction limit note figure picture subtask scor point group
  выведите ответ строк гарантир огранич`;

/** A PDF's text has spaces and accents in unpredictable places. */
function lettersOf(text: string): string {
  return text.normalize("NFKD").toLowerCase().replaceAll(/\P{L}/gu, "");
}

function anyOf(words: string): string {
  const folded = words.split(/\s+/).map(lettersOf);
  return folded.toSorted((a, b) => b.length - a.length).join("|");
}

const INPUT_WORD = new RegExp(anyOf(INPUT));
const OUTPUT_WORD = new RegExp(anyOf(OUTPUT));
const DATA_WORD = new RegExp(anyOf(`${INPUT} ${OUTPUT} ${SAMPLE} format protocol`));
const SHOWING_WORD = new RegExp(`^(?:${anyOf(SHOWING)})`);
const TOPIC_WORD = new RegExp(`^(?:${anyOf(`${INPUT} ${OUTPUT} ${SHOWING} ${TOPICS}`)})`);
const KNOWN_WORD = new RegExp(anyOf(`${INPUT} ${OTHERS}`), "g");

export function isStatementHeading(text: string): boolean {
  // A single letter is a variable or a label.
  return /^[a-z]?$/.test(lettersOf(text).replaceAll(KNOWN_WORD, ""));
}

/** Whether a block of code below this heading shows input or output. Samples may have only a number. */
export function isDataHeading(text: string): boolean {
  return lettersOf(text) === "" || DATA_WORD.test(lettersOf(text));
}

/** Whether a sentence speaks of a sample or a format, which a block of data may then show. */
export function announcesData(sentence: string): boolean {
  return wordsOf(sentence).some((word) => SHOWING_WORD.test(word));
}

/** Whether a sentence speaks of input, output, samples, notes or constraints. */
export function hasStatementTopic(sentence: string): boolean {
  return wordsOf(sentence).some((word) => TOPIC_WORD.test(word));
}

function wordsOf(sentence: string): string[] {
  return sentence.split(/[^\p{L}\p{M}]+/u).map(lettersOf);
}

export function isInputHeading(text: string): boolean {
  return isStatementHeading(text) && INPUT_WORD.test(lettersOf(text));
}

export function isOutputHeading(text: string): boolean {
  return isStatementHeading(text) && OUTPUT_WORD.test(lettersOf(text));
}
