/** C++: lists are vectors. The grader is appended to the submission, because a single file compiles fastest. */
import { CALLEE, type FunctionCode } from "../../model/functions/grader-contract.ts";
import type { Signature, ValueType } from "../../model/functions/signature.ts";
import { BLOCK_READER } from "./c.ts";
import { PLACEHOLDER, ZEROS } from "./types.ts";

const SCALARS = { int: "int", long: "long long", float: "double", bool: "bool", string: "std::string" };

const fullTypeOf = ({ scalar, depth }: ValueType): string =>
  "std::vector<".repeat(depth) + SCALARS[scalar] + ">".repeat(depth);
const typeOf = (type: ValueType): string => fullTypeOf(type).replaceAll("std::", "");

export function cppCode({ name, parameters, result }: Signature): FunctionCode {
  const list = parameters.map((each) => `${typeOf(each.type)}${each.type.depth > 0 ? "&" : ""} ${each.name}`);
  const declaration = `${typeOf(result)} ${name}(${list.join(", ")})`;
  const starter = `#include <bits/stdc++.h>
using namespace std;

${declaration} {
    // ${PLACEHOLDER}
    return ${result.depth > 0 ? "{}" : ZEROS[result.scalar]};
}
`;
  const grader = `#include <stdio.h>
#include <stdlib.h>
#include <string>
#include <type_traits>
#include <vector>
${BLOCK_READER}
template <class T> void dikast_get(T& a) {
  if constexpr (std::is_arithmetic_v<T>) dikast_read(&a, sizeof a);
  else {
    using E = typename T::value_type;
    int n = dikast_length();
    a.resize(n);
    if constexpr (std::is_same_v<E, bool>) for (int i = 0; i < n; i++) { bool b; dikast_get(b); a[i] = b; }
    else if constexpr (std::is_arithmetic_v<E>) { if (n > 0) dikast_read(a.data(), n * sizeof(E)); }
    else for (E& each : a) dikast_get(each);
  }
}
template <class T> void dikast_put(const T& a) {
  if constexpr (std::is_arithmetic_v<T>) fwrite(&a, sizeof a, 1, stdout);
  else {
    using E = typename T::value_type;
    int n = a.size();
    dikast_put(n);
    if constexpr (std::is_arithmetic_v<E> && !std::is_same_v<E, bool>) { if (n > 0) fwrite(a.data(), sizeof(E), n, stdout); }
    else for (int i = 0; i < n; i++) dikast_put<E>(a[i]);
  }
}
int main() {
  dikast_length();
  ${parameters.map(({ type }, index) => `${fullTypeOf(type)} dikast_${index}; dikast_get(dikast_${index});`).join("\n  ")}
  setvbuf(stdout, 0, _IOLBF, 0);
  ${fullTypeOf(result)} dikast_result = ${CALLEE}(${parameters.map((_, index) => `dikast_${index}`).join(", ")});
  fflush(stdout);
  setvbuf(stdout, 0, _IOFBF, 0);
  fwrite(dikast_header, 1, sizeof dikast_header, stdout);
  dikast_put(dikast_result);
  fflush(stdout);
  exit(0);
}
`;
  return { declaration, starter, grader };
}
