/**
 * Java: a method of any class. The judge replaces `CALLEE` with the call, `BINDING` with the methods that read its
 * arguments and take its records apart, and `@ListNode@` and `@new ListNode@` with the submission's class and its
 * constructor.
 */
import {
  BINDING,
  CALLEE,
  type FunctionCode,
  GRADER_NAME,
  REPLY,
} from "../../../protocol/model/functions/grader-contract.ts";
import { kindOf, nodesOf, type Signature, type ValueType } from "../../../protocol/model/functions/signature.ts";
import { DESCRIBED_DEPTH_MAX, forNodes, MARK, PLACEHOLDER, spell, type Spelling, ZEROS } from "./types.ts";

const BOXES: Readonly<Record<string, string>> = {
  int: "Integer",
  long: "Long",
  double: "Double",
  boolean: "Boolean",
  char: "Character",
};
const boxed = (type: string): string => BOXES[type] ?? type;

const TYPES: Spelling = {
  int: "int",
  long: "long",
  float: "double",
  bool: "boolean",
  string: "String",
  char: "char",
  ListNode: "ListNode",
  TreeNode: "TreeNode",
  // Java has no arrays of generic types.
  list: (element) => (element.includes("<") ? `List<${element}>` : `${element}[]`),
  map: (key, value) => `Map<${boxed(key)}, ${boxed(value)}>`,
  optional: boxed,
  tuple: (first, ...others) => `List<${others.every((each) => each === first) ? boxed(first) : "Object"}>`,
};

const NODES = {
  ListNode: `class ListNode {
    int val;
    ListNode next;
    ListNode() {}
    ListNode(int val) { this.val = val; }
    ListNode(int val, ListNode next) { this.val = val; this.next = next; }
}
`,
  TreeNode: `class TreeNode {
    int val;
    TreeNode left, right;
    TreeNode() {}
    TreeNode(int val) { this.val = val; }
    TreeNode(int val, TreeNode left, TreeNode right) { this.val = val; this.left = left; this.right = right; }
}
`,
};

/** LeetCode has JavaFX's class of this name. */
const PAIR = `class Pair<K, V> extends java.util.AbstractMap.SimpleImmutableEntry<K, V> {
  Pair(K key, V value) { super(key, value); }
  public int hashCode() { return 1000003 * java.util.Objects.hashCode(getKey()) + java.util.Objects.hashCode(getValue()); }
}
`;

const typeOf = (type: ValueType): string => spell(type, TYPES);

export function javaCode(signature: Signature): FunctionCode {
  const { name, parameters, result, inPlace } = signature;
  const list = parameters.map((each) => `${typeOf(each.type)} ${each.name}`);
  const declaration = `public static ${inPlace ? "void" : typeOf(result)} ${name}(${list.join(", ")})`;
  const zero = typeOf(result).endsWith("[]")
    ? `new ${typeOf(result).replace("[]", "[0]")}`
    : (ZEROS[kindOf(result)] ?? "null");
  const starter = `import java.util.*;

${forNodes(signature, NODES)}class Solution {
    ${declaration} {
        // ${PLACEHOLDER}${inPlace ? "" : `\n        return ${zero};`}
    }
}
`;
  return { declaration, starter, grader: graderOf(signature), nodes: NODES, modules: { "Pair.java": PAIR } };
}

