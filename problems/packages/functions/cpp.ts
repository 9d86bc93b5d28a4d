/**
 * C++: lists are vectors. The grader is appended to the submission. The judge declares `dikast_parameters` with the
 * function's parameters, and `BINDING` is its scope. There are no partial specializations, which compile slowly, and no
 * concepts, because some submissions need C++17. `DIKAST_SIZES` is the number of parameters that are sizes of arrays.
 */
import { BINDING, CALLEE, type FunctionCode, REPLY } from "../../../protocol/model/functions/grader-contract.ts";
import {
  contains,
  isNode,
  kindOf,
  type Signature,
  type ValueType,
} from "../../../protocol/model/functions/signature.ts";
import { C_RUNTIME, nodeFunctions } from "./c-runtime.ts";
import { forNodes, PLACEHOLDER, spell, type Spelling, ZEROS } from "./types.ts";

const template =
  (name: string) =>
  (...parts: string[]): string =>
    `${name}<${parts.join(", ")}>`;

const TYPES: Spelling = {
  int: "int",
  long: "long long",
  float: "double",
  bool: "bool",
  string: "std::string",
  char: "char",
  ListNode: "ListNode*",
  TreeNode: "TreeNode*",
  list: template("std::vector"),
  map: template("std::map"),
  optional: template("std::optional"),
  tuple: (...parts) => template(parts.length === 2 ? "std::pair" : "std::tuple")(...parts),
};

/** Each has a `get`, which compiles for the types that can hold its values. */
const READERS: Spelling = {
  int: "dikast_number<int>",
  long: "dikast_number<long long>",
  float: "dikast_number<double>",
  bool: "dikast_number<bool>",
  string: "dikast_chars",
  char: "dikast_chars",
  ListNode: "dikast_linked",
  TreeNode: "dikast_tree",
  list: template("dikast_list"),
  map: template("dikast_map"),
  optional: template("dikast_optional"),
  tuple: template("dikast_tuple"),
};

const NODES = {
  ListNode: `struct ListNode {
    int val;
    ListNode* next;
    ListNode(int val = 0, ListNode* next = nullptr) : val(val), next(next) {}
};
`,
  TreeNode: `struct TreeNode {
    int val;
    TreeNode* left;
    TreeNode* right;
    TreeNode(int val = 0, TreeNode* left = nullptr, TreeNode* right = nullptr) : val(val), left(left), right(right) {}
};
`,
};

const typeOf = (type: ValueType): string => spell(type, TYPES).replaceAll("std::", "");

export function cppCode(signature: Signature): FunctionCode {
  const { name, parameters, result, inPlace } = signature;
  const list = parameters.map(
    (each) => `${typeOf(each.type)}${["list", "map"].includes(kindOf(each.type)) ? "&" : ""} ${each.name}`,
  );
  const declaration = `${inPlace ? "void" : typeOf(result)} ${name}(${list.join(", ")})`;
  const zero = ZEROS[kindOf(result)] ?? (isNode(kindOf(result)) ? "nullptr" : "{}");
  const starter = `#include <bits/stdc++.h>
using namespace std;

${forNodes(signature, NODES)}${declaration} {
    // ${PLACEHOLDER}${inPlace ? "" : `\n    return ${zero};`}
}
`;
  return { declaration, starter, grader: graderOf(signature), nodes: NODES };
}

