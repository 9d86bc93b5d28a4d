/**
 * Runs another judge's checker or interactor as an output validator. As for Polygon (`testlib-adapter.ts`), the program
 * is included unchanged. Judges differ in the order of its arguments and in how it reports the result.
 */
import { adapterPrelude } from "../polygon/testlib-adapter.ts";

interface Convention {
  readonly arguments: readonly CheckerArgument[];
  /** A C++ expression for the share of the points, from 0 to 1, or -1 if the checker failed. */
  readonly share: string;
}

const CONVENTIONS = {
  /** CMS and TPS print the share. */
  cms: { arguments: ["input", "answer", "output"], share: "code == 0 ? number_in(printed) : -1" },
  /** DMOJ's testlib checkers report points of the test. */
  testlib: {
    arguments: ["input", "output", "answer", "report"],
    share: "code == 7 ? partial(reported() / full_points) : verdict(code)",
  },
  percent: {
    arguments: ["input", "output", "answer", "report"],
    share: "code == 7 ? partial(reported() / 100) : verdict(code)",
  },
  /** Hydro's report a share or a percentage, and the test's points are rounded down. */
  hydro: {
    arguments: ["input", "output", "answer", "report"],
    share: "rounded_down(code == 7 ? percent(reported()) : verdict(code))",
  },
  dmoj: { arguments: ["input", "output", "answer"], share: "code <= 1 ? 1 - code : -1" },
  coci: { arguments: ["input", "output", "answer"], share: "code == 7 ? partial(fraction_in(errors)) : verdict(code)" },
  /** PEG's may print a numerator and a denominator. */
  peg: { arguments: ["answer", "output", "input"], share: "code <= 1 ? ratio_in(printed, 1 - code) : -1" },
  hustoj: { arguments: ["input", "answer", "output"], share: "code == 0" },
  qduoj: { arguments: ["input", "output"], share: "code == 0" },
  /** Lemon's are told the test's points, and write how many of them the output gets. */
  lemon: {
    arguments: ["input", "output", "answer", "points", "score", "report"],
    share: "code == 0 ? std::max(0.0, std::floor(number_in(score))) / whole_points() : -1",
  },
  /** DOMjudge's wrapper script passes the output on standard input, and rejects it if the checker prints anything. */
  diff: { arguments: ["input", "answer"], share: "code == 0 ? text_of(printed).empty() : -1" },
  /** Its older interactors write a file that is compared with the answer. */
  runjury: { arguments: ["input", "output"], share: "code == 0 ? words_in(output) == words_in(answer) : -1" },
  /** tcframe's print AC, WA, or OK with points or a percentage. */
  scorer: { arguments: ["input", "answer", "output"], share: "code == 0 ? stated_verdict(printed) : -1" },
  communicator: { arguments: ["input"], share: "stated_verdict(errors)" },
} as const satisfies Readonly<Record<string, Convention>>;

export type CheckerConvention = keyof typeof CONVENTIONS;
/** The name of a file, the test's points, or a fixed text. */
export type CheckerArgument = "input" | "output" | "answer" | "report" | "score" | "points" | { readonly text: string };

export interface CheckerCall {
  readonly convention: CheckerConvention;
  readonly isInteractor?: boolean;
  /** Replaces the convention's order of arguments. */
  readonly arguments?: readonly CheckerArgument[];
  /** What the judge's compiler call defines, such as `LIMIT 5`. */
  readonly macros?: readonly string[];
}

export function argumentsOf({ convention, isInteractor, arguments: stated }: CheckerCall): readonly CheckerArgument[] {
  const hasTranscript = convention === "testlib" || convention === "percent" || convention === "hydro";
  const isOwnOrder = isInteractor !== true || hasTranscript || convention === "communicator";
  return stated ?? (isOwnOrder ? CONVENTIONS[convention].arguments : ["input", "answer"]);
}

/** Whether the checker reads the submission's output from standard input instead of a file. */
export function readsStandardInput(call: CheckerCall): boolean {
  return call.convention === "diff" && !argumentsOf(call).includes("output");
}

/** The name of the checker's source beside the adapter. */
export const CHECKER_FILE = "dikast-checker.h";

/**
 * A group whose tests can get part of their points passes a test's full points as the validator's argument. Without
 * that argument, anything less than the whole share is a wrong answer.
 */