const NODE_METHODS = {
  ListNode: `  static @ListNode@ dikast_ListNode() {
    @ListNode@ head = null, last = null;
    int size = dikast_int();
    for (int n = size < 0 ? ~size : size; n > 0; n--) {
      @ListNode@ node = @new ListNode@(dikast_int());
      if (last == null) head = node; else last.next = node;
      made.add(last = node);
    }
    @ListNode@ rest = size < 0 ? (@ListNode@) made.get(dikast_int()) : null;
    if (last == null) return rest;
    last.next = rest;
    return head;
  }
  static void putListNode(@ListNode@ node) {
    @ListNode@ mark = null;
    int pos = 0;
    text.append("ListNode[");
    for (int i = 0; node != null && node != mark; node = node.next, i++) {
      if ((i & i - 1) == 0) { mark = node; pos = i; }
      if (i > 0) text.append(", ");
      put(node.val, ${DESCRIBED_DEPTH_MAX});
    }
    text.append(']');
    if (node != null) text.append(", pos = ").append(pos);
  }`,
  TreeNode: `  static @TreeNode@ dikast_TreeNode() {
    int size = dikast_int();
    @TreeNode@[] nodes = new @TreeNode@[(size < 0 ? ~size : size) + 1];
    for (int i = 0, count = 0; i < nodes.length - 1; i++) {
      if (dikast_int() == 0) continue;
      @TreeNode@ node = nodes[count++] = @new TreeNode@(dikast_int());
      made.add(node);
      if (i % 2 == 1) nodes[i / 2].left = node; else if (i > 0) nodes[i / 2 - 1].right = node;
    }
    return size < 0 ? (@TreeNode@) made.get(dikast_int()) : nodes[0];
  }
  static int count(@TreeNode@ node, Object mark, int depth) {
    if (node == null) return 0;
    if (node == mark) reply(${REPLY.cycle}, "");
    if ((depth & depth - 1) == 0) mark = node;
    return 1 + count(node.left, mark, depth + 1) + count(node.right, mark, depth + 1);
  }
  static void putTreeNode(@TreeNode@ root) {
    int left = count(root, null, 0), size = 1;
    @TreeNode@[] nodes = new @TreeNode@[2 * left + 1];
    nodes[0] = root;
    text.append("TreeNode[");
    for (int i = 0; left > 0; i++) {
      if (i > 0) text.append(", ");
      if (nodes[i] == null) { text.append("null"); continue; }
      put(nodes[i].val, ${DESCRIBED_DEPTH_MAX});
      nodes[size++] = nodes[i].left;
      nodes[size++] = nodes[i].right;
      left--;
    }
    text.append(']');
  }`,
};

const putArray = (element: string, each: string): string =>
  `else if (v instanceof ${element}[] a) { text.append('['); for (int i = 0; i < a.length; i++) { if (i > 0) text.append(", "); ${each}; } text.append(']'); }`;

