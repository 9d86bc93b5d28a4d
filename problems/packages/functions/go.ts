/**
 * Go: lists are slices. The grader shares the submission's package, so all its names have a prefix. `BINDING` is one of
 * the three calls that make the variables for the arguments.
 */
import {
  BINDING,
  CALLEE,
  type FunctionCode,
  REPLY,
  SPREAD,
} from "../../../protocol/model/functions/grader-contract.ts";
import { kindOf, nodesOf, type Signature, type ValueType } from "../../../protocol/model/functions/signature.ts";
import { DESCRIBED_DEPTH_MAX, forNodes, MARK, partsOf, PLACEHOLDER, spell, type Spelling, ZEROS } from "./types.ts";

const TYPES: Spelling = {
  int: "int",
  long: "int64",
  float: "float64",
  bool: "bool",
  string: "string",
  char: "byte",
  ListNode: "*ListNode",
  TreeNode: "*TreeNode",
  list: (element) => `[]${element}`,
  map: (key, value) => `map[${key}]${value}`,
  optional: (type) => (/^(?:\[|map)/.test(type) ? type : `*${type}`),
  tuple: (first, ...others) => (others.every((each) => each === first) ? `[]${first}` : "[]interface{}"),
};

const NODES = {
  ListNode: "type ListNode struct {\n\tVal  int\n\tNext *ListNode\n}\n",
  TreeNode: "type TreeNode struct {\n\tVal   int\n\tLeft  *TreeNode\n\tRight *TreeNode\n}\n",
};

const typeOf = (type: ValueType): string => spell(type, TYPES);
/** A tuple is returned as several values. */
const resultsOf = ({ result, inPlace }: Signature): readonly ValueType[] => {
  if (inPlace) return [];
  return kindOf(result) === "tuple" && partsOf(result).length > 1 ? partsOf(result) : [result];
};

export function goCode(signature: Signature): FunctionCode {
  const list = signature.parameters.map((each) => `${each.name} ${typeOf(each.type)}`);
  const results = resultsOf(signature);
  const types = results.map(typeOf).join(", ");
  const declaration = `func ${signature.name}(${list.join(", ")}) ${results.length > 1 ? `(${types})` : types}`.trim();
  const ending =
    results.length === 0 ? "" : `\treturn ${results.map((each) => ZEROS[kindOf(each)] ?? "nil").join(", ")}\n`;
  const starter = `package main\n\n${forNodes(signature, NODES)}${declaration} {\n\t// ${PLACEHOLDER}\n${ending}}\n`;
  return { declaration, starter, grader: graderOf(signature), nodes: NODES };
}

function shapeOf(type: ValueType): string {
  return `&dikast_shape{"${kindOf(type)}", (*${typeOf(type)})(nil), []*dikast_shape{${partsOf(type).map(shapeOf).join(", ")}}}`;
}

const making = (types: readonly string[]): string =>
  `(${[...types, "bool"].map((type) => `_ ${type}`).join(", ")}) { return }`;

function graderOf(signature: Signature): string {
  const { parameters, result, inPlace } = signature;
  const variables = parameters.map((_, index) => `dikast_${index}`);
  const declared = parameters.map((_, index) => `A${index}`);
  const inferring = (count: number): string => {
    const results = Array.from({ length: count }, (_, index) => `R${index}`);
    return `[${[...declared, ...results].join(", ")} interface{}](func(${declared.join(", ")}) (${results.join(", ")})) ${making(declared)}`;
  };
  const call = `${CALLEE}(${variables.join(", ")}${SPREAD})`;
  const nodes = nodesOf(signature);
  return `${RUNTIME}
${forNodes(signature, NODE_FUNCTIONS)}
func dikast_get_node(kind string) interface{} {
  ${nodes.map((node) => `if kind == "${node}" { return dikast_get_${node}() }`).join("\n  ")}
  return nil
}
func dikast_put_node(v interface{}) bool {
  ${nodes.map((node) => `if node, ok := v.(*${node}); ok { dikast_put_${node}(node); return true }`).join("\n  ")}
  return false
}
func dikast_for${inferring(inPlace ? 0 : 1)}
func dikast_for_several${inferring(resultsOf(signature).length)}
func dikast_usual() ${making(parameters.map(({ type }) => typeOf(type)))}
func main() {
  var ${[...variables, "_"].join(", ")} = ${BINDING}
  ${parameters.map(({ type }, index) => `dikast_get(dikast_reflect.ValueOf(&dikast_${index}).Elem(), ${shapeOf(type)})`).join("\n  ")}
  dikast_data, dikast_nodes = nil, nil
  ${inPlace ? call : ""}
  dikast_put_value(dikast_result(${inPlace ? "dikast_0" : call}), ${shapeOf(result)}, 0)
  dikast_reply(${REPLY.described})
}
`;
}

const NODE_FUNCTIONS = {
  ListNode: `func dikast_get_ListNode() (head *ListNode) {
  n, hasLink := dikast_size()
  link := &head
  for ; n > 0; n-- { *link = &ListNode{Val: dikast_int()}; dikast_nodes = append(dikast_nodes, *link); link = &(*link).Next }
  if hasLink { *link = dikast_nodes[dikast_int()].(*ListNode) }
  return
}
func dikast_put_ListNode(node *ListNode) {
  var mark *ListNode
  pos := 0
  dikast_put("ListNode[")
  for i := 0; node != nil && node != mark; node, i = node.Next, i+1 {
    if i&(i-1) == 0 { mark, pos = node, i }
    if i > 0 { dikast_put(", ") }
    dikast_put_int(int64(node.Val))
  }
  dikast_put("]")
  if node != nil { dikast_put(", pos = "); dikast_put_int(int64(pos)) }
}`,
  TreeNode: `func dikast_get_TreeNode() (root *TreeNode) {
  links := []**TreeNode{&root}
  n, hasLink := dikast_size()
  for i := 0; i < n; i++ {
    if dikast_int() == 0 { continue }
    node := &TreeNode{Val: dikast_int()}
    *links[i] = node
    links = append(links, &node.Left, &node.Right)
    dikast_nodes = append(dikast_nodes, node)
  }
  if hasLink { root = dikast_nodes[dikast_int()].(*TreeNode) }
  return
}
func dikast_count(node, mark *TreeNode, depth int) int {
  if node == nil { return 0 }
  if node == mark { dikast_reply(${REPLY.cycle}) }
  if depth&(depth-1) == 0 { mark = node }
  return 1 + dikast_count(node.Left, mark, depth+1) + dikast_count(node.Right, mark, depth+1)
}
func dikast_put_TreeNode(root *TreeNode) {
  nodes := []*TreeNode{root}
  dikast_put("TreeNode[")
  for i, left := 0, dikast_count(root, nil, 0); left > 0; i++ {
    if i > 0 { dikast_put(", ") }
    if nodes[i] == nil { dikast_put("null"); continue }
    dikast_put_int(int64(nodes[i].Val))
    nodes = append(nodes, nodes[i].Left, nodes[i].Right)
    left--
  }
  dikast_put("]")
}`,
};

const RUNTIME = String.raw`package main
import (dikast_io "io"; dikast_math "math"; dikast_os "os"; dikast_reflect "reflect"; dikast_strconv "strconv")
type dikast_shape struct { kind string; usual interface{}; parts []*dikast_shape }
func (s *dikast_shape) part(i int) *dikast_shape {
  if len(s.parts) == 0 { return s }
  return s.parts[i%len(s.parts)]
}
// The arguments are read before the submission's init functions run.
var dikast_data = dikast_load(dikast_decode(dikast_load(4)))
var dikast_at int
var dikast_text []byte
var dikast_nodes []interface{}
func dikast_load(n int) []byte { b := make([]byte, n); dikast_io.ReadFull(dikast_os.Stdin, b); return b }
func dikast_decode(b []byte) int { return int(int32(b[0]) | int32(b[1])<<8 | int32(b[2])<<16 | int32(b[3])<<24) }
func dikast_next(n int) []byte { dikast_at += n; return dikast_data[dikast_at-n : dikast_at] }
func dikast_int() int { return dikast_decode(dikast_next(4)) }
func dikast_size() (n int, hasLink bool) { if n = dikast_int(); n < 0 { return ^n, true }; return }
func dikast_long() int64 { return int64(uint32(dikast_int())) | int64(dikast_int())<<32 }
func dikast_reply(kind byte) {
  if kind != ${REPLY.described} { dikast_text = nil }
  n := len(dikast_text)
  dikast_os.Stdout.Write([]byte{${MARK}, kind, byte(n), byte(n >> 8), byte(n >> 16), byte(n >> 24)})
  dikast_os.Stdout.Write(dikast_text)
  dikast_os.Exit(0)
}
func dikast_require(fits bool) { if !fits { dikast_reply(${REPLY.uncallable}) } }
func dikast_set(v dikast_reflect.Value, n int64) {
  switch {
  case v.CanInt(): v.SetInt(n); dikast_require(v.Int() == n)
  case v.CanUint(): v.SetUint(uint64(n)); dikast_require(n >= 0 && v.Uint() == uint64(n))
  default: dikast_require(v.CanFloat()); v.SetFloat(float64(n)); dikast_require(int64(v.Float()) == n)
  }
}
func dikast_new(t dikast_reflect.Type, s *dikast_shape) dikast_reflect.Value {
  v := dikast_reflect.New(t).Elem()
  dikast_get(v, s)
  return v
}
func dikast_get(v dikast_reflect.Value, s *dikast_shape) {
  kind := v.Kind()
  if kind == dikast_reflect.Interface && s.kind != "optional" {
    v.Set(dikast_new(dikast_reflect.TypeOf(s.usual).Elem(), s))
    return
  }
  switch s.kind {
  case "int": dikast_set(v, int64(dikast_int()))
  case "long": dikast_set(v, dikast_long())
  case "float": dikast_require(v.CanFloat()); v.SetFloat(dikast_math.Float64frombits(uint64(dikast_long())))
  case "bool": dikast_require(kind == dikast_reflect.Bool); v.SetBool(dikast_next(1)[0] != 0)
  case "string", "char":
    text := string(dikast_next(dikast_int()))
    if kind == dikast_reflect.String { v.SetString(text); return }
    runes := []int32(text)
    if kind == dikast_reflect.Slice && v.Type().Elem().Kind() == dikast_reflect.Uint8 { v.SetBytes([]byte(text)); return }
    if own, ok := v.Addr().Interface().(*[]int32); ok { *own = runes; return }
    dikast_require(len(text) == 1 && kind == dikast_reflect.Uint8 || len(runes) == 1 && kind == dikast_reflect.Int32)
    dikast_set(v, int64(runes[0]))
  case "optional":
    switch {
    case dikast_int() == 0: dikast_require(kind >= dikast_reflect.Interface && kind <= dikast_reflect.Slice)
    case kind == dikast_reflect.Pointer: v.Set(dikast_new(v.Type().Elem(), s.parts[0]).Addr())
    default: dikast_get(v, s.parts[0])
    }
  case "map":
    dikast_require(kind == dikast_reflect.Map)
    v.Set(dikast_reflect.MakeMap(v.Type()))
    for n := dikast_int(); n > 0; n-- { v.SetMapIndex(dikast_new(v.Type().Key(), s.parts[0]), dikast_new(v.Type().Elem(), s.parts[1])) }
  case "list", "tuple":
    n := dikast_int()
    if ints, ok := v.Addr().Interface().(*[]int); ok && len(s.parts) == 1 && s.parts[0].kind == "int" {
      *ints = make([]int, n)
      for i := range *ints { (*ints)[i] = dikast_int() }
      return
    }
    if kind == dikast_reflect.Slice { v.Set(dikast_reflect.MakeSlice(v.Type(), n, n)) } else { dikast_require(kind == dikast_reflect.Array && v.Len() == n) }
    for i := 0; i < n; i++ { dikast_get(v.Index(i), s.part(i)) }
  default:
    node := dikast_reflect.ValueOf(dikast_get_node(s.kind))
    dikast_require(node.Type() == v.Type())
    v.Set(node)
  }
}
func dikast_result(values ...interface{}) dikast_reflect.Value {
  if len(values) == 1 { return dikast_reflect.ValueOf(values[0]) }
  return dikast_reflect.ValueOf(values)
}
func dikast_put(text string) { dikast_text = append(dikast_text, text...) }
func dikast_put_int(n int64) { dikast_text = dikast_strconv.AppendInt(dikast_text, n, 10) }
func dikast_put_string(text string) {
  dikast_put("\"")
  for _, b := range []byte(text) {
    switch b {
    case '"', '\\': dikast_text = append(dikast_text, '\\', b)
    case '\n': dikast_put("\\n")
    default: dikast_text = append(dikast_text, b)
    }
  }
  dikast_put("\"")
}
// The shape tells a character from a small number, and a nil slice that means null from an empty one.
func dikast_put_value(v dikast_reflect.Value, s *dikast_shape, depth int) {
  if v.Kind() == dikast_reflect.Interface { v = v.Elem() }
  kind, isOptional := v.Kind(), s.kind == "optional"
  if isOptional { s = s.parts[0] }
  isText := s.kind == "char" || s.kind == "string"
  switch {
  case !v.IsValid() || isOptional && (kind == dikast_reflect.Slice || kind == dikast_reflect.Map) && v.IsNil(): dikast_put("null")
  case depth > ${DESCRIBED_DEPTH_MAX}: dikast_put("...")
  case isText && kind == dikast_reflect.Uint8: dikast_put_string(string([]byte{byte(v.Uint())}))
  case isText && kind == dikast_reflect.Int32: dikast_put_string(string(int32(v.Int())))
  case v.CanInt(): dikast_put_int(v.Int())
  case v.CanUint(): dikast_put(dikast_strconv.FormatUint(v.Uint(), 10))
  case v.CanFloat() && dikast_math.IsInf(v.Float(), 0): if v.Float() < 0 { dikast_put("-") }; dikast_put("Infinity")
  case v.CanFloat(): dikast_text = dikast_strconv.AppendFloat(dikast_text, v.Float(), 'g', -1, 64)
  case kind == dikast_reflect.Bool: dikast_put(dikast_strconv.FormatBool(v.Bool()))
  case kind == dikast_reflect.String: dikast_put_string(v.String())
  case kind == dikast_reflect.Pointer && v.CanInterface() && v.Type().Elem().PkgPath() == "math/big" && v.Type().Elem().Name() == "Int":
    dikast_put(v.Interface().(interface{ String() string }).String())
  case kind == dikast_reflect.Pointer: if !v.CanInterface() || !dikast_put_node(v.Interface()) { dikast_put_value(v.Elem(), s, depth+1) }
  case kind == dikast_reflect.Slice || kind == dikast_reflect.Array:
    dikast_put("[")
    for i := 0; i < v.Len(); i++ { if i > 0 { dikast_put(", ") }; dikast_put_value(v.Index(i), s.part(i), depth+1) }
    dikast_put("]")
  case kind == dikast_reflect.Struct && s.kind == "tuple":
    dikast_put("[")
    for i := 0; i < v.NumField(); i++ { if i > 0 { dikast_put(", ") }; dikast_put_value(v.Field(i), s.part(i), depth+1) }
    dikast_put("]")
  case kind == dikast_reflect.Map:
    dikast_put("{")
    for i, entry := 0, v.MapRange(); entry.Next(); i++ {
      if i > 0 { dikast_put(", ") }
      dikast_put_value(entry.Key(), s.part(0), depth+1)
      dikast_put(": ")
      dikast_put_value(entry.Value(), s.part(1), depth+1)
    }
    dikast_put("}")
  default: dikast_put("<" + v.Type().String() + ">")
  }
}`;
