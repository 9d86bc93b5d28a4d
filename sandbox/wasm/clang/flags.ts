/** The compiler's and the linker's arguments. Everything here is part of the judge profile. */
import { LIBRARY_FOLDER } from "../../judging/libraries.ts";
import type { Build } from "../../sandbox.ts";

/** An access below this address is a runtime error. It covers `a[i]` on an empty vector for a million `int`s. */
export const NULL_BYTES = 4 * 1024 * 1024;
/**
 * The stack lies between `NULL_BYTES` and this address, so that an overflow traps instead of running into data. Only
 * touched pages take memory of the host. A program's memory use counts from here up, plus the stack it touched.
 */
export const STACK_BYTES = 256 * 1024 * 1024;

/**
 * A loop that is charged in advance ends the run if it costs too much, although it may crash on the way. So a run that
 * was charged this much beyond its limit, 10 virtual ms, is repeated with every iteration charged separately.
 */
export const OVERDRAFT_MAX = 1e9;

export const SYSTEM_ROOT = "/usr";
/** The contest's own library of headers. */
const LIBRARY_ROOT = `/${LIBRARY_FOLDER}`;
const LIBRARIES = `${SYSTEM_ROOT}/lib/wasm32-wasip1`;
const BUILTINS = `${SYSTEM_ROOT}/lib/wasm32-unknown-wasip1/libclang_rt.builtins.a`;

/** Our headers (`bits/stdc++.h` and others) are searched first. Those that also serve C have their own folder. */
const OWN_HEADERS = `${SYSTEM_ROOT}/include/dikast`;
const OWN_C_HEADERS = `${OWN_HEADERS}/c`;

/** Where a compilation finds the headers of `gnu-extensions.ts`, once it needs one. */
export const EXTENSIONS_FOLDER = "/build/extensions";

const words = (text: string) => text.split(" ");

const TARGET = [
  ...words("-triple wasm32-unknown-wasip1 -target-cpu generic"),
  ...words("-mrelocation-model static -mframe-pointer=none -fvisibility=hidden"),
];

const OPTIMIZE = [
  ...words("-O2 -vectorize-loops -vectorize-slp -ffp-contract=off -fno-rounding-math"),
  // Otherwise clang removes a path that uses a null pointer, where g++ leaves it to crash.
  "-fno-delete-null-pointer-checks",
  // Neither changes the output; the shipped compiler has assertions on and does both by default.
  ...words("-disable-llvm-verifier -discard-value-names"),
];

/**
 * An endless loop must give TLE. The C++ standard lets the compiler assume that it terminates, with undefined results,
 * but g++ does not exploit that. Nor does g++ compute the exit of a search loop, so a solution that should be too slow
 * stays slow.
 */
const LOOPS = words("-fno-finite-loops -mllvm -replexitval=unusedindvarinloop");

/** Parts of a C library that contestants expect and WASI leaves out by default. */
const EMULATION = ["SIGNAL", "PROCESS_CLOCKS", "MMAN", "GETPID"].map((part) => `-D_WASI_EMULATED_${part}`);
const EMULATION_LIBRARIES = ["signal", "process-clocks", "getpid"].map((part) => `-lwasi-emulated-${part}`);

/** `long double` computes as on x86-64 (`x87.ts`), so its limits are those of x86-64. */
const X87 = Object.entries({
  MANT_DIG: "64",
  DIG: "18",
  DECIMAL_DIG: "21",
  EPSILON: "0x1p-63L",
  MAX: "0xf.fffffffffffffffp+16380L",
  NORM_MAX: "0xf.fffffffffffffffp+16380L",
  DENORM_MIN: "0x1p-16445L",
}).flatMap(([name, value]) => [`-U__LDBL_${name}__`, `-D__LDBL_${name}__=${value}`]);

const DIAGNOSTICS = [
  ...words("-ferror-limit 20 -fmessage-length=0"),
  // `#pragma GCC optimize` and friends are everywhere and mean nothing here.
  "-Wno-unknown-pragmas",
  // Each null character would print its whole line, which is quadratic.
  "-Wno-null-character",
];

const COMMON = [
  "-cc1",
  ...TARGET,
  ...OPTIMIZE,
  ...words("-disable-free -clear-ast-before-backend -fno-implicit-modules"),
  "-resource-dir",
  SYSTEM_ROOT,
  "-isysroot",
  SYSTEM_ROOT,
  ...words("-fdebug-compilation-dir=/ -fcoverage-compilation-dir=/ -fgnuc-version=4.2.1"),
  ...EMULATION,
  ...X87,
  "-D__float80=__typeof__(1.0L)",
  "-isystem",
  LIBRARY_ROOT,
  // What judges define, so that `freopen` of local files and debug output are left out.
  "-DONLINE_JUDGE",
  ...DIAGNOSTICS,
];

