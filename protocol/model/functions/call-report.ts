/** What happened in one call of a contestant's function, as data, so that the page can say it in any language. */

export interface CallReport {
  /** As in `twoSum([3, 2, 4], 6)`. Long values are shortened, here and below. */
  readonly call: string;
  /** `stopped`: the program crashed, exited or hit a limit. `uncallable`: the function is not declared as required. */
  readonly ending: "returned" | "nothing" | "stopped" | "uncallable";
  /** Empty unless a value was returned. */
  readonly returned: string;
  /** Present if the result is wrong, and no checker decided that. */
  readonly expected?: string;
  readonly advice?: CallAdvice;
  /** The beginning of the program's standard output. */
  readonly printed: string;
}

export type CallAdvice =
  | { readonly code: "return-it" | "any-order" | "exited" | "cycle" }
  /** `remark` is the checker's message to the team. */
  | { readonly code: "rejected"; readonly remark: string }
  | { readonly code: "type"; readonly type: string }
  | { readonly code: "declare" | "missing"; readonly declaration: string }
  | { readonly code: "element"; readonly index: string; readonly got: string; readonly expected: string };

export const CALL_SENTENCES = {
  returned: (call: string, value: string) => `${call} returned ${value}`,
  nothing: (call: string) => `${call} returned nothing`,
  stopped: (call: string) => `${call} did not return`,
  uncallable: (call: string) => `${call} could not be called`,
  expected: (ending: string, value: string) => `${ending}; expected ${value}`,
  "return-it": "Your function prints its result. Return it instead.",
  "any-order": "The order does not matter.",
  rejected: "The checker rejected this result.",
  exited: "Your function ended the program. Return the result instead.",
  cycle: "The result has a cycle: a node links to itself or to an earlier node.",
  missing: "Your code does not define this function.",
  type: (type: string) => `The result must have the type ${type}.`,
  declare: (declaration: string) => `Declare the function as in the starter code: ${declaration}`,
  element: (index: string, got: string, expected: string) => `Element ${index} is ${got} instead of ${expected}.`,
};

export type CallSentences = typeof CALL_SENTENCES;

/** One line, and a second one if there is advice. */
export function describeCall(report: CallReport, words: CallSentences = CALL_SENTENCES): string {
  const { call, ending, returned, expected, advice } = report;
  const ended = words[ending](call, returned);
  const line = expected === undefined ? ended : words.expected(ended, expected);
  return advice === undefined ? line : `${line}\n${describeAdvice(advice, words)}`;
}

function describeAdvice(advice: CallAdvice, words: CallSentences): string {
  if (advice.code === "type") return words.type(advice.type);
  if (advice.code === "declare") return words.declare(advice.declaration);
  if (advice.code === "missing") return `${words.missing} ${words.declare(advice.declaration)}`;
  if (advice.code === "element") return words.element(advice.index, advice.got, advice.expected);
  if (advice.code === "rejected") return `${words.rejected} ${advice.remark}`.trim();
  return words[advice.code];
}