export function checkerAdapter(call: CheckerCall, testlib: string | undefined, sources: readonly string[]): string {
  const { convention, isInteractor = false } = call;
  const { share } = CONVENTIONS[convention];
  const words = argumentsOf(call).map((word) => {
    if (typeof word !== "string") return JSON.stringify(word.text);
    return word === "points" ? "std::to_string(dikast::whole_points())" : word;
  });
  // DMOJ runs interactors without buffering, so they need not flush.
  const unbuffer = "std::setvbuf(stdout, nullptr, _IONBF, 0);\n    std::cout << std::unitbuf;";
  // The versions of testlib.h that support CMS's convention select it with this macro.
  const macros = [...(convention === "cms" && testlib !== undefined ? ["CMS"] : []), ...(call.macros ?? [])];
  // DMOJ's example interactor, which many people copy, reads an uninitialized variable. GCC lets that pass, while
  // Clang's optimizer makes it a crash.
  const isOptimized = !isInteractor || testlib !== undefined;
  const prelude = adapterPrelude({ type: "checker", checker: CHECKER_FILE }, testlib, sources, isOptimized);
  const copy = readsStandardInput(call) ? "" : "std::ofstream(output, std::ios::binary) << std::cin.rdbuf();";
  const redirect = `${copy}
    if (!std::freopen(printed.c_str(), "w", stdout)) return 3;`;
  return `${macros.map((macro) => `#define ${macro}\n`).join("")}${prelude}
#undef exit
#undef fopen
namespace dikast {
static std::string output, printed, errors, report, score;

std::FILE* open_file(const char* name, const char* mode) { return std::fopen(name, mode); }

static inline std::string text_of(const std::string& file) {
    std::ifstream stream(file);
    return std::string(std::istreambuf_iterator<char>(stream), {});
}
static inline double number_in(const std::string& file, const char* format = "%lf") {
    double number;
    return std::sscanf(text_of(file).c_str(), format, &number) == 1 ? number : -1;
}
static inline double reported() {
    return std::max({number_in(report), number_in(report, " points %lf"), number_in(errors, " points %lf")});
}
static inline double percent(double points) { return points > 1 ? points / 100 : points; }
static inline long whole_points() { return std::max(1L, std::lround(full_points)); }
static inline double rounded_down(double part) {
    return part > 0 && part < 1 ? std::floor(part * whole_points() + 1e-9) / whole_points() : part;
}
static inline double fraction_in(const std::string& file) {
    std::string text = text_of(file);
    double part, whole;
    std::size_t at = text.find("partial ");
    return at != text.npos && std::sscanf(&text[at], "partial %lf/%lf", &part, &whole) == 2 ? part / whole : -1;
}
static inline double ratio_in(const std::string& file, double otherwise) {
    std::ifstream stream(file);
    double part = 0;
    for (std::string line; std::getline(stream, line);) {
        double whole = 0;
        char more;
        if (std::sscanf(line.c_str(), "%lf %c", &whole, &more) != 1) whole = 0;
        if (whole != 0 && part / whole > 0) return part / whole;
        part = whole;
    }
    return otherwise;
}
/** DMOJ accepts a test with any partial points, even with none, but not with more than it has. */
static bool passes = false;
static inline double partial(double part) { return passes = true, part <= 1 + 1e-9 ? part : -1; }
static inline std::vector<std::string> words_in(const std::string& file) {
    std::ifstream stream(file);
    std::vector<std::string> words;
    for (std::string word; stream >> word; words.push_back(word))
        for (char& letter : word) letter += letter >= 'A' && letter <= 'Z' ? 'a' - 'A' : 0;
    return words;
}
static inline double stated_verdict(const std::string& file) {
    std::vector<std::string> words = words_in(file);
    words.resize(2);
    if (words[0] != "ok" || words[1].empty()) return words[0] == "ac" ? 1 : words[0] == "wa" ? 0 : -1;
    return partial(std::min(1.0, std::atof(words[1].c_str()) / (words[1].back() == '%' ? 100 : full_points)));
}
/** testlib's exit codes. */
static inline double verdict(int code) {
    if (code >= 50 && code <= 150) return (code - 50) / 100.0;
    return code == 0 ? 1 : code == 1 || code == 2 || code == 4 || code == 8 ? 0 : -1;
}

void leave(int code) {
    std::cout.flush();
    std::fflush(nullptr);
    double part = ${share};
    std::ofstream(feedback + "judgemessage.txt") << text_of(report) << text_of(errors) << text_of(printed);
    for (const std::string& file : {output, printed, errors, report, score}) std::remove(file.c_str());
    if (!(part >= 0)) std::_Exit(3);
    if (part >= 1) std::_Exit(42);
    if ((part == 0 && !passes) || !share) std::_Exit(43);
    std::ofstream(feedback + "score_multiplier.txt") << std::fixed << std::setprecision(9) << part << "\\n";
    std::_Exit(42);
}
}  // namespace dikast

int main(int argc, char** argv) {
    using dikast::input, dikast::answer, dikast::feedback, dikast::output, dikast::printed, dikast::errors;
    using dikast::report, dikast::score;
    if (argc < 4) return 3;
    input = argv[1], answer = argv[2], feedback = argv[3];
    output = feedback + "output", printed = feedback + "stdout", errors = feedback + "stderr";
    report = feedback + "report", score = feedback + "points";
    if (argc > 4) dikast::share = true, dikast::full_points = std::max(std::atof(argv[4]), 1e-9);
    ${isInteractor ? unbuffer : redirect}
    if (!std::freopen(errors.c_str(), "w", stderr)) return 3;
    std::vector<std::string> words{"checker", ${words.join(", ")}};
    std::vector<char*> arguments;
    for (std::string& word : words) arguments.push_back(&word[0]);
    arguments.push_back(nullptr);
    dikast::leave(dikast::run_checker(int(words.size()), arguments.data()));
}
`;
}