const C_HEADERS = [OWN_C_HEADERS, `${SYSTEM_ROOT}/include`, `${SYSTEM_ROOT}/include/wasm32-wasip1`];
const CPP_HEADERS = [OWN_HEADERS, `${SYSTEM_ROOT}/include/wasm32-wasip1/c++/v1`, `${SYSTEM_ROOT}/include/c++/v1`];
/** Old C constructs that GCC accepts in C17 with a warning. */
const OLD_C = ["implicit-function-declaration", "implicit-int", "int-conversion", "incompatible-pointer-types"].map(
  (warning) => `-Wno-error=${warning}`,
);

/** GCC also only warns of `a < b < c`, and of a `return` that does not match its function. */
export const LOOSE_C = words("-Wno-error=return-mismatch -Wno-error=parentheses");

/**
 * The limit on compile-time evaluation. A step takes clang up to 0.1 ms here, and `vector<int> g[1000000]` would use
 * all of them just to test for constant initialization.
 */
const EVALUATION_STEPS = 10_000;
/**
 * For the first attempt (`snapshot.ts`): each element of such an array is a step, and with 10,000 they take half a
 * second.
 */
const EVALUATION_STEPS_FEW = 1_000;
/**
 * For programs that really compute something when they are compiled. Each large array can waste this many steps too.
 */
export const EVALUATION_STEPS_MORE = 500_000;
export const EVALUATION_STEPS_MANY = 10_000_000;

const systemHeaders = (directories: readonly string[]) => directories.flatMap((each) => ["-internal-isystem", each]);

/** What the standard removed and GCC's library still has. */
const REMOVED_NAMES = [
  ...["AUTO_PTR", "BINDERS", "RANDOM_SHUFFLE", "UNARY_BINARY_FUNCTION"].map((name) => `CXX17_REMOVED_${name}`),
  ...["BINDER_TYPEDEFS", "NEGATORS", "SHARED_PTR_UNIQUE", "TEMPORARY_BUFFER", "TYPE_TRAITS", "UNCAUGHT_EXCEPTION"].map(
    (name) => `CXX20_REMOVED_${name}`,
  ),
].map((name) => `-D_LIBCPP_ENABLE_${name}`);

/** Uses the standardized form of WebAssembly exceptions, not the legacy one. */
const WASM_EXCEPTIONS = [
  ...words("-exception-model=wasm -target-feature +exception-handling"),
  ...words("-mllvm -wasm-use-legacy-eh=false"),
];
const JUMPS = words("-mllvm -wasm-enable-sjlj");
const VECTORS = words("-target-feature +simd128");

const CPP = [
  ...systemHeaders([...CPP_HEADERS, ...C_HEADERS]),
  ...words("-fdeprecated-macro -fskip-odr-check-in-gmf -mconstructor-aliases"),
  ...words("-fcxx-exceptions -fexceptions -mllvm -wasm-enable-eh"),
  ...WASM_EXCEPTIONS,
  ...REMOVED_NAMES,
  // Constructs that g++ accepts: narrowing of non-constant values, and `"%"PRId64` without a space.
  ...words("-Wno-register -Wno-c++11-narrowing -Wno-reserved-user-defined-literal"),
  // As in g++, this declares `sincos`, `exp10`, `strcasestr` and others.
  "-D_GNU_SOURCE",
];

export const CPP_STANDARD = "gnu++23";
/** For sources that clash with names of the newer ones. */
export const CPP_STANDARDS_OLDER = ["gnu++20", "gnu++17"] as const;
export const C_STANDARD = "gnu17";

/** Compiles one C file to an object. */
export function compileC(
  source: string,
  object: string,
  mode: { readonly jumps: boolean; readonly vectors: boolean },
): string[] {
  return [
    "clang",
    ...COMMON,
    ...systemHeaders(C_HEADERS),
    `-std=${C_STANDARD}`,
    ...LOOPS,
    ...OLD_C,
    ...(mode.jumps ? [...WASM_EXCEPTIONS, ...JUMPS] : []),
    ...(mode.vectors ? VECTORS : []),
    "-emit-obj",
    "-o",
    object,
    "-x",
    "c",
    source,
  ];
}

export interface CppMode {
  readonly standard: string;
  /** Path of the precompiled header. */
  readonly precompiled?: string;
  /** A header that comes before the source's first line. */
  readonly prologue?: string;
  /** The source needs more evaluation at compile time than most. */
  readonly evaluationSteps?: number;
  /** The source calls `setjmp`, which is implemented with exceptions. */
  readonly jumps?: boolean;
  /** Uses vectors of 128 bits. */
  readonly vectors?: boolean;
  /** If false, `throw` ends the program, and no landing pads are generated. */
  readonly catches: boolean;
}