/** The statements that read the arguments, call the function and describe its result. Sizes are passed as in C. */
function callOf({ parameters, result, inPlace }: Signature, sizes: "none" | "of-parameters" | "of-result-too"): string {
  const lines: string[] = [];
  const passed: string[] = [];
  const declare = (usual: string): string => {
    const index = passed.length;
    lines.push(
      `using dikast_type_${index} = decltype(dikast_parameter<${index}, ${usual}&>(${BINDING}::dikast_parameters));`,
      `auto& dikast_${index} = *new std::decay_t<dikast_type_${index}>();`,
    );
    passed.push(`static_cast<dikast_type_${index}>(dikast_${index})`);
    return `dikast_${index}`;
  };
  const declareSizes = ({ depth }: ValueType): string[] => Array.from({ length: depth }, () => declare("int"));
  for (const [index, { type }] of parameters.entries()) {
    const reader = spell(type, READERS);
    // A node may be declared inside the class, where the grader could not name it.
    const name = declare(contains(type, "ListNode") || contains(type, "TreeNode") ? "int" : spell(type, TYPES));
    const isSized = sizes !== "none" && type.depth > 0;
    const read = isSized
      ? `dikast_sized<${reader}>(${[name, ...declareSizes(type)].join(", ")})`
      : `(${reader}::get(${name}), ${name})`;
    lines.push(`[[maybe_unused]] auto& dikast_argument_${index} = ${read};`);
  }
  const filled = sizes === "of-result-too" ? declareSizes(result).map((name) => `dikast_place(${name})`) : [];
  lines.push(...filled.map((place) => `${place};`));
  lines.push(`if (dikast_kind == ${REPLY.uncallable}) return;`, "setvbuf(stdout, 0, _IOLBF, 0);");
  const call = `${CALLEE}(${passed.join(", ")})`;
  if (inPlace) lines.push(`${call};`, `dikast_writer::changed<${result.depth}>(dikast_argument_0);`);
  else if (filled.length === 0) lines.push(`dikast_writer::put(${call});`);
  else lines.push(`auto dikast_result = ${call};`, `dikast_writer::put(${["dikast_result", ...filled].join(", ")});`);
  return lines.join("\n    ");
}

/** `unsigned char` and `uint8_t` are one type, so only the signature tells a character from a small number. */
const bytesAreChars = (result: ValueType): boolean =>
  contains(result, "char") && !contains(result, "int") && !contains(result, "long");

function graderOf(signature: Signature): string {
  const sizeCount = signature.parameters.reduce((sum, { type }) => sum + type.depth, 0);
  return `#include <array>
#include <map>
#include <optional>
#include <string>
#include <tuple>
#include <type_traits>
#include <vector>
${C_RUNTIME}
constexpr bool dikast_bytes_are_chars = ${bytesAreChars(signature.result)};
${RUNTIME}
struct dikast_grader {
  static void dikast_run() {
    (void)sizeof &${BINDING}::dikast_parameters;
    dikast_int();
#if DIKAST_SIZES == 0
    ${callOf(signature, "none")}
#elif DIKAST_SIZES == ${sizeCount}
    ${callOf(signature, "of-parameters")}
#else
    ${callOf(signature, "of-result-too")}
#endif
  }
};
int main() { dikast_grader::dikast_run(); return dikast_reply(); }
`;
}

