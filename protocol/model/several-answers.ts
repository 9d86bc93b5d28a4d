/** Recognizes a statement that allows several answers. The editor and the check then ask for a checker. */

const PHRASES: readonly RegExp[] = [
  /(?<!(?:not|n't|never) )\b(?:print|output|return|report) any\b(?! (?:extra|other|more|spaces?)\b)/,
  // These verbs also describe the moves of a story.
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
/** A function has a setting for the order of its result. */
const ANY_ORDER = /\b(?:print|output)\b[^.]{0,80}\bin (?:any|arbitrary) order\b/;

/** The words that say so, or undefined. */
export function severalAnswersIn(statement: string, isFunction: boolean): string | undefined {
  const plain = statement.toLowerCase().replaceAll(/[*_`]/g, "").replaceAll(/\s+/g, " ");
  const patterns = isFunction ? PHRASES : [...PHRASES, ANY_ORDER];
  return patterns.map((pattern) => pattern.exec(plain)?.[0]).find((words) => words !== undefined);
}
