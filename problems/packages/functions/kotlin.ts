/** Kotlin: a top-level function or a member. The judge completes the grader as it does Java's. */
import {
  BINDING,
  CALLEE,
  type FunctionCode,
  GRADER_NAME,
  REPLY,
} from "../../../protocol/model/functions/grader-contract.ts";
import {
  kindOf,
  mayBeNull,
  nodesOf,
  type Signature,
  type ValueType,
} from "../../../protocol/model/functions/signature.ts";
import { DESCRIBED_DEPTH_MAX, forNodes, MARK, partsOf, PLACEHOLDER, spell, type Spelling, ZEROS } from "./types.ts";

const PRIMITIVES = ["Int", "Long", "Double", "Boolean", "Char", "Float", "Short"];
const TUPLES: Readonly<Record<number, string>> = { 2: "Pair", 3: "Triple" };

const TYPES: Spelling = {
  int: "Int",
  long: "Long",
  float: "Double",
  bool: "Boolean",
  string: "String",
  char: "Char",
  ListNode: "ListNode?",
  TreeNode: "TreeNode?",
  list: (element) => (PRIMITIVES.includes(element) ? `${element}Array` : `Array<${element}>`),
  map: (key, value) => `Map<${key}, ${value}>`,
  optional: (type) => `${type}?`,
  tuple: (...parts) => (parts.length in TUPLES ? `${TUPLES[parts.length]}<${parts.join(", ")}>` : "List<Any?>"),
};

const VAL = "`val`";
const NODES = {
  ListNode: `class ListNode(var ${VAL}: Int = 0, var next: ListNode? = null)\n`,
  TreeNode: `class TreeNode(var ${VAL}: Int = 0, var left: TreeNode? = null, var right: TreeNode? = null)\n`,
};

const typeOf = (type: ValueType): string => spell(type, TYPES);

function zeroOf(type: ValueType): string {
  const [kind, parts] = [kindOf(type), partsOf(type)];
  if (mayBeNull(type)) return "null";
  if (kind === "tuple") return `${TUPLES[parts.length] ?? "listOf"}(${parts.map(zeroOf).join(", ")})`;
  if (kind === "map") return "mapOf()";
  return ZEROS[kind] ?? (typeOf(type).startsWith("Array") ? "arrayOf()" : `${typeOf(type)}(0)`);
}

export function kotlinCode(signature: Signature): FunctionCode {
  const { name, parameters, result, inPlace } = signature;
  const list = parameters.map(
    (each) => `${each.name}: ${inPlace && kindOf(each.type) === "map" ? "Mutable" : ""}${typeOf(each.type)}`,
  );
  const declaration = `fun ${name}(${list.join(", ")})${inPlace ? "" : `: ${typeOf(result)}`}`;
  const ending = inPlace ? "" : `    return ${zeroOf(result)}\n`;
  const starter = `${forNodes(signature, NODES)}${declaration} {\n    // ${PLACEHOLDER}\n${ending}}\n`;
  return { declaration, starter, grader: graderOf(signature), nodes: NODES };
}

