/** Go: lists are slices. The grader shares the submission's package, so all its names have a prefix. */
import { CALLEE, type FunctionCode, REPLY, REPLY_MARK } from "../../model/functions/grader-contract.ts";
import { elementOf, type Signature, type ValueType } from "../../model/functions/signature.ts";
import { listsIn, listsRead, PLACEHOLDER, readArguments, readerOf, VALUE_HEADER, writerOf, ZEROS } from "./types.ts";

const SCALARS = { int: "int", long: "int64", float: "float64", bool: "bool", string: "string" };

const typeOf = ({ scalar, depth }: ValueType): string => "[]".repeat(depth) + SCALARS[scalar];

const listReader = (type: ValueType): string => `func ${readerOf(type)}() ${typeOf(type)} {
  a := make(${typeOf(type)}, dikast_read_int0())
  for i := range a { a[i] = ${readerOf(elementOf(type))}() }
  return a
}`;

const listWriter = (type: ValueType): string => `func ${writerOf(type)}(a ${typeOf(type)}) {
  dikast_write_int0(len(a))
  for _, each := range a { ${writerOf(elementOf(type))}(each) }
}`;

export function goCode(signature: Signature): FunctionCode {
  const { name, parameters, result } = signature;
  const list = parameters.map((each) => `${each.name} ${typeOf(each.type)}`);
  const declaration = `func ${name}(${list.join(", ")}) ${typeOf(result)}`;
  const zero = result.depth > 0 ? "nil" : ZEROS[result.scalar];
  const starter = `package main\n\n${declaration} {\n\t// ${PLACEHOLDER}\n\treturn ${zero}\n}\n`;
  // Go's int has 64 bits. One that does not fit 32 is reported, because cutting it off could make it right.
  const grader = `package main
import (dikast_io "io"; dikast_math "math"; dikast_os "os"; dikast_strconv "strconv")
var dikast_data []byte
var dikast_at int
var dikast_overflow string
func dikast_load(n int) { dikast_data, dikast_at = make([]byte, n), 0; dikast_io.ReadFull(dikast_os.Stdin, dikast_data) }
func dikast_read_int0() int {
  b := dikast_data[dikast_at : dikast_at+4]
  dikast_at += 4
  return int(int32(b[0]) | int32(b[1])<<8 | int32(b[2])<<16 | int32(b[3])<<24)
}
func dikast_read_long0() int64 { return int64(uint32(dikast_read_int0())) | int64(dikast_read_int0())<<32 }
func dikast_read_float0() float64 { return dikast_math.Float64frombits(uint64(dikast_read_long0())) }
func dikast_read_bool0() bool { dikast_at++; return dikast_data[dikast_at-1] != 0 }
func dikast_read_string0() string { n := dikast_read_int0(); dikast_at += n; return string(dikast_data[dikast_at-n : dikast_at]) }
func dikast_write_int0(v int) {
  if v != int(int32(v)) { dikast_overflow = dikast_strconv.Itoa(v) }
  dikast_data = append(dikast_data, byte(v), byte(v>>8), byte(v>>16), byte(v>>24))
}
func dikast_write_long0(v int64) { dikast_write_int0(int(int32(v))); dikast_write_int0(int(v >> 32)) }
func dikast_write_float0(v float64) { dikast_write_long0(int64(dikast_math.Float64bits(v))) }
func dikast_write_bool0(v bool) { var b byte; if v { b = 1 }; dikast_data = append(dikast_data, b) }
func dikast_write_string0(v string) { dikast_write_int0(len(v)); dikast_data = append(dikast_data, v...) }
${listsRead(signature).map(listReader).join("\n")}
${listsIn([result]).map(listWriter).join("\n")}
func main() {
  dikast_load(4)
  dikast_load(dikast_read_int0())
  dikast_result := ${CALLEE}(${readArguments(signature)})
  dikast_data = []byte{${VALUE_HEADER}}
  ${writerOf(result)}(dikast_result)
  if dikast_overflow != "" {
    dikast_data = []byte{${[...REPLY_MARK, REPLY.otherType].join(", ")}}
    dikast_write_string0(${result.depth > 0 ? '"[… " + dikast_overflow + " …]"' : "dikast_overflow"})
  }
  dikast_os.Stdout.Write(dikast_data)
}
`;
  return { declaration, starter, grader };
}
