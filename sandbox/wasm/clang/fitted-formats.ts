/** Prologues that tell `printf` and `scanf` the sizes of their arguments (`runtime/formats.cc`). */

const DECLARATIONS = `int __fitted_fprintf(const char*, FILE*, const char*, ...);
int __fitted_snprintf(const char*, char*, size_t, const char*, ...);
int __fitted_fscanf(const char*, FILE*, const char*, ...);
int __fitted_sscanf(const char*, const char*, const char*, ...);`;

/** Each function with its parameters before the format, and the runtime's function with its arguments. */
const FUNCTIONS = [
  ["printf", "", "fprintf", "stdout"],
  ["fprintf", "FILE* file, ", "fprintf", "file"],
  ["sprintf", "char* to, ", "snprintf", "to, __INT_MAX__"],
  ["snprintf", "char* to, size_t room, ", "snprintf", "to, room"],
  ["scanf", "", "fscanf", "stdin"],
  ["fscanf", "FILE* file, ", "fscanf", "file"],
  ["sscanf", "const char* from, ", "sscanf", "from"],
] as const;

export const FITTED_FORMATS = `#pragma GCC system_header
#include <cstdio>
#include <cstring>
extern "C" { ${DECLARATIONS} }
template <class T, bool = __is_integral(T) || __is_enum(T)> struct dikast_size { static constexpr char value = 1; };
template <class T> struct dikast_size<T, true> { static constexpr char value = sizeof(T) <= 4 ? 4 : 8; };
template <class T> struct dikast_size<T*, false> : dikast_size<T> {};
${FUNCTIONS.map(
  ([
    name,
    parameters,
    target,
    args,
  ]) => `template <class... A> int dikast_${name}(${parameters}const char* format, A... values) {
  const char sizes[] = {dikast_size<A>::value..., 0};
  return __fitted_${target}(sizes, ${args}, format, values...);
}
namespace std { using ::dikast_${name}; }
#define ${name}(...) dikast_${name}(__VA_ARGS__)
`,
).join("")}`;

/** C has no parameter packs. Arguments after these must match the format. */
const PLACES = Array.from({ length: 24 }, (_, index) => `a${index}`);
const SIZES = Object.entries({ int: 4, long: 4, "long long": 8 }).flatMap(([type, size]) =>
  [type, `${type}*`].map((each) => `${each}: ${size}, unsigned ${each}: ${size}`),
);

export const FITTED_FORMATS_C = `#pragma GCC system_header
#include <stdio.h>
${DECLARATIONS}
#define dikast_size(value) _Generic(1 ? (value) : 0, ${SIZES.join(", ")}, default: 1)
#define dikast_first(format, ${PLACES.join()}, ...) (const char[]){${PLACES.map((each) => `dikast_size(${each})`).join()}, 0}
#define dikast_sizes(...) dikast_first(__VA_ARGS__${", 0".repeat(PLACES.length + 1)})
${FUNCTIONS.map(([name, parameters, target, args]) => {
  const names = parameters.match(/\w+, /g)?.join("") ?? "";
  return `#define ${name}(${names}...) __fitted_${target}(dikast_sizes(__VA_ARGS__), ${args}, __VA_ARGS__)\n`;
}).join("")}`;
