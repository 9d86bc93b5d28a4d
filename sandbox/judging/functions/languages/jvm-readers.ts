/** The Java and Kotlin expressions that read an argument as the type that a submission declares for it. */
import { childOf, isNode, type Kind, kindOf, type ValueType } from "../../../../protocol/model/functions/signature.ts";
import { has, isWord, splitAtCommas, type Token } from "../source.ts";

/** An array is named `Array` in both languages. */
export interface Declared {
  readonly name: string;
  readonly parts: readonly Declared[];
  readonly isNullable?: boolean;
}

/** Longer types are not read, which bounds the recursion. */
const TYPE_TOKENS_MAX = 200;
/** Also the type of a raw collection's elements. */
const ANY: Declared = { name: "Object", parts: [] };

export function declaredType(tokens: readonly Token[]): Declared {
  const last = tokens.at(-1)?.text;
  if (tokens.length > TYPE_TOKENS_MAX) return ANY;
  if (last === "[" || last === "...") return { name: "Array", parts: [declaredType(tokens.slice(0, -1))] };
  if (last === "?") return { ...declaredType(tokens.slice(0, -1)), isNullable: true };
  const open = has(tokens, "<") ? tokens.findIndex(({ text }) => text === "<") : tokens.length;
  const name = tokens.slice(0, open).findLast(isWord)?.text ?? ANY.name;
  return { name, parts: splitAtCommas(tokens.slice(open + 1, -1)).map(declaredType) };
}

/** By its name in either language, each scalar's name in the grader. */
const SCALARS = new Map(
  Object.entries({
    int: "int Integer Int",
    long: "long Long",
    short: "short Short",
    double: "double Double",
    float: "float Float",
    boolean: "boolean Boolean",
    char: "char Character Char",
    string: "String CharSequence",
  }).flatMap(([scalar, names]) => names.split(" ").map((name) => [name, scalar] as const)),
);

/** What each type may be declared as, with the usual one first. The grader checks that the value survives. */
const CONVERSIONS: Readonly<Partial<Record<Kind, readonly string[]>>> = {
  int: ["int", "long", "double", "short", "float"],
  long: ["long", "int", "double"],
  float: ["double", "float"],
  bool: ["boolean"],
  char: ["char", "string"],
  string: ["string", "char"],
};

const classesFor = (table: Readonly<Record<string, string>>): ReadonlyMap<string, string> =>
  new Map(
    Object.entries(table).flatMap(([made, names]) =>
      [made, ...names.split(" ")].map((name) => [name, `java.util.${made}`] as const),
    ),
  );
const LISTS = classesFor({
  ArrayList: "List MutableList Collection Iterable Object",
  LinkedList: "Queue Deque",
  ArrayDeque: "ArrayDeque",
  Stack: "Vector",
});
const MAPS = classesFor({ LinkedHashMap: "Map MutableMap HashMap Object", TreeMap: "SortedMap NavigableMap" });

class Unfit extends Error {}

export interface Reading {
  readonly expression: string;
  /** How far the declared type is from the usual one. */
  readonly distance: number;
}

export class ArgumentReaders {
  /** The Java methods that the expressions call. */
  readonly methods: string[] = [];
  readonly #isKotlin: boolean;
  readonly #isOpen: (name: string) => boolean;
  readonly #pathOf: (node: string) => string;
  #distance = 0;

  /** @param isOpen whether a name is a type variable or an alias, which gets the usual type. */
  constructor(isKotlin: boolean, isOpen: (name: string) => boolean, pathOf: (node: string) => string) {
    this.#isKotlin = isKotlin;
    this.#isOpen = (name) => ["Object", "Any", "Number", "Comparable"].includes(name) || isOpen(name);
    this.#pathOf = pathOf;
  }

  /** Undefined if the declared type cannot hold such a value. `usual` is the starter code's. */
  reading(type: ValueType, declared: Declared, usual: Declared): Reading | undefined {
    this.#distance = Number(declared.name !== usual.name);
    try {
      return { expression: this.#read(type, this.#isOpen(declared.name) ? usual : declared), distance: this.#distance };
    } catch (error) {
      if (error instanceof Unfit) return undefined;
      throw error;
    }
  }

  #read(type: ValueType, written = ANY): string {
    const declared = this.#isOpen(written.name) ? { ...ANY, isNullable: true } : written;
    const kind = kindOf(type);
    if (kind === "optional") return this.#optional(this.#read(childOf(type), declared), declared);
    if (kind === "tuple") return this.#tuple(type.parts ?? [], declared);
    if (kind === "map") return this.#map(type, declared);
    if (kind === "list") return this.#list(childOf(type), declared);
    if (!isNode(kind)) return this.#scalar(kind, declared);
    if (declared.name !== kind && declared.name !== ANY.name) throw new Unfit();
    return this.#isKotlin && !declared.isNullable ? `(dikast_${kind}() ?: dikast_refuse())` : `dikast_${kind}()`;
  }