const NODE_FUNCTIONS = {
  ListNode: `  private fun dikast_ListNode(): @ListNode@? {
    var head: @ListNode@? = null
    var last = head
    val size = dikast_int()
    for (i in 1..(if (size < 0) size.inv() else size)) {
      val node = @new ListNode@(dikast_int())
      if (last == null) head = node else last.next = node
      last = node
      dikast_made.add(node)
    }
    val rest = if (size < 0) dikast_made[dikast_int()] as @ListNode@ else null
    if (last == null) return rest
    last.next = rest
    return head
  }
  private fun dikast_put_ListNode(head: @ListNode@?) {
    val values = java.util.ArrayList<Any?>()
    var mark: Any? = null
    var node = head
    var pos = 0
    while (node != null && node !== mark) {
      if (values.size and values.size - 1 == 0) { mark = node; pos = values.size }
      values.add(node.${VAL})
      node = node.next
    }
    dikast_put_all("ListNode[", values.iterator(), 0)
    if (node != null) dikast_add(", pos = " + pos)
  }`,
  TreeNode: `  private fun dikast_TreeNode(): @TreeNode@? {
    val nodes = java.util.ArrayList<@TreeNode@>()
    val size = dikast_int()
    for (i in 0..(if (size < 0) size.inv() else size) - 1) {
      if (dikast_int() == 0) continue
      val node = @new TreeNode@(dikast_int())
      nodes.add(node)
      dikast_made.add(node)
      if (i % 2 == 1) nodes[i / 2].left = node else if (i > 0) nodes[i / 2 - 1].right = node
    }
    if (size < 0) return dikast_made[dikast_int()] as @TreeNode@
    return if (nodes.isEmpty()) null else nodes[0]
  }
  private fun dikast_count(node: @TreeNode@?, mark: Any?, depth: Int): Int {
    if (node == null) return 0
    if (node === mark) dikast_reply(${REPLY.cycle}, "")
    val next = if (depth and depth - 1 == 0) node else mark
    return 1 + dikast_count(node.left, next, depth + 1) + dikast_count(node.right, next, depth + 1)
  }
  private fun dikast_put_TreeNode(root: @TreeNode@) {
    val values = java.util.ArrayList<Any?>()
    val nodes = java.util.ArrayList<@TreeNode@?>()
    nodes.add(root)
    var left = dikast_count(root, null, 0)
    while (left > 0) {
      val node = nodes[values.size]
      values.add(node?.${VAL})
      if (node != null) { nodes.add(node.left); nodes.add(node.right); left-- }
    }
    dikast_put_all("TreeNode[", values.iterator(), 0)
  }`,
};