const RUNTIME = `template <int I, class Usual> Usual dikast_parameter(void (*)());
template <int I, class Usual, class First, class... Rest, class P = std::tuple_element_t<I, std::tuple<First, Rest...>>>
std::conditional_t<std::is_reference_v<P>, P, P&> dikast_parameter(void (*)(First, Rest...));
template <class T> void dikast_put_number(T v) {
  if constexpr (std::is_same_v<T, bool>) dikast_put_truth(v);
  else if constexpr (std::is_same_v<T, char> || (sizeof(T) == 1 && dikast_bytes_are_chars)) dikast_put_char(v);
  else if constexpr (std::is_same_v<T, __int128>) dikast_put_wide(v);
  else if constexpr (sizeof(T) > 8) dikast_put_extended(v);
  else if constexpr (std::is_floating_point_v<T>) dikast_put_double(v);
  else if constexpr (std::is_unsigned_v<T>) dikast_put_unsigned(v);
  else dikast_put_signed(v);
}
template <class N> void dikast_create(N** link) {
  int v = dikast_int();
  if constexpr (std::is_default_constructible_v<N>) *link = new N();
  else if constexpr (std::is_constructible_v<N, int>) *link = new N(v);
  else if constexpr (std::is_constructible_v<N, int, N*>) *link = new N(v, nullptr);
  else *link = new N(v, nullptr, nullptr);
  (*link)->val = v;
}
${Object.values(nodeFunctions("template <class N>", "N")).join("\n")}
template <class W> struct dikast_number {
  template <class T> static void get(T& a) {
    static_assert(std::is_arithmetic_v<T>);
    W v;
    dikast_read(&v, sizeof v);
    a = v;
    if constexpr (!std::is_same_v<T, W> && !(std::is_floating_point_v<T> && std::is_floating_point_v<W>))
      if (W(a) != v || (a < T()) != (v < W())) dikast_refuse();
  }
};
struct dikast_chars {
  static void get(std::string& a) { int n = dikast_int(); a.resize(n); dikast_read(&a[0], n); }
  static void get(char& a) { std::string s; get(s); a = s[0]; if (s.size() != 1) dikast_refuse(); }
  static void get(unsigned char& a) { get(reinterpret_cast<char&>(a)); }
  template <class T> static void get(T& a) { static_assert(!std::is_arithmetic_v<T>); a = dikast_string(); }
};
struct dikast_linked { template <class N> static void get(N*& a) { dikast_get_ListNode(&a); } };
struct dikast_tree { template <class N> static void get(N*& a) { dikast_get_TreeNode(&a); } };
template <class T> int& dikast_length(const T* array) { static std::map<const T*, int> all; return all[array]; }
template <class N> void dikast_set_size(N& size, int n) { size = n; if (int(size) != n) dikast_refuse(); }
template <class L, class T, class N> T*& dikast_sized(T*& a, N& size) { L::get(a); dikast_set_size(size, dikast_length(a)); return a; }
template <class L, class T, class N> T*& dikast_sized(N& size, T*& a) { return dikast_sized<L>(a, size); }
template <class L, class T, class N, class C> T*& dikast_sized(T*& a, N& rows, C& columns) {
  int n = dikast_length(dikast_sized<L>(a, rows));
  if constexpr (std::is_pointer_v<C>) {
    auto* all = new std::decay_t<decltype(*columns)>[n];
    for (int i = 0; i < n; i++) dikast_set_size(all[i], dikast_length(a[i]));
    columns = all;
  } else for (int i = 0; i < n; i++) {
    dikast_set_size(columns, dikast_length(a[i]));
    if (dikast_length(a[i]) != dikast_length(a[0])) dikast_refuse();
  }
  return a;
}
template <class N> N& dikast_place(N& size) { return size; }
template <class N> N& dikast_place(N*& size) { return *(size ? size : size = new N()); }
template <class E> struct dikast_list {
  template <class T> static void get(T*& a) {
    int n = dikast_int();
    auto* all = new std::remove_const_t<T>[n + 1]();
    for (int i = 0; i < n; i++) E::get(all[i]);
    dikast_length(a = all) = n;
  }
  template <class V, size_t N> static void get(std::array<V, N>& a) {
    std::vector<V> all;
    get(all);
    if (all.size() != N) dikast_refuse();
    else for (size_t i = 0; i < N; i++) a[i] = all[i];
  }
  template <class T> static void get(T& a) {
    using V = typename T::value_type;
    int n = dikast_int();
    constexpr bool is_span = std::is_trivially_copyable_v<T>;
    if constexpr (!is_span) a.resize(n);
    if constexpr (is_span) { V* all = new V[n](); for (int i = 0; i < n; i++) E::get(all[i]); a = T(all, n); }
    else if constexpr (std::is_same_v<V, bool>) for (auto&& each : a) { bool b; E::get(b); each = b; }
    else if constexpr (std::is_same_v<E, dikast_number<V>> && std::is_same_v<T, std::vector<V>>) { if (n > 0) dikast_read(a.data(), n * sizeof(V)); }
    else for (V& each : a) E::get(each);
  }
  template <class A, class B> static void get(std::pair<A, B>& a) {
    int n = dikast_int();
    if (n != 2) dikast_refuse();
    for (int i = 0; i < n; i++) i == 0 ? E::get(a.first) : E::get(a.second);
  }
};
template <class K, class V> struct dikast_map {
  template <class T> static void get(T& a) {
    for (int n = dikast_int(); n > 0; n--) { typename T::key_type key; K::get(key); V::get(a[key]); }
  }
};
template <class E> struct dikast_optional {
  template <class T> static void get(std::optional<T>& a) { if (dikast_int()) E::get(a.emplace()); }
};
template <class... E> struct dikast_tuple {
  template <class T> static void get(T& a) { dikast_int(); std::apply([](auto&... each) { (E::get(each), ...); }, a); }
  template <class T> static void get(std::vector<T>& a) { dikast_int(); (E::get(a.emplace_back()), ...); }
};
struct dikast_writer {
  struct Third {};
  struct Second : Third {};
  struct First : Second {};
  template <class T> static void put(const T& a) {
    if constexpr (std::is_arithmetic_v<T>) dikast_put_number(a);
    else if constexpr (std::is_enum_v<T>) dikast_put_number(static_cast<std::underlying_type_t<T>>(a));
    else if constexpr (std::is_same_v<T, std::vector<bool>::reference>) dikast_put_truth(bool(a));
    else if constexpr (std::is_convertible_v<T, const char*>) dikast_put_string(a);
    else if constexpr (std::is_convertible_v<T, std::string_view>) { std::string_view s = a; dikast_put_quoted(s.data(), s.size()); }
    else other(a, First());
  }
  template <class F> static void several(const void* a, int n, F put_one) {
    if (n < 0 || (!a && n > 0)) return dikast_put("null");
    dikast_put("[");
    for (int i = 0; i < n; i++) { if (i > 0) dikast_put(", "); put_one(i); }
    dikast_put("]");
  }
  template <class T> static void put(T* a, int n) { several(a, n, [&](int i) { put(a[i]); }); }
  template <class T, class N> static void put(T* a, int n, N* columns) { several(a, n, [&](int i) { put(a[i], columns ? columns[i] : 0); }); }
  template <int depth, class T> static void changed(const T& a) {
    if constexpr (depth > 0 && std::is_pointer_v<T>) several(a, dikast_length(a), [&](int i) { changed<depth - 1>(a[i]); });
    else put(a);
  }
  template <class T> static void all(const char* opening, const T& a) {
    dikast_put(opening);
    int i = 0;
    for (const auto& each : a) { if (i++) dikast_put(", "); put<typename T::value_type>(each); }
    dikast_put("]");
  }
  template <class N> static auto other(N* a, Second) -> decltype(void(a->next)) { dikast_put_ListNode(a); }
  template <class N> static auto other(N* a, First) -> decltype(void(a->left)) { dikast_put_TreeNode(a); }
  template <class T> static void other(const std::optional<T>& a, First) { if (a) put(*a); else dikast_put("null"); }
  template <class T> static auto other(const T& a, First) -> decltype(void(sizeof(typename T::mapped_type))) {
    dikast_put("{");
    int i = 0;
    for (const auto& each : a) { if (i++) dikast_put(", "); put(each.first); dikast_put(": "); put(each.second); }
    dikast_put("}");
  }
  template <class T> static auto other(const T& a, First) -> decltype(void(std::tuple_size<T>::value)) {
    dikast_put("[");
    int i = 0;
    std::apply([&](const auto&... each) { ((dikast_put(i++ ? ", " : ""), put(each)), ...); }, a);
    dikast_put("]");
  }
  template <class T> static auto other(const T& a, Second) -> decltype(void(sizeof(typename T::hasher))) { all("Set[", a); }
  template <class T> static auto other(const T& a, Third) -> decltype(void(a.begin())) { all("[", a); }
  template <class T> static auto other(T queue, Third) -> decltype(void(queue.front()), queue.pop()) {
    std::vector<typename T::value_type> items;
    for (; !queue.empty(); queue.pop()) items.push_back(queue.front());
    put(items);
  }
};`;
