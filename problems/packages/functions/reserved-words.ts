/** The names that generated code cannot use. */

const words = (text: string): ReadonlySet<string> => new Set(text.trim().split(/\s+/));

const C = `asm auto bool break case char const continue default do double else enum errno extern false float for goto if
  inline int linux long register restrict return short signed sizeof static stderr stdin stdout struct switch true typedef
  typeof union unix unsigned void volatile while EOF NULL returnSize returnColSizes`;
const JAVASCRIPT =
  words(`arguments await break case catch class const continue debugger default delete do else enum eval
  export extends false finally for function if implements import in instanceof interface let new null package private
  protected public return static super switch this throw true try typeof var void while with yield`);

export const KEYWORDS = {
  c: words(C),
  cpp: words(`${C} alignas alignof and and_eq bitand bitor catch class compl concept consteval constexpr constinit decltype
    delete explicit export friend mutable namespace new noexcept not not_eq nullptr operator or or_eq private protected public
    requires std string template this throw try typeid typename using vector virtual xor xor_eq`),
  python3:
    words(`False None True and as assert async await break class continue def del elif else except finally for from
    global if import in is lambda nonlocal not or pass raise return try while with yield`),
  javascript: JAVASCRIPT,
  typescript: JAVASCRIPT,
  java: words(`abstract assert boolean break byte case catch char class const continue default do double else enum extends
    false final finally float for goto if implements import instanceof int interface long native new null package private
    protected public return short static strictfp super switch synchronized this throw throws transient true try void
    volatile while`),
  kotlin: words(`as break class continue do else false for fun if in interface is null object package return super this
    throw true try typealias typeof val var when while`),
  go: words(`break case chan const continue default defer else fallthrough false for func go goto if import interface map
    nil package range return select struct switch type var`),
};

const C_LIBRARY = `abort abs assert atof atoi atol bsearch calloc cbrt ceil cos div exit exp fabs floor fmax fmin fmod free
  getchar getline gets hypot index isalnum isalpha isdigit islower isspace isupper log log10 log2 malloc memcmp memcpy
  memset pow printf putchar puts qsort rand random realloc remainder remove rename rewind rindex round scanf sin sqrt
  strcat strchr strcmp strcpy strdup strlen strstr strtok system tan tolower toupper trunc`;

/** A parameter may hide these, but a function would clash with them. */
export const LIBRARY_NAMES: Readonly<Partial<Record<keyof typeof KEYWORDS, ReadonlySet<string>>>> = {
  c: words(C_LIBRARY),
  cpp: words(C_LIBRARY),
  go: words("bool byte float64 init int int64 string"),
};