  #scalar(kind: Kind, declared: Declared): string {
    const possible = CONVERSIONS[kind] ?? [];
    const [usual = ""] = possible;
    if (kind === "string" && this.#elementOfArray(declared)?.name.toLowerCase() === "char") {
      this.#distance += possible.length;
      return "dikast_string().toCharArray()";
    }
    const wanted = declared.name === ANY.name ? usual : (SCALARS.get(declared.name) ?? "");
    if (!possible.includes(wanted)) throw new Unfit();
    this.#distance += 2 * possible.indexOf(wanted);
    if (wanted === usual || kind === "char" || kind === "string") return `dikast_${wanted}()`;
    if (kind === "float") return "dikast_float()";
    return `dikast_as_${wanted}(dikast_${usual}()${this.#isKotlin ? ".toLong()" : ""})`;
  }

  #optional(present: string, { name, isNullable }: Declared): string {
    if (this.#isKotlin) return `(if (dikast_int() == 0) ${isNullable ? "null" : "dikast_refuse()"} else ${present})`;
    if (name === name.toLowerCase()) throw new Unfit();
    return `(dikast_int() == 0 ? null : ${present})`;
  }

  #elementOfArray({ name, parts }: Declared): Declared | undefined {
    if (name === "Array") return parts[0] ?? ANY;
    const element = name.replace(/Array$/, "");
    return element !== name && SCALARS.has(element) ? { name: element, parts: [] } : undefined;
  }

  #list(element: ValueType, declared: Declared): string {
    return this.#sequence(declared, (inner) => this.#read(element, inner), element);
  }

  #tuple(members: readonly ValueType[], declared: Declared): string {
    const { name, parts } = declared;
    if (name === ["Pair", "Triple"][members.length - 2]) {
      const values = members.map((member, index) => this.#read(member, parts[index])).join(", ");
      return `dikast_second(dikast_int(), ${this.#isKotlin ? name : `new ${name}<>`}(${values}))`;
    }
    return this.#sequence(declared, (inner) => {
      const values = members.map((member) => this.#read(member, inner));
      const otherwise = this.#isKotlin ? "else" : "default";
      const label = (index: number): string => (this.#isKotlin ? String(index) : `case ${index}`);
      const cases = values.map(
        (value, index) => `${index + 1 < values.length ? label(index) : otherwise} -> ${value};`,
      );
      return `${this.#isKotlin ? "when" : "switch"} (it) { ${cases.join(" ")} }`;
    });
  }

  /** The expression from `readElement` has its index in `it`. */
  #sequence(declared: Declared, readElement: (inner: Declared) => string, element?: ValueType): string {
    const inner = this.#elementOfArray(declared);
    if (inner !== undefined) {
      if (this.#isKotlin) return `${declared.name}(dikast_int()) { ${readElement(inner)} }`;
      const type = `${this.#erasure(inner, element)}[]`;
      const fill = `for (int it = 0; it < a.length; it++) a[it] = ${readElement(inner)};`;
      return this.#method(type, `new ${type.replace("[]", "[dikast_int()]")}`, fill);
    }
    const made = LISTS.get(declared.name);
    if (made === undefined) throw new Unfit();
    const each = readElement(declared.parts[0] ?? ANY);
    if (this.#isKotlin) return `(0 until dikast_int()).mapTo(${made}()) { ${each} }`;
    return this.#method(made, `new ${made}()`, `for (int it = 0, n = dikast_int(); it < n; it++) a.add(${each});`);
  }

  #map(type: ValueType, { name, parts }: Declared): string {
    const made = MAPS.get(name);
    if (made === undefined) throw new Unfit();
    const entry = [0, 1].map((index) => this.#read(childOf(type, index), parts[index])).join(", ");
    if (this.#isKotlin) return `(0 until dikast_int()).associateTo(${made}()) { kotlin.Pair(${entry}) }`;
    return this.#method(made, `new ${made}()`, `for (int n = dikast_int(); n > 0; n--) a.put(${entry});`);
  }

  /** The type of a Java array's elements. */
  #erasure({ name, parts: [inner = ANY] }: Declared, type: ValueType | undefined): string {
    if (name === "Array") return `${this.#erasure(inner, type && childOf(type))}[]`;
    if (isNode(name)) return this.#pathOf(name);
    if (name === ANY.name) return name;
    const boxes: Partial<Record<Kind, string>> = { int: "Integer", long: "Long", float: "Double", string: "String" };
    if (this.#isOpen(name)) return (type && boxes[kindOf(type)]) ?? ANY.name;
    return LISTS.has(name) || MAPS.has(name) ? `java.util.${name}` : name;
  }

  #method(type: string, empty: string, fill: string): string {
    const name = `dikast_read_${this.methods.length}()`;
    this.methods.push(`  static ${type} ${name} { ${type} a = ${empty}; ${fill} return a; }\n`);
    return name;
  }
}
