/**
 * A C++ file that turns a testlib program into an output or input validator of our package formats. The program itself
 * is included, unchanged: its `main` is renamed, its calls of `exit` and `fopen` are caught. testlib ends every program
 * by `std::exit(code)`.
 *
 * | testlib | here |
 * |---|---|
 * | arguments input, output, answer, report | input, answer, feedback directory; the output comes on standard input |
 * | checkers' and validators' `--group name` | the same, among the arguments that a test gives |
 * | 0 (ok) | 42; for an interactor: the checker decides |
 * | 1 (wrong answer), 2 (presentation), 4 (dirt), 8 (unexpected end) | 43 |
 * | 7 (points), 50+ (partial) | 42 with `score_multiplier.txt` if the test is scored; else 42 if full, 43 if not |
 * | 3 (fail) and all else | that code: the judge's error |
 *
 * A run-twice problem has two passes. What the interactor writes in the first one, or without an interactor the
 * submission, is the input of the second. The checker runs once, at the end, with the test's input.
 *
 * (testlib.h, "resultExitCode"; format 2025-09, "Output validators".)
 */

export type TestlibProgram =
  | { readonly type: "checker"; readonly checker: string }
  /** An interactor talks to the submission. Its output then goes to the checker, if there is one. */
  | {
      readonly type: "interactor";
      readonly interactor: string;
      readonly checker: string | undefined;
    }
  | { readonly type: "validator"; readonly validator: string };

/**
 * A test group's argument for checkers that award points: `share` with one test's points, or `all` with the minimum
 * that a test needs to be accepted.
 */
export const POINTS_ARGUMENT = "dikast-points";

/** Names that both testlib and the standard library now define, which are ambiguous with `using namespace std`. */
const CLASHING = ["format", "println"] as const;

/** Those that a testlib.h declares. */
export function clashingNames(testlib: string): readonly string[] {
  return CLASHING.filter((name) => new RegExp(`[\\w>]\\s+${name}\\s*\\(`).test(testlib));
}

/**
 * `checker`, `interactor` and `validator` are the names of files next to the adapter. `testlib` is the text of
 * testlib.h, or undefined for a checker that does not use it. `sources` has the texts of the programs and their
 * headers.
 */
export function testlibAdapter(
  program: TestlibProgram,
  testlib: string | undefined,
  sources: readonly string[],
  secondRun?: "plain" | "interactive",
): string {
  const passes = `namespace dikast {\nstatic const bool runs_twice = ${secondRun !== undefined}, talks_twice = ${secondRun === "interactive"};\n}`;
  return `${[adapterPrelude(program, testlib, sources), passes, LEAVE, mainOf(program)].join("\n")}\n`;
}