export function compileCpp(source: string, object: string, mode: CppMode): string[] {
  return [
    "clang++",
    ...COMMON,
    ...CPP,
    `-std=${mode.standard}`,
    ...LOOPS,
    `-fconstexpr-steps=${mode.evaluationSteps ?? EVALUATION_STEPS}`,
    // The header is ours and hashed; not validating it allows one header for both ways of throwing.
    ...(mode.precompiled === undefined ? [] : ["-include-pch", mode.precompiled, "-fno-validate-pch"]),
    "-include",
    `${OWN_HEADERS}/bits/checks.h`,
    ...(mode.prologue === undefined ? [] : ["-include", mode.prologue]),
    ...(mode.jumps === true ? JUMPS : []),
    ...(mode.vectors === true ? VECTORS : []),
    ...(mode.catches ? [] : ["-fignore-exceptions"]),
    "-emit-obj",
    "-o",
    object,
    "-x",
    "c++",
    source,
  ];
}

/**
 * Arguments for the snapshot's run. It writes directly to the object file, which can then be a different one each time.
 */
export function compileAhead(source: string, object: string, precompiled: string): string[] {
  const usual = compileCpp(source, object, { standard: CPP_STANDARD, precompiled, catches: false });
  return [...usual, "-fno-temp-file", `-fconstexpr-steps=${EVALUATION_STEPS_FEW}`];
}

/** The same arguments, but emitting LLVM IR as text, to analyse a source whose object cannot be built. */
export function withoutObject(args: readonly string[]): string[] {
  return args.flatMap((arg) => (arg === "-emit-obj" ? ["-emit-llvm", "-disable-llvm-passes"] : arg));
}

/** The same arguments, but only for diagnostics. */
export function checking(args: readonly string[]): string[] {
  return args.map((arg) => (arg === "-emit-obj" ? "-fsyntax-only" : arg));
}

const LINE_TABLES = words("-debug-info-kind=line-tables-only -dwarf-version=4");
const CHECKS = [
  "-fsanitize=signed-integer-overflow,array-bounds,shift-exponent,integer-divide-by-zero,return",
  // An array at the end of a structure is checked too.
  "-fstrict-flex-arrays=1",
  // Every call keeps its frame, so that the call stack is the one that the source describes.
  ...words("-O1 -fno-optimize-sibling-calls"),
];

/** The same arguments, for a build that explains a run. The host provides the functions that report failed checks. */
export function explaining(args: readonly string[], build: Build): string[] {
  if (args[0] !== "wasm-ld") return [...args, ...LINE_TABLES, ...(build === "checked" ? CHECKS : [])];
  return [...args.filter((arg) => arg !== "--strip-all"), "--import-undefined", "--export=__stack_pointer"];
}

export function precompileHeader(header: string, output: string): string[] {
  return [
    "clang++",
    ...COMMON,
    ...CPP,
    `-std=${CPP_STANDARD}`,
    `-fconstexpr-steps=${EVALUATION_STEPS}`,
    // Templates that the headers themselves need are instantiated once, here.
    "-fpch-instantiate-templates",
    "-emit-pch",
    "-o",
    output,
    "-x",
    "c++-header",
    header,
  ];
}

/** Functions of the library that cannot be replaced by linking ours first: they share a file with others. */
const REPLACED = [
  "_ZNSt3__28ios_base15sync_with_stdioEb",
  "_ZNSt3__213__hash_memoryEPKvm",
  ...words("i j l m x y").map((type) => `_ZNSt3__29to_stringE${type}`),
];

/** The same for `LinkInput.faster`, whose functions leave all unusual cases to the library's. */
const SHORTENED = [
  ...words("vfprintf __divdc3 __divtc3"),
  ...words("_ZNKSt3__28ios_base6getlocEv _ZNSt3__28ios_base5clearEj"),
  ...words("_ZNSt3__26localeD1Ev _ZNKSt3__26locale9use_facetERNS0_2idE"),
  ...words("4stoi 5stoll").map(
    (name) => `_ZNSt3__2${name}ERKNS_12basic_stringIcNS_11char_traitsIcEENS_9allocatorIcEEEEPmi`,
  ),
];

export interface LinkInput {
  readonly objects: readonly string[];
  /** Linked only where something needs them. */
  readonly runtime: readonly string[];
  /** Likewise, but searched first. */
  readonly faster?: readonly string[];
  /** Our own start, or the C library's. */
  readonly start?: string;
  readonly cpp: boolean;
}

export function link(input: LinkInput, output: string): string[] {
  const { faster = [] } = input;
  return [
    ...words("wasm-ld -m wasm32 --strip-all --threads=1"),
    "-z",
    `stack-size=${STACK_BYTES}`,
    "--stack-first",
    `-L${LIBRARIES}`,
    input.start ?? `${LIBRARIES}/crt1-command.o`,
    ...input.objects,
    "--start-lib",
    ...faster,
    ...input.runtime,
    "--end-lib",
    ...(input.cpp ? [...REPLACED.map((symbol) => `--wrap=${symbol}`), "-lc++", "-lc++abi"] : []),
    "--wrap=__floatscan",
    ...(faster.length > 0 ? SHORTENED.map((symbol) => `--wrap=${symbol}`) : []),
    ...EMULATION_LIBRARIES,
    "-lsetjmp",
    "-lc-printscan-long-double",
    "-lc",
    BUILTINS,
    "-o",
    output,
  ];
}
