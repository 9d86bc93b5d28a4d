/** Loads classes, lays out their fields and resolves references to their members. */
import { Assembler } from "../classes/assembler.ts";
import { JVM } from "../classes/bytecode.ts";
import { ACCESS, type ClassFile, type Code } from "../classes/class-file.ts";
import type { MemberReference } from "../classes/constant-pool.ts";
import { classNameOf, descriptorOf, OBJECT, PRIMITIVES, shiftOf, signatureOf } from "../classes/descriptors.ts";
import type { Patterns } from "../classes/patterns.ts";
import { malformed, TranslationError, Unavailable } from "../errors.ts";
import { aligned, HEADER_BYTES, RECORD_BYTES } from "../layout.ts";
import { Field, findField, findMethod, JavaClass, Method } from "./model.ts";

export const SUPPORT = "dikast/vm/Support";
export const HEAP = "dikast/vm/Heap";
export const VM = "dikast/vm/VM";
export const CLASS = "java/lang/Class";

export interface LoaderOptions {
  readonly find: (name: string) => ClassFile | undefined;
  readonly cut: Patterns;
  readonly empty: Patterns;
  /** Called for each class once its members exist. */
  readonly loaded?: (type: JavaClass) => void;
}

/** Native methods whose code is that of a static method of `Support`, which takes the receiver first. */
const BORROWED: ReadonlyMap<string, string> = new Map([
  ["java/lang/Object.hashCode", "identityHash"],
  ["java/lang/Object.clone", "copyOf"],
  ["java/lang/System.identityHashCode", "identityHash"],
  ["java/lang/System.arraycopy", "arraycopy"],
]);
const ALWAYS_EMPTY: ReadonlySet<string> = new Set(["registerNatives", "initIDs"]);
const ZEROS = [JVM.iconst0, JVM.lconst0, JVM.fconst0, JVM.dconst0, JVM.aconstNull, JVM.nop];
/** Bounds recursion, and the sets of supertypes, which grow with the square of the depth. */
const HIERARCHY_DEPTH_MAX = 200;
const DIMENSIONS_MAX = 255;

export class Loader {
  /** In the order of loading. */
  readonly classes = new Map<string, JavaClass>();
  readonly #options: LoaderOptions;
  readonly #missing = new Map<string, Unavailable>();
  readonly #helpers = new Map<string, Method>();
  readonly #borrowers: Method[] = [];
  #depth = 0;

  constructor(options: LoaderOptions) {
    this.#options = options;
  }

  /** @throws Unavailable */
  load(name: string): JavaClass {
    const known = this.classes.get(name);
    if (known !== undefined) return known;
    if (name.startsWith("[")) return this.#defineArray(name);
    if (name.startsWith("#") && PRIMITIVES[name.slice(1)] !== undefined) return this.define(builtInClass(name));
    const file = this.#missing.has(name) ? undefined : this.#options.find(name);
    if (file === undefined) {
      const error = this.#missing.get(name) ?? new Unavailable(name);
      this.#missing.set(name, error);
      throw error;
    }
    if (file.name !== name) malformed(`the file of ${name} holds ${file.name}`);
    return this.define(file);
  }

  arrayOf(component: JavaClass): JavaClass {
    return this.load(`[${descriptorOf(component.name)}`);
  }