function graderOf(signature: Signature): string {
  return String.raw`object ${GRADER_NAME} {
  private val dikast_out = System.out
  private val dikast_text = java.lang.StringBuilder()
  private var dikast_data = ByteArray(0)
  private val dikast_made = java.util.ArrayList<Any>()
  private var dikast_at = 0
  private var dikast_kept: Any? = null
  fun dikast_load(n: Int) { dikast_data = ByteArray(n); dikast_at = 0; java.io.DataInputStream(System.${"`in`"}).readFully(dikast_data) }
  fun dikast_reply(kind: Int, body: String): Nothing {
    val bytes = body.toByteArray()
    val n = bytes.size
    for (b in intArrayOf(${MARK}, kind, n, n shr 8, n shr 16, n shr 24)) dikast_out.write(b)
    dikast_out.write(bytes, 0, n)
    dikast_out.flush()
    kotlin.system.exitProcess(0)
  }
  fun dikast_refuse(): Nothing = dikast_reply(${REPLY.uncallable}, "")
  fun dikast_int(): Int {
    val b = dikast_data
    val i = dikast_at
    dikast_at = i + 4
    return (b[i].toInt() and 255) or (b[i + 1].toInt() and 255 shl 8) or (b[i + 2].toInt() and 255 shl 16) or (b[i + 3].toInt() shl 24)
  }
  fun dikast_long(): Long = (dikast_int().toLong() and 0xffffffffL) or (dikast_int().toLong() shl 32)
  fun dikast_double(): Double = java.lang.Double.longBitsToDouble(dikast_long())
  fun dikast_float(): Float = dikast_double().toFloat()
  fun dikast_boolean(): Boolean = dikast_data[dikast_at++].toInt() != 0
  fun dikast_string(): String { val n = dikast_int(); dikast_at += n; return String(dikast_data, dikast_at - n, n) }
  fun dikast_char(): Char { val s = dikast_string(); return if (s.length == 1) s[0] else dikast_refuse() }
  ${["Short", "Int", "Long", "Float", "Double"].map((type) => `fun dikast_as_${type.toLowerCase()}(v: Long): ${type} = if (v.to${type}().toLong() == v) v.to${type}() else dikast_refuse()`).join("\n  ")}
  fun <T> dikast_second(first: Int, second: T): T = second
  fun dikast_skipped(line: Int) { System.err.println("Skipped as trial code: line " + line) }
  @Suppress("UNCHECKED_CAST") fun <T> dikast_unchecked(v: Any?): T = v as T
  inline fun <reified T> dikast_guard(line: Int, value: () -> T): T = try { value() } catch (error: Exception) {
    dikast_skipped(line)
    dikast_unchecked<T>(arrayOf<Any>(0, 0L, 0.0, 0f, false, ' ', 0.toShort(), 0.toByte()).firstOrNull { it is T })
  }
  fun <T> dikast_keep(v: T): T { dikast_kept = v; return v }
${forNodes(signature, NODE_FUNCTIONS)}
${BINDING}
  fun dikast_add(s: String) { dikast_text.append(s) }
  fun dikast_put_string(s: String) {
    dikast_add("\"")
    for (c in s) {
      if (c == '"' || c == '\\') dikast_add("\\")
      if (c == '\n') dikast_add("\\n")
      else if (c.code in 0xd800..0xdfff) dikast_add("\\u" + java.lang.Integer.toHexString(c.code))
      else dikast_text.append(c)
    }
    dikast_add("\"")
  }
  fun dikast_put_all(opening: String, all: kotlin.collections.Iterator<*>, depth: Int) {
    dikast_add(opening)
    while (all.hasNext()) { dikast_put(all.next(), depth + 1); if (all.hasNext()) dikast_add(", ") }
    dikast_add("]")
  }
  fun dikast_put(v: Any?, depth: Int) {
    if (depth > ${DESCRIBED_DEPTH_MAX}) return dikast_add("...")
    when (v) {
      is Int -> dikast_text.append(v)
      is Float -> dikast_add(v.toDouble().toString())
      is java.math.BigDecimal -> dikast_add(v.toPlainString())
      null, is kotlin.Number, is Boolean, is UInt, is ULong -> dikast_add(v.toString())
      is CharSequence, is Char -> dikast_put_string(v.toString())
      is Unit -> dikast_reply(${REPLY.nothing}, "")
      ${nodesOf(signature)
        .map((node) => `is @${node}@ -> dikast_put_${node}(v)`)
        .join("\n      ")}
      is kotlin.collections.Set<*> -> dikast_put_all(if (v is java.util.SortedSet<*>) "[" else "Set[", v.iterator(), depth)
      ${[...PRIMITIVES.map((type) => `${type}Array`), "ByteArray", "Array<*>", "Iterable<*>", "kotlin.sequences.Sequence<*>"].map((type) => `is ${type} -> dikast_put_all("[", v.iterator(), depth)`).join("\n      ")}
      is kotlin.Pair<*, *> -> dikast_put(arrayOf(v.first, v.second), depth)
      is kotlin.Triple<*, *, *> -> dikast_put(arrayOf(v.first, v.second, v.third), depth)
      is kotlin.collections.Map<*, *> -> {
        dikast_add("{")
        var i = 0
        for (each in v.entries) { if (i++ > 0) dikast_add(", "); dikast_put(each.key, depth + 1); dikast_add(": "); dikast_put(each.value, depth + 1) }
        dikast_add("}")
      }
      else -> if (dikast_members(v) != null) dikast_put(dikast_members(v), depth) else dikast_add("<" + v.javaClass.name + ">")
    }
  }
  @JvmStatic fun main(dikast_args: Array<String>) {
    System.setOut(object : java.io.PrintStream(dikast_out, true, "UTF-8") { override fun close() { flush() } })
    dikast_load(4)
    dikast_load(dikast_int())
    ${signature.inPlace ? "" : "dikast_kept = "}${CALLEE}
    dikast_put(dikast_kept, 0)
    dikast_reply(${REPLY.described}, dikast_text.toString())
  }
}
`;
}
