/** Recognizes a statement that allows several answers. The editor and the check then ask for a checker. */

/** Phrases such as "print any", in English, German, Spanish, Portuguese, French, Russian, Chinese and Japanese. */
const PHRASES: readonly RegExp[] = [
  /(?<!(?:not|n't|never) )\b(?:print|output|return|report) any\b(?! (?:extra|other|more|spaces?)\b)/,
  // These verbs also describe the moves in a problem's story, so they count only before "answer" or "solution".
  /(?<!(?:not|n't|never) )\b(?:give|find|choose) any (?:[\w-]+ )?(?:answer|solution)\b/,
  /\bany (?:[\w-]+ ){0,4}(?:is|are|will be|would be) (?:accepted|considered correct|fine|ok)\b/,
  /\bany (?:one )?of (?:them|these|those) (?:will do|may be|can be)\b/,
  /\b(?:answer|solution|output)s? (?:is|are|may|might|need) not (?:be )?unique\b/,
  /\b(?:gib|geben|gebt|darfst|dürfen)\b[^.]{0,60}\b(?:beliebige|irgendeine)/,
  /\b(?:imprim|muestr|escrib|devuelv)\S* (?:cualquier|qualquer)/,
  /\b(?:affich|imprim|renvo)\S* (?:en )?n['’]importe l/,
  /(?:выве\S+|выводи\S*|найдите) (?:одн\S+ )?люб/,
  /(?:输出|輸出)其?中?任意|任意一[个個种種组組](?:即可|解|答案)|どれを出力|いずれを出力/,
];
/** This does not apply where contestants submit a function, because such a problem has a setting for any order. */
const ANY_ORDER = /\b(?:print|output)\b[^.]{0,80}\bin (?:any|arbitrary) order\b/;

/**
 * Returns the statement's words that allow several answers, or undefined. `isFunction`: the problem takes a function.
 */
export function severalAnswersIn(statement: string, isFunction: boolean): string | undefined {
  const plain = statement.toLowerCase().replaceAll(/[*_`]/g, "").replaceAll(/\s+/g, " ");
  const patterns = isFunction ? PHRASES : [...PHRASES, ANY_ORDER];
  return patterns.map((pattern) => pattern.exec(plain)?.[0]).find((words) => words !== undefined);
}
