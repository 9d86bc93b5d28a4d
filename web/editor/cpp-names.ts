/** Completes the names from C++'s standard library that contest programs use most. */
import {
  type Completion,
  type CompletionContext,
  type CompletionResult,
  completeAnyWord,
} from "@codemirror/autocomplete";
import { cpp } from "@codemirror/lang-cpp";
import { syntaxTree } from "@codemirror/language";
import type { Extension } from "@codemirror/state";

const MEMBERS = `append assign at back begin c_str clear contains count data emplace emplace_back emplace_front empty end
  equal_range erase fill find find_first_of find_last_of first flip front insert length lower_bound pop pop_back pop_front
  push push_back push_front rbegin rend replace reserve reset resize rfind second set size starts_with ends_with substr
  swap test tie to_string top upper_bound`;
const TYPES = `array bitset complex deque function greater int64_t less list map mt19937 mt19937_64 multimap multiset
  numeric_limits optional pair priority_queue queue set size_t stack string string_view stringstream tuple uint64_t
  uniform_int_distribution unordered_map unordered_set vector`;
const FUNCTIONS = `abs accumulate all_of any_of assert atan2 binary_search ceil clamp copy count count_if distance
  equal_range fill find find_if floor gcd getline hypot iota is_sorted isalpha isdigit lcm log2 lower_bound make_pair
  make_tuple max max_element memset merge min min_element move next next_permutation nth_element partial_sum popcount pow
  prev prev_permutation printf reverse rotate round scanf setprecision setw shuffle sort sqrt stable_sort stoi stoll swap
  sync_with_stdio tie to_string tolower toupper transform unique upper_bound __builtin_clz __builtin_ctz
  __builtin_popcount __builtin_popcountll`;
const VARIABLES = "cerr cin cout endl fixed flush INT_MAX INT_MIN ios_base LLONG_MAX LLONG_MIN npos nullptr";

function optionsOf(names: string, type: string): readonly Completion[] {
  return names.split(/\s+/).map((label) => ({ label, type }));
}

const AFTER_DOT = optionsOf(MEMBERS, "method");
const ELSEWHERE = [
  ...optionsOf(TYPES, "class"),
  ...optionsOf(FUNCTIONS, "function"),
  ...optionsOf(VARIABLES, "variable"),
];
const NOT_CODE = /Comment|String|CharLiteral/;

export async function completeLibraryName(context: CompletionContext): Promise<CompletionResult | null> {
  const word = context.matchBefore(/\w*/);
  if (word === null || /^\d/.test(word.text)) return null;
  if (NOT_CODE.test(syntaxTree(context.state).resolveInner(context.pos, -1).name)) return null;
  // The word follows `->`, or a dot after a name or a bracket. The dot in `1.5` does not count.
  const isMember = /(?:[A-Za-z_)\]]\d*\.|->)$/.test(context.state.sliceDoc(Math.max(0, word.from - 8), word.from));
  if (word.text === "" && !isMember && !context.explicit) return null;
  // The editor offers the file's own words already, and would list these twice.
  const inFile = new Set((await completeAnyWord(context))?.options.map(({ label }) => label));
  const options = (isMember ? AFTER_DOT : ELSEWHERE).filter(({ label }) => !inFile.has(label));
  // The editor reuses the options while `validFor` matches, so an empty word is completed again at its first letter.
  return { from: word.from, options, validFor: word.text === "" ? /^$/ : /^\w+$/ };
}

export function cppWithLibraryNames(): Extension {
  const support = cpp();
  return [support, support.language.data.of({ autocomplete: completeLibraryName })];
}
