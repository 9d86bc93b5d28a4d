/** Gives out the indices of a module's types, functions and table entries as code asks for them. */
import { Assembler } from "../classes/assembler.ts";
import { JVM } from "../classes/bytecode.ts";
import { ACCESS } from "../classes/class-file.ts";
import { type Kind, KIND, signatureOf } from "../classes/descriptors.ts";
import { Method } from "./model.ts";

export interface FunctionType {
  readonly parameters: readonly Kind[];
  readonly results: readonly Kind[];
}

export class Functions {
  readonly types: FunctionType[] = [];
  /** By function index. The imported ones come first. */
  readonly methods: Method[] = [];
  /** What this module puts into the table, from `tableStart` on. */
  readonly table: Method[] = [];
  readonly tableStart: number;
  readonly importCount: number;
  readonly #typeIndices = new Map<string, number>();
  readonly #methodTypes = new Map<string, number>();

  constructor(imports: readonly Method[], tableStart: number) {
    this.tableStart = tableStart;
    this.importCount = imports.length;
    for (const method of imports) this.indexOf(method);
  }

  indexOf(method: Method): number {
    if (method.functionIndex < 0) method.functionIndex = this.methods.push(method) - 1;
    return method.functionIndex;
  }

  /** 0 for a method that cannot run. */
  tableIndexOf(method: Method | undefined): number {
    if (method === undefined) return 0;
    if (method.tableIndex === 0 && method.reached && !method.inImage) {
      const entry = this.indexOf(method) < this.importCount ? forwarderOf(method) : method;
      this.indexOf(entry);
      method.tableIndex = this.tableStart + this.table.push(entry) - 1;
    }
    return method.tableIndex;
  }

  typeIndex(parameters: readonly Kind[], results: readonly Kind[]): number {
    const key = `${parameters.join("")}:${results.join("")}`.replaceAll(`${KIND.reference}`, `${KIND.int}`);
    let index = this.#typeIndices.get(key);
    if (index === undefined) this.#typeIndices.set(key, (index = this.types.push({ parameters, results }) - 1));
    return index;
  }

  typeOf(method: Method): number {
    const key = method.hasReceiver ? method.descriptor : `static${method.descriptor}`;
    let index = this.#methodTypes.get(key);
    if (index === undefined) {
      const result = method.resultKind;
      index = this.typeIndex(method.parameterKinds, result === KIND.void ? [] : [result]);
      this.#methodTypes.set(key, index);
    }
    return index;
  }
}

/** The meter adds parameters to the functions in the table, which it cannot do for an import. */
function forwarderOf({ owner, name, descriptor }: Method): Method {
  const { parameters, result } = signatureOf(descriptor);
  const code = new Assembler().loadAll(parameters, 0).member(JVM.invokestatic, owner.name, name, descriptor);
  return new Method(owner, { name, descriptor, access: ACCESS.static, code: code.return(result).finish() });
}