/** Includes the program and catches its `exit` and `fopen`. The caller adds `leave`, `open_file` and `main`. */
export function adapterPrelude(
  program: TestlibProgram,
  testlib: string | undefined,
  sources: readonly string[],
  isOptimized = true,
): string {
  const hasOwnQuit = sources.some((source) => /\bvoid\s+quitf\b|#\s*define\s+quitf\b/.test(source));
  const parts = [
    HEAD,
    systemHeaders([testlib ?? "", ...sources]),
    CATCH,
    ...(testlib === undefined ? [] : [UNNAMED_TESTLIB]),
    ...(testlib === undefined || hasOwnQuit ? [] : [QUIT_WITH_STRINGS]),
    ...(isOptimized ? [] : ["#pragma clang optimize off"]),
    ...programs(program, clashingNames(testlib ?? ""), sources),
    ...(isOptimized ? [] : ["#pragma clang optimize on"]),
  ];
  return parts.join("\n");
}

/**
 * System headers are included first, because the programs that include them are wrapped in namespaces. The C++ standard
 * headers are already there.
 */
export function systemHeaders(sources: readonly string[]): string {
  const names = sources.flatMap((source) => [...source.matchAll(SYSTEM_INCLUDE)].map(([, name = ""]) => name));
  return [...new Set(names)]
    .filter((name) => /[./]/.test(name) && name !== "bits/stdc++.h")
    .map((name) => `#if __has_include(<${name}>)\n#include <${name}>\n#endif`)
    .join("\n");
}

const SYSTEM_INCLUDE = /^[ \t]*#[ \t]*include[ \t]*<([\w./+-]+)>/gm;
/**
 * In an unnamed namespace, the unused parts of testlib.h are not compiled, which halves the time. `#import` makes the
 * program's own `#include` a no-op: the IOI's testlib.h has code after its include guard.
 */
export const UNNAMED_TESTLIB = 'namespace {\n#import "testlib.h"\n}  // namespace\n';

/** GCC lets a checker pass a `std::string` for `%s`, which spoils only the message. Clang refuses it. */
const QUIT_WITH_STRINGS = `namespace dikast {
template <class Value> static inline Value printable(Value value) { return value; }
static inline const char* printable(const std::string& text) { return text.c_str(); }
template <class... Values> static inline std::string message(const char* format, const Values&... values) {
    char text[4096];
    std::snprintf(text, sizeof text, format, printable(values)..., 0);
    return text;
}
}  // namespace dikast
#pragma clang diagnostic ignored "-Wnon-pod-varargs"
#define quitf(result, ...) quitf(result, "%s", ::dikast::message(__VA_ARGS__).c_str())
`;

function programs(program: TestlibProgram, names: readonly string[], sources: readonly string[]): string[] {
  const scoped = (name: string, file: string): string => withLocalMacros(included(name, file, names), sources);
  const alone = (name: string, file: string): string =>
    sources.some((source) => IN_STD.test(source))
      ? withLocalMacros(includedAlone(name, file), sources)
      : scoped(name, file);
  switch (program.type) {
    case "checker":
      return [alone("checker", program.checker), runner("checker", true)];
    case "validator":
      return [alone("checker", program.validator), runner("checker", true)];
    case "interactor": {
      const { interactor, checker } = program;
      const second = checker === undefined ? [] : [scoped("checker", checker)];
      return [
        scoped("interactor", interactor),
        ...second,
        runner("interactor", true),
        runner("checker", checker !== undefined),
      ];
    }
  }
}

const MACRO_NAME = /#[ \t]{0,99}(?:define|undef)[ \t]{1,99}(\w+)/g;

/** A program's macros, such as `#define int long long`, must reach neither the adapter nor the other program. */
function withLocalMacros(code: string, sources: readonly string[]): string {
  const names = [...new Set(sources.flatMap((source) => Array.from(source.matchAll(MACRO_NAME), ([, name]) => name)))];
  const pragmas = (action: string): string[] => names.map((name) => `#pragma ${action}_macro("${name}")`);
  return [...pragmas("push"), code, ...pragmas("pop")].join("\n");
}

/**
 * Includes a program in its own namespace, so that two programs can use the same names; testlib.h is included once,
 * earlier. Only the real `main` may omit its `return`, as validators usually do, so this one's return type is deduced.
 */
function included(name: string, file: string, names: readonly string[]): string {
  return [
    `namespace dikast_${name} {`,
    ...names.map((clashing) => `using ::${clashing};`),
    `#define main(...) type_of_main; static auto program_main(__VA_ARGS__)`,
    `#include "${file}"`,
    "#undef main",
    `}  // namespace dikast_${name}`,
  ].join("\n");
}

/** Code that extends `std`, such as a `std::hash` specialization, cannot be inside another namespace. */
const IN_STD = /\bnamespace\s+std\s*\{|\b(?:struct|class)\s+std\s*::/;

function includedAlone(name: string, file: string): string {
  return [
    `#define main(...) type_of_main; static auto program_main(__VA_ARGS__)`,
    `#include "${file}"`,
    "#undef main",
    `namespace dikast_${name} {\nusing ::program_main;\n}  // namespace dikast_${name}`,
  ].join("\n");
}

function runner(name: string, present: boolean): string {
  const body = present
    ? `return call(dikast_${name}::program_main, count, arguments);`
    : "(void)count; (void)arguments; return 0;";
  return `namespace dikast {
static const bool has_${name} = ${present};
static inline int run_${name}(int count, char** arguments) { ${body} }
}  // namespace dikast`;
}

const CHECK = `if (is_first_run) {
        std::ofstream(feedback + "nextpass.in", std::ios::binary) << std::cin.rdbuf();
        ask_for_second_run();
    }
    check(output_name);`;
const INTERACT = `if (runs_twice && !is_first_run && !talks_twice) {
        if (!has_checker) return 3;
        check(output_name);
    }
    leave(run_program(run_interactor, feedback + conversation_name, {}));`;

function mainOf({ type }: TestlibProgram): string {
  const start =
    type === "validator"
      ? "leave(run_checker(argc, argv));"
      : `if (argc < 4) return 3;
    input = argv[1], answer = argv[2], feedback = argv[3];
    read_options(argc, argv);
    is_first_run = runs_twice && !std::ifstream(feedback + first_input_name);
    ${type === "checker" ? CHECK : INTERACT}`;
  return `
namespace dikast {
static int start(int argc, char** argv) {
    phase = Phase::${type};
    ${start}
}
}  // namespace dikast

int main(int argc, char** argv) { return dikast::start(argc, argv); }`;
}

const HEAD = `// Made by "dikast contest import": runs a testlib program as a validator of a problem package.
#define TESTSYS  // "partially correct" gets exit codes of its own, from 50
#define PC_BASE_EXIT_CODE 50
#include <bits/stdc++.h>
#include <unistd.h>

namespace dikast {
enum class Phase { validator, interactor, checker };
static Phase phase = Phase::checker;
static bool share = false;
static double full_points = 1;
static std::string input, answer, feedback;
static std::vector<std::string> options;
static const std::string output_name = "/dikast/output", conversation_name = "interaction.txt";
[[noreturn]] void leave(int code);
std::FILE* open_file(const char* name, const char* mode);

template <class Result, class... Given> static inline int ended(Result (*program)(Given...), Given... given) {
    if constexpr (std::is_void_v<Result>) return program(given...), 0;
    else return int(program(given...));
}
template <class Result, class Count, class Words>
static inline int call(Result (*program)(Count, Words), int count, char** arguments) {
    return ended(program, Count(count), const_cast<Words>(arguments));
}
template <class Result> static inline int call(Result (*program)(), int, char**) { return ended(program); }
}  // namespace dikast
`;

/** Goes after the system headers, so that they are not affected. */
const CATCH = `
[[noreturn]] static inline void dikast_exit(int code) { dikast::leave(code); }
static inline std::FILE* dikast_fopen(const char* name, const char* mode) { return dikast::open_file(name, mode); }
namespace std {
using ::dikast_exit;
using ::dikast_fopen;
}  // namespace std
#define exit(code) dikast_exit(code)
#define fopen(name, mode) dikast_fopen(name, mode)
`;

/** Goes after the programs, and restores the real `exit` and `fopen`. */
const LEAVE = `
#undef exit
#undef fopen
namespace dikast {
static inline int run_program(int (*program)(int, char**), const std::string& output, const std::vector<std::string>& more) {
    std::vector<std::string> words{"program", input, output, answer, feedback + "judgemessage.txt"};
    words.insert(words.end(), more.begin(), more.end());
    std::vector<char*> arguments;
    for (std::string& word : words) arguments.push_back(&word[0]);
    arguments.push_back(nullptr);
    return program(int(words.size()), arguments.data());
}

std::FILE* open_file(const char* name, const char* mode) {
    return name == output_name ? stdin : std::fopen(name, mode);
}

/** "12.5 …", as testlib reports it; some of its versions say "points" before. */
static inline bool read_points(double& points) {
    std::ifstream report(feedback + "judgemessage.txt");
    std::string word;
    if (report >> word && word == "points") report >> word;
    char* end = nullptr;
    points = std::strtod(word.c_str(), &end);
    return end != word.c_str() && *end == 0 && std::isfinite(points);
}

/** After the usual arguments: "dikast-points share 20", or "dikast-points all 0"; all else is the checker's. */
static inline void read_options(int argc, char** argv) {
    for (int i = 4; i < argc; i++) {
        if (std::strcmp(argv[i], "dikast-points") != 0 || i + 2 >= argc) {
            options.push_back(argv[i]);
            continue;
        }
        share = std::strcmp(argv[i + 1], "share") == 0;
        full_points = std::atof(argv[i + 2]);
        i += 2;
    }
}

[[noreturn]] static inline void score(double points, double full) {
    std::cout.flush();
    if (!share) std::exit(points > 0 && points >= full ? 42 : 43);
    double part = full > 0 ? std::max(0.0, std::min(1.0, points / full)) : 1;
    std::ofstream(feedback + "score_multiplier.txt") << std::fixed << std::setprecision(9) << part << "\\n";
    std::exit(42);
}

static bool is_first_run = false;
static const std::string first_input_name = "first-run.in";

static inline void copy_file(const std::string& from, const std::string& to) {
    std::ofstream(to, std::ios::binary) << std::ifstream(from, std::ios::binary).rdbuf();
}

[[noreturn]] static inline void ask_for_second_run() {
    copy_file(input, feedback + first_input_name);
    if (!talks_twice) std::ofstream(feedback + "nextpass.plain").flush();
    std::exit(42);
}

[[noreturn]] static inline void check(const std::string& output) {
    phase = Phase::checker;
    if (runs_twice) input = feedback + first_input_name;
    leave(run_program(run_checker, output, options));
}

void leave(int code) {
    if (phase == Phase::validator) std::exit(code == 0 ? 42 : 43);
    if (phase == Phase::interactor && code == 0) {
        std::fflush(nullptr);
        if (is_first_run) {
            copy_file(feedback + conversation_name, feedback + "nextpass.in");
            std::remove((feedback + conversation_name).c_str());
            ask_for_second_run();
        }
        // The judge is making the test's answer, which is what the interactor wrote.
        if (std::ifstream("/judge/make-answer")) {
            copy_file(feedback + conversation_name, feedback + "answer.txt");
            std::exit(42);
        }
        if (has_checker) check(feedback + conversation_name);
    }
    std::remove((feedback + conversation_name).c_str());
    double points = 0;
    switch (code) {
        case 0: std::exit(42);
        case 1: case 2: case 4: case 8: std::exit(43);
        case 7:
            if (read_points(points)) score(points, full_points);
            std::exit(3);
    }
    if (code >= 50 && code <= 250) score(code - 50, 100);
    std::exit(code == 42 || code == 43 ? 3 : code);
}
}  // namespace dikast`;
