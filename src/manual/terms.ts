/** Turns the manual's text and a reader's question into *terms*: the stems of the words that carry its meaning. */

const STOP_WORDS: ReadonlySet<string> = new Set(
  `a an and are as at be but by can do does for from how i if in is it its me my of on or our s so that the their there
   they this to we what when where which why will with you your
   about am any been could did doesn don had has have into should t than them then these those us via was were within
   would`.split(/\s+/),
);

/** Expressions whose words mean something else alone. */
const COMPOUNDS: readonly (readonly [pattern: RegExp, word: string])[] = [
  [/\btest[ -]?(?:case|data)s?\b/g, "test"],
  [/\bsign(?:s|ed|ing)?[ -]?up\b/g, "register"],
  [/\b(?:log(?:ged|ging)?|sign(?:s|ed|ing)?)[ -]in\b/g, "login"],
  [/\bscore board\b/g, "scoreboard"],
  [/\btime ?zones?\b/g, "timezone"],
  [/\bwhite[ -]?spaces?\b/g, "whitespace"],
  [/\b(?:turn|switch)(?:s|ed|ing)? off\b/g, "disable"],
  [/\bby hand\b|\bmanually\b|\bmanual(?= (?:grad|mark|scor|judg|verif|review))/g, "byhand"],
  [/\bratings?\b|\b(?:un)?rated\b/g, "elo"],
  [/\b(?:error|exit) codes?\b/g, "exitcode"],
  [/\bsource codes?\b/g, "source"],
  [/\b(?:entry|access|invitation|registration) codes?\b/g, "entrycode"],
];

/** Forms that the regular suffixes do not lead back to their word. */
const IRREGULAR: ReadonlyMap<string, string> = new Map(
  `frozen:freeze unfrozen:unfreeze hidden:hide shown:show written:write sent:send chosen:choose given:give seen:see
   forgot:forget forgotten:forget lost:lose kept:keep built:build people:person different:differ difference:differ failure:fail registration:register
   verification:verify similarity:similar automatically:automatic explanation:explain deletion:delete removal:remove
   disqualification:disqualify completion:complete detection:detect restriction:restrict correction:correct
   participation:participate judgement:judge judgment:judge adjustment:adjust deployment:deploy`
    .split(/\s+/)
    .map((pair) => [pair.replace(/:.*/, ""), pair.replace(/.*:/, "")]),
);

/** Questions are full of these, as in "Is it possible to support …?". They are rare in the manual, yet say little. */
const FILLERS: ReadonlySet<string> = new Set(
  termsOf(`ability able allow enable feature handle help let need option please possible provide support unable use using
   want way get make just also like instead specific`),
);

/** What other judges and their users call a thing. Each group has a word of the manual. */
const SYNONYMS: readonly (readonly string[])[] = [
  "contestant participant competitor user team pupil student",
  "organizer admin administrator supervisor manager teacher instructor staff",
  "assistant tutor helper volunteer",
  "contest competition round",
  "class course",
  "problem task exercise",
  "homework assignment",
  "submission solution",
  "sample example",
  "checker validator comparator spj",
  "scoreboard leaderboard ranklist ranking standings board",
  "points score",
  "grade mark",
  "verdict result",
  "due deadline",
  "start begin",
  "end finish",
  "duration length",
  "postpone delay reschedule",
  "login account username",
  "division category group",
  "organization affiliation school university institution",
  "picture image figure",
  "formula math mathjax katex",
  "source code",
  "program code",
  "template skeleton boilerplate starter stub",
  "clarification question",
  "answer reply",
  "announcement notice notification broadcast",
  "rejudge regrade reevaluate rerun replay",
  "upsolve practice",
  "delete remove erase",
  "edit modify change",
  "create add",
  "copy clone duplicate reuse",
  "export download",
  "show display see view visible",
  "limit restrict",
  "forbid ban prohibit prevent block disallow",
  "disqualify ban",
  "hide private secret",
  "public publish",
  "compare diff",
  "max maximum",
  "large big huge",
  "multiple several many",
  "different separate",
  "random randomize",
  "automatic auto",
  "endless infinite",
  "machine computer server laptop",
  "phone mobile tablet",
  "spreadsheet excel xlsx csv",
  "mail email smtp",
  "https ssl tls letsencrypt",
  "git github gitlab",
  "c++ cpp g++ gcc",
].map(termsOf);

