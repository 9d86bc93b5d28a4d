/** Java: a method of any class, with arrays for lists. */
import { CALLEE, type FunctionCode, GRADER_NAME } from "../../model/functions/grader-contract.ts";
import { elementOf, type Signature, type ValueType } from "../../model/functions/signature.ts";
import { listsIn, listsRead, PLACEHOLDER, readArguments, readerOf, VALUE_HEADER, writerOf, ZEROS } from "./types.ts";

const SCALARS = { int: "int", long: "long", float: "double", bool: "boolean", string: "String" };

const typeOf = ({ scalar, depth }: ValueType): string => SCALARS[scalar] + "[]".repeat(depth);
const newArray = (type: ValueType, length: string): string => `new ${typeOf(type).replace("[]", `[${length}]`)}`;

const listReader = (type: ValueType): string => `  static ${typeOf(type)} ${readerOf(type)}() {
    ${typeOf(type)} a = ${newArray(type, "dikast_read_int0()")};
    for (int i = 0; i < a.length; i++) a[i] = ${readerOf(elementOf(type))}();
    return a;
  }`;

const listWriter = (type: ValueType): string => `  static void ${writerOf(type)}(${typeOf(type)} a) {
    dikast_write_int0(a == null ? -1 : a.length);
    if (a != null) for (${typeOf(elementOf(type))} each : a) ${writerOf(elementOf(type))}(each);
  }`;

export function javaCode(signature: Signature): FunctionCode {
  const { name, parameters, result } = signature;
  const list = parameters.map((each) => `${typeOf(each.type)} ${each.name}`);
  const declaration = `public static ${typeOf(result)} ${name}(${list.join(", ")})`;
  const starter = `import java.util.*;

class Solution {
    ${declaration} {
        // ${PLACEHOLDER}
        return ${result.depth > 0 ? newArray(result, "0") : ZEROS[result.scalar]};
    }
}
`;
  const grader = `public class ${GRADER_NAME} {
  static byte[] data;
  static int at;
  static void load(int n) throws java.io.IOException { data = new byte[n]; at = 0; System.in.readNBytes(data, 0, n); }
  static int dikast_read_int0() {
    byte[] b = data;
    int i = at;
    at = i + 4;
    return b[i] & 255 | (b[i + 1] & 255) << 8 | (b[i + 2] & 255) << 16 | b[i + 3] << 24;
  }
  static long dikast_read_long0() { return dikast_read_int0() & 0xffffffffL | (long) dikast_read_int0() << 32; }
  static double dikast_read_float0() { return java.lang.Double.longBitsToDouble(dikast_read_long0()); }
  static boolean dikast_read_bool0() { return data[at++] != 0; }
  static String dikast_read_string0() {
    int n = dikast_read_int0();
    at += n;
    return new String(data, at - n, n, java.nio.charset.StandardCharsets.UTF_8);
  }
  static void put(int b) {
    if (at == data.length) data = java.util.Arrays.copyOf(data, 2 * at);
    data[at++] = (byte) b;
  }
  static void dikast_write_int0(int v) { put(v); put(v >> 8); put(v >> 16); put(v >> 24); }
  static void dikast_write_long0(long v) { dikast_write_int0((int) v); dikast_write_int0((int) (v >> 32)); }
  static void dikast_write_float0(double v) { dikast_write_long0(java.lang.Double.doubleToLongBits(v)); }
  static void dikast_write_bool0(boolean v) { put(v ? 1 : 0); }
  static void dikast_write_string0(String v) {
    if (v == null) { dikast_write_int0(-1); return; }
    byte[] bytes = v.getBytes(java.nio.charset.StandardCharsets.UTF_8);
    dikast_write_int0(bytes.length);
    for (byte b : bytes) put(b);
  }
${listsRead(signature).map(listReader).join("\n")}
${listsIn([result]).map(listWriter).join("\n")}
  public static void main(String[] args) throws Throwable {
    java.io.PrintStream out = System.out;
    System.setOut(new java.io.PrintStream(out, true, "UTF-8") { public void close() { flush(); } });
    load(4);
    load(dikast_read_int0());
    ${typeOf(result)} result = ${CALLEE}(${readArguments(signature)});
    data = new byte[64];
    at = 0;
    for (int b : new int[] {${VALUE_HEADER}}) put(b);
    ${writerOf(result)}(result);
    out.write(data, 0, at);
    out.flush();
  }
}
`;
  return { declaration, starter, grader };
}
