/** Kotlin: a top-level function or a member, with arrays for lists. */
import { CALLEE, type FunctionCode, GRADER_NAME } from "../../model/functions/grader-contract.ts";
import { elementOf, type Signature, type ValueType } from "../../model/functions/signature.ts";
import { listsIn, listsRead, PLACEHOLDER, readArguments, readerOf, VALUE_HEADER, writerOf, ZEROS } from "./types.ts";

const SCALARS = { int: "Int", long: "Long", float: "Double", bool: "Boolean", string: "String" };

const isPrimitiveArray = ({ scalar, depth }: ValueType): boolean => depth === 1 && scalar !== "string";

function typeOf(type: ValueType): string {
  if (type.depth === 0) return SCALARS[type.scalar];
  return isPrimitiveArray(type) ? `${SCALARS[type.scalar]}Array` : `Array<${typeOf(elementOf(type))}>`;
}

function zeroOf(type: ValueType): string {
  if (type.depth === 0) return ZEROS[type.scalar];
  return isPrimitiveArray(type) ? `${SCALARS[type.scalar].toLowerCase()}ArrayOf()` : "arrayOf()";
}

const listReader = (type: ValueType): string =>
  `  fun ${readerOf(type)}(): ${typeOf(type)} = ${typeOf(type)}(dikast_read_int0()) { ${readerOf(elementOf(type))}() }`;

const listWriter = (type: ValueType): string =>
  `  fun ${writerOf(type)}(a: ${typeOf(type)}) { dikast_write_int0(a.size); for (each in a) ${writerOf(elementOf(type))}(each) }`;

export function kotlinCode(signature: Signature): FunctionCode {
  const { name, parameters, result } = signature;
  const list = parameters.map((each) => `${each.name}: ${typeOf(each.type)}`);
  const declaration = `fun ${name}(${list.join(", ")}): ${typeOf(result)}`;
  const starter = `${declaration} {\n    // ${PLACEHOLDER}\n    return ${zeroOf(result)}\n}\n`;
  const grader = `object ${GRADER_NAME} {
  private var data = ByteArray(0)
  private var at = 0
  fun dikast_load(n: Int) { data = ByteArray(n); at = 0; java.io.DataInputStream(System.\`in\`).readFully(data) }
  fun dikast_read_int0(): Int {
    val b = data
    val i = at
    at = i + 4
    return (b[i].toInt() and 255) or (b[i + 1].toInt() and 255 shl 8) or (b[i + 2].toInt() and 255 shl 16) or (b[i + 3].toInt() shl 24)
  }
  fun dikast_read_long0(): Long = (dikast_read_int0().toLong() and 0xffffffffL) or (dikast_read_int0().toLong() shl 32)
  fun dikast_read_float0(): Double = java.lang.Double.longBitsToDouble(dikast_read_long0())
  fun dikast_read_bool0(): Boolean = data[at++].toInt() != 0
  fun dikast_read_string0(): String { val n = dikast_read_int0(); at += n; return String(data, at - n, n) }
  fun dikast_put(b: Int) { if (at == data.size) data = java.util.Arrays.copyOf(data, 2 * at); data[at++] = b.toByte() }
  fun dikast_write_int0(v: Int) { dikast_put(v); dikast_put(v shr 8); dikast_put(v shr 16); dikast_put(v shr 24) }
  fun dikast_write_long0(v: Long) { dikast_write_int0(v.toInt()); dikast_write_int0((v shr 32).toInt()) }
  fun dikast_write_float0(v: Double) { dikast_write_long0(java.lang.Double.doubleToLongBits(v)) }
  fun dikast_write_bool0(v: Boolean) { dikast_put(if (v) 1 else 0) }
  fun dikast_write_string0(v: String) { val bytes = v.toByteArray(); dikast_write_int0(bytes.size); for (b in bytes) dikast_put(b.toInt()) }
${listsRead(signature).map(listReader).join("\n")}
${listsIn([result]).map(listWriter).join("\n")}
  @JvmStatic fun main(args: Array<String>) {
    val out = System.out
    System.setOut(object : java.io.PrintStream(out, true, "UTF-8") { override fun close() { flush() } })
    dikast_load(4)
    dikast_load(dikast_read_int0())
    val result: ${typeOf(result)} = ${CALLEE}(${readArguments(signature)})
    data = ByteArray(64)
    at = 0
    for (b in intArrayOf(${VALUE_HEADER})) dikast_put(b)
    ${writerOf(result)}(result)
    out.write(data, 0, at)
    out.flush()
  }
}
`;
  return { declaration, starter, grader };
}