/** Where the manual says it with other words than a single synonym, a question is searched with those words too. */
const JARGON: readonly (readonly [pattern: RegExp, words: string])[] = [
  [/\bstd(?:in|out)\b|\beof\b/, "standard input output"],
  [/\bstderr\b/, "standard error"],
  [/\bseg(?:mentation )?fault|\bsigsegv\b|\bnzec\b|\brte\b/, "runtime error"],
  [/\bstack ?overflow/, "recursion stack"],
  [/\bpe\b/, "presentation error"],
  [/\bcustom invocation|\buser tests?\b|\bown (?:input|test)/, "run custom tests"],
  [/\bsystem test/, "final tests"],
  [/\banalysis mode/, "upsolving practice"],
  [/\b(?:marathon|heuristic|approximation)/, "optimization"],
  [/\b(?:judge ?(?:host|daemon)|judge servers|worker)s?\b/, "trusted judges"],
  [/\b(?:white|allow) ?list/, "allowed addresses"],
  [/\b(?:bulk|batch|mass)\b.*\b(?:user|account|student|team)/, "import list"],
  [/\b(?:sso|saml|openid|cas|shibboleth)\b/, "single sign-on"],
  [/\blms\b/, "moodle"],
  [/\b(?:i18n|locali[sz]|multilingual)/, "translated language"],
  [/\bui\b/, "interface"],
  [/\bauto-?complet/, "editor completes"],
  [/\bauto-?sav/, "drafts saved"],
  [/\bautologin\b/, "automatic login"],
  [/\bcanned\b/, "predefined"],
  [/\b(?:moss|jplag|cheat)/, "plagiarism"],
  [/\bmigrat/, "move another machine"],
  [/\b(?:vps|domain)\b/, "dns name address"],
  [/\b(?:gdpr|privacy)\b/, "erase person data"],
  [/\braspberry\b|\barm\b|\baarch64\b/, "arm64"],
  [/\bunranked\b/, "unofficial"],
  [/\b(?:reorder|rearrange)/, "order"],
  [/\b(?:reproducible|deterministic)\b/, "same verdict"],
  [/\b(?:problem ?(?:bank|set)|question bank)\b/, "problems library"],
  [/\b(?:flood|spam)/, "rate of submissions"],
  [/\bpop-?up/, "desktop notifications"],
  [/\bgrace period/, "late work"],
  [/\bunregister/, "withdraw registration"],
];

/** The different terms of a question, in its order. */
export function termsOfQuestion(question: string): readonly string[] {
  const added = JARGON.filter(([pattern]) => pattern.test(question.toLowerCase())).map(([, words]) => words);
  return [...new Set([question, ...added].flatMap(termsOf))];
}

/** The terms that a word of a question may have in the manual, and how much each counts. */
export type Meaning = ReadonlyMap<string, number>;

const WEIGHTS = { typed: 1, synonym: 0.8, filler: 0.25 } as const;

/** `term` is a term of a question. */
export function meaningOf(term: string): Meaning {
  const synonyms = SYNONYMS.filter((group) => group.includes(term)).flat();
  const meaning = new Map<string, number>(synonyms.map((synonym) => [synonym, WEIGHTS.synonym]));
  return meaning.set(term, FILLERS.has(term) ? WEIGHTS.filler : WEIGHTS.typed);
}

/** "Wi-Fi" is found as "wifi" too, a key such as `score_mode` also as a whole, and "C++" is not "C". */
export function termsOf(text: string): readonly string[] {
  const joined = COMPOUNDS.reduce((rest, [pattern, word]) => rest.replaceAll(pattern, word), text.toLowerCase());
  const words = joined.match(/[\p{L}\p{N}]+(?:[-_][\p{L}\p{N}]+)*(?:\+\+)?/gu) ?? [];
  return words
    .flatMap((word) => (/[-_]/.test(word) ? [...word.split(/[-_]/), word.replaceAll(/[-_]/g, "")] : word))
    .filter((word) => !STOP_WORDS.has(word))
    .map(stemOf);
}

/** Removes the regular English endings, so that "submitting" finds "submits". */
function stemOf(word: string): string {
  return (IRREGULAR.get(word) ?? word)
    .replace(/(?<=..)ie[sd]$/, "y")
    .replace(/(?<=..[^su])s$/, "")
    .replace(/(?<=....)at(?:ion|ing|ed|e)$|(?<=...)(?:ing|ed|e)$/, "")
    .replace(/(?<=..)([b-df-hj-np-tv-z])\1$/, "$1");
}