function graderOf(signature: Signature): string {
  return String.raw`@SuppressWarnings("unchecked") public class ${GRADER_NAME} {
  static final java.io.PrintStream out = System.out;
  static final java.lang.StringBuilder text = new java.lang.StringBuilder();
  static final java.util.ArrayList<Object> made = new java.util.ArrayList<>();
  static byte[] data;
  static int at;
  static Object kept;
  static void load(int n) throws java.io.IOException { data = new byte[n]; at = 0; System.in.readNBytes(data, 0, n); }
  static void reply(int kind, String body) {
    byte[] bytes = body.getBytes(java.nio.charset.StandardCharsets.UTF_8);
    int n = bytes.length;
    for (int b : new int[] {${MARK}, kind, n, n >> 8, n >> 16, n >> 24}) out.write(b);
    out.write(bytes, 0, n);
    out.flush();
    System.exit(0);
  }
  static void require(boolean fits) { if (!fits) reply(${REPLY.uncallable}, ""); }
  static int dikast_int() {
    byte[] b = data;
    int i = at;
    at = i + 4;
    return b[i] & 255 | (b[i + 1] & 255) << 8 | (b[i + 2] & 255) << 16 | b[i + 3] << 24;
  }
  static long dikast_long() { return dikast_int() & 0xffffffffL | (long) dikast_int() << 32; }
  static double dikast_double() { return java.lang.Double.longBitsToDouble(dikast_long()); }
  static float dikast_float() { return (float) dikast_double(); }
  static boolean dikast_boolean() { return data[at++] != 0; }
  static String dikast_string() {
    int n = dikast_int();
    at += n;
    return new String(data, at - n, n, java.nio.charset.StandardCharsets.UTF_8);
  }
  static char dikast_char() { String s = dikast_string(); require(s.length() == 1); return s.charAt(0); }
  ${["short", "int", "long", "float", "double"].map((type) => `static ${type} dikast_as_${type}(long v) { require((long) (${type}) v == v); return (${type}) v; }`).join("\n  ")}
  static <T> T dikast_second(int first, T second) { return second; }
  static void dikast_skipped(int line) { System.err.println("Skipped as trial code: line " + line); }
  static <T> T dikast_keep(T v) { kept = v; return v; }
${forNodes(signature, NODE_METHODS)}${BINDING}
  static void putString(String s) {
    text.append('"');
    for (int i = 0; i < s.length(); i++) {
      char c = s.charAt(i);
      if (c == '"' || c == '\\') text.append('\\').append(c);
      else if (c == '\n') text.append("\\n");
      else if (c >= 0xd800 && c < 0xe000) text.append('\\').append('u').append(java.lang.Integer.toHexString(c));
      else text.append(c);
    }
    text.append('"');
  }
  static void put(Object v, int depth) {
    if (depth > ${DESCRIBED_DEPTH_MAX}) text.append("...");
    else if (v instanceof java.lang.Integer n) text.append(n.intValue());
    else if (v instanceof java.lang.Float n) text.append(n.doubleValue());
    else if (v instanceof java.math.BigDecimal n) text.append(n.toPlainString());
    else if (v == null || v instanceof java.lang.Number || v instanceof java.lang.Boolean) text.append(v);
    else if (v instanceof java.lang.CharSequence || v instanceof java.lang.Character) putString(v.toString());
    ${nodesOf(signature)
      .map((node) => `else if (v instanceof @${node}@ node) put${node}(node);`)
      .join("\n    ")}
    ${["int", "long", "double", "boolean"].map((type) => putArray(type, "text.append(a[i])")).join("\n    ")}
    ${["Object", "char", "float", "short", "byte"].map((type) => putArray(type, "put(a[i], depth + 1)")).join("\n    ")}
    else if (v instanceof java.util.Collection<?> all) {
      if (v instanceof java.util.Set && !(v instanceof java.util.SortedSet)) text.append("Set");
      put(all.toArray(), depth);
    } else if (v instanceof java.util.Map<?, ?> map) {
      text.append('{');
      int i = 0;
      for (var each : map.entrySet()) { if (i++ > 0) text.append(", "); put(each.getKey(), depth + 1); text.append(": "); put(each.getValue(), depth + 1); }
      text.append('}');
    } else if (v instanceof java.util.Map.Entry<?, ?> pair) put(new Object[] {pair.getKey(), pair.getValue()}, depth);
    else if (v instanceof java.util.stream.BaseStream<?, ?> stream) {
      var all = new java.util.ArrayList<Object>();
      for (var each = stream.iterator(); each.hasNext(); ) all.add(each.next());
      put(all, depth);
    } else if (v instanceof java.util.Optional<?> optional) put(optional.orElse(null), depth + 1);
    ${["Int", "Long", "Double"].map((type) => `else if (v instanceof java.util.Optional${type} o) put(o.isPresent() ? o.getAs${type}() : null, depth);`).join("\n    ")}
    else if (dikast_members(v) != null) put(dikast_members(v), depth);
    else text.append('<').append(v.getClass().getName()).append('>');
  }
  public static void main(String[] dikast_args) throws Throwable {
    System.setOut(new java.io.PrintStream(out, true, "UTF-8") { public void close() { flush(); } });
    load(4);
    load(dikast_int());
    ${signature.inPlace ? "" : "kept = "}${CALLEE};
    put(kept, 0);
    reply(${REPLY.described}, text.toString());
  }
}
`;
}