  define(file: ClassFile): JavaClass {
    if (this.#depth > HIERARCHY_DEPTH_MAX) throw tooDeep(file);
    let type: JavaClass;
    this.#depth++;
    try {
      const superclass = file.superName === undefined ? undefined : this.load(file.superName);
      const interfaces = file.interfaces.map((name) => this.load(name));
      type = new JavaClass(file, superclass, interfaces);
    } finally {
      this.#depth--;
    }
    if (type.supertypes.size > HIERARCHY_DEPTH_MAX) throw tooDeep(file);
    this.classes.set(file.name, type);
    for (const info of file.fields) type.fields.set(info.name, new Field(type, info));
    layOut(type);
    this.#addMethods(type);
    this.#options.loaded?.(type);
    if (this.#depth === 0)
      for (const method of this.#borrowers.splice(0)) method.code = this.helper(BORROWED.get(method.fullName)!).code;
    return type;
  }

  /** @throws Unavailable */
  method({ owner, name, key }: MemberReference): Method {
    const method = findMethod(this.load(owner), key);
    if (method === undefined) throw new Unavailable(`${owner}.${name}`);
    return method;
  }

  /** @throws Unavailable */
  field({ owner, name }: MemberReference): Field {
    const field = findField(this.load(owner), name);
    if (field === undefined || (field.isStatic && field.owner.initializerCut && field.constant === undefined))
      throw new Unavailable(`${owner}.${name}`);
    return field;
  }

  /** A static method of the runtime, which has no overloads. */
  helper(name: string, className = SUPPORT): Method {
    const key = className === SUPPORT ? name : className + name;
    let method = this.#helpers.get(key);
    if (method === undefined) {
      method = [...this.load(className).methods.values()].find((each) => each.name === name && each.is(ACCESS.static));
      if (method === undefined) throw new TranslationError(`${className} has no static method ${name}.`);
      this.#helpers.set(key, method);
    }
    return method;
  }

  #defineArray(name: string): JavaClass {
    if (name.lastIndexOf("[") >= DIMENSIONS_MAX) malformed("an array has too many dimensions");
    const component = this.load(classNameOf(name.slice(1)));
    const interfaces = ["java/lang/Cloneable", "java/io/Serializable"];
    const type = this.define({ ...builtInClass(name), superName: OBJECT, interfaces });
    type.component = component;
    return type;
  }

  #addMethods(type: JavaClass): void {
    const { cut, empty } = this.#options;
    for (const info of type.file.methods) {
      const method = new Method(type, info);
      const isInitializer = info.name === "<clinit>";
      if (info.patched || method.is(ACCESS.abstract)) type.methods.set(method.key, method);
      else if (ALWAYS_EMPTY.has(info.name) ? method.is(ACCESS.native) : empty.hasMethod(type.name, info.name)) {
        method.code = emptyCode(method);
        if (!isInitializer) type.methods.set(method.key, method);
      } else if (cut.hasMethod(type.name, info.name)) {
        method.code = undefined;
        if (isInitializer) type.initializerCut = true;
        else type.methods.set(method.key, method);
      } else {
        if (method.is(ACCESS.native) && BORROWED.has(method.fullName)) this.#borrowers.push(method);
        type.methods.set(method.key, method);
      }
    }
  }
}

function tooDeep(file: ClassFile): TranslationError {
  return new TranslationError(`${file.name} extends itself or has more than ${HIERARCHY_DEPTH_MAX} supertypes.`);
}

export function builtInClass(name: string): ClassFile {
  const access = ACCESS.public | ACCESS.final | ACCESS.abstract;
  return { name, access, superName: undefined, interfaces: [], fields: [], methods: [], nesting: undefined };
}

function emptyCode(method: Method): Code {
  return new Assembler().op(ZEROS[method.resultKind]!).return(signatureOf(method.descriptor).result).finish();
}

/** Places the largest field that is aligned where the last one ended, so that hardly any padding is needed. */
function layOut(type: JavaClass): void {
  const bySize: Field[][] = [[], [], [], []];
  for (const field of type.fields.values()) if (!field.isStatic) bySize[shiftOf(field.descriptor)]!.unshift(field);
  let end = type.name === CLASS ? RECORD_BYTES : (type.superclass?.size ?? HEADER_BYTES);
  while (bySize.some((fields) => fields.length > 0)) {
    const at = end;
    let shift = bySize.findLastIndex((fields, each) => fields.length > 0 && at % (1 << each) === 0);
    if (shift < 0) shift = bySize.findIndex((fields) => fields.length > 0);
    const field = bySize[shift]!.pop()!;
    field.offset = aligned(end, 1 << shift);
    end = field.offset + (1 << shift);
  }
  type.size = end;
}
