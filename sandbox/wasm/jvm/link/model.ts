/** Loaded classes and their members, with what linking finds out about them. */
import { ACCESS, type ClassFile, type Code, type MemberInfo } from "../classes/class-file.ts";
import type { Constant } from "../classes/constant-pool.ts";
import { type Kind, KIND, kindOf, signatureOf } from "../classes/descriptors.ts";

export class Field {
  readonly owner: JavaClass;
  readonly name: string;
  readonly descriptor: string;
  readonly access: number;
  readonly constant: Constant | undefined;
  /** The offset in an instance. For a static field, its address, or 0 while it has none. */
  offset = 0;

  constructor(owner: JavaClass, info: MemberInfo) {
    this.owner = owner;
    this.name = info.name;
    this.descriptor = info.descriptor;
    this.access = info.access;
    // Assertions are off, as they are by default in every JVM.
    this.constant = info.name === "$assertionsDisabled" ? { tag: "int", value: 1 } : info.constant;
  }

  get isStatic(): boolean {
    return (this.access & ACCESS.static) !== 0;
  }
}

export class Method {
  readonly owner: JavaClass;
  readonly name: string;
  readonly descriptor: string;
  readonly key: string;
  readonly access: number;
  /** Undefined if it is abstract, native or cut off. */
  code: Code | undefined;
  /** It belongs to the image that a submission is linked to. */
  inImage = false;
  /** Submissions may call it. */
  exported = false;
  reached = false;
  /** The method whose code first needed this one. */
  reachedFrom: Method | undefined = undefined;
  /** It has a slot in the virtual table of its class, which overriding methods share. */
  ownsSlot = false;
  /** Its place in the function table, or 0 while it has none. */
  tableIndex = 0;
  /** Its index in the module that is being written, or -1 while it has none. */
  functionIndex = -1;

  constructor(owner: JavaClass, info: Pick<MemberInfo, "name" | "descriptor" | "access" | "code">) {
    this.owner = owner;
    this.name = info.name;
    this.descriptor = info.descriptor;
    this.key = info.name + info.descriptor;
    this.access = info.access;
    this.code = info.code;
  }

  is(flags: number): boolean {
    return (this.access & flags) !== 0;
  }

  get hasReceiver(): boolean {
    return !this.is(ACCESS.static);
  }

  get isVirtual(): boolean {
    return !this.is(ACCESS.static | ACCESS.private) && this.name !== "<init>";
  }

  get isPackagePrivate(): boolean {
    return !this.is(ACCESS.public | ACCESS.protected | ACCESS.private);
  }

  /** The kinds of its parameters, starting with the receiver if it has one. */
  get parameterKinds(): Kind[] {
    const kinds = signatureOf(this.descriptor).parameters.map(kindOf);
    if (this.hasReceiver) kinds.unshift(KIND.reference);
    return kinds;
  }

  get resultKind(): Kind {
    return kindOf(signatureOf(this.descriptor).result);
  }

  get fullName(): string {
    return `${this.owner.name}.${this.name}`;
  }
}

export interface Reflection {
  readonly fields: readonly Field[];
  /** Each method, with a static one that calls it with arguments from a `long[]`. */
  readonly methods: readonly { readonly method: Method; readonly invoker: Method }[];
}

export class JavaClass {
  readonly name: string;
  readonly file: ClassFile;
  readonly superclass: JavaClass | undefined;
  readonly interfaces: readonly JavaClass[];
  /** Itself and everything that it extends or implements. */
  readonly supertypes: ReadonlySet<JavaClass>;
  readonly fields = new Map<string, Field>();
  /** By name and descriptor. */
  readonly methods = new Map<string, Method>();
  /** The type of the elements, for an array class. */
  component: JavaClass | undefined = undefined;
  /** The end of its last field. */
  size = 0;

  /** It belongs to the image that a submission is linked to. */
  inImage = false;
  exported = false;
  /** A submission may extend or implement it, or one of its subtypes. */
  open = false;
  /** Its static initializer is cut off, so its static fields have no values. */
  initializerCut = false;
  instantiated = false;
  /** Its subtypes that this module instantiates, itself included. */
  readonly instances: JavaClass[] = [];
  /** The methods that are called virtually on receivers of this type. */
  readonly calls = new Set<Method>();
  /** What reflection shows of it, if the image's recipe asks for that. */
  reflection: Reflection | undefined = undefined;
  /** The address of its record, or 0 while it has none. */
  record = 0;
  /** Its column in the table of rows, or 0 while it has none. */
  typeId = 0;

  constructor(file: ClassFile, superclass: JavaClass | undefined, interfaces: readonly JavaClass[]) {
    this.name = file.name;
    this.file = file;
    this.superclass = superclass;
    this.interfaces = interfaces;
    const supertypes = new Set<JavaClass>([this]);
    for (const type of superclass?.supertypes ?? []) supertypes.add(type);
    for (const direct of interfaces) for (const type of direct.supertypes) supertypes.add(type);
    this.supertypes = supertypes;
  }

  is(flags: number): boolean {
    return (this.file.access & flags) !== 0;
  }

  get isInterface(): boolean {
    return this.is(ACCESS.interface);
  }

  get isPrimitive(): boolean {
    return this.name.startsWith("#");
  }

  get packageName(): string {
    return this.name.slice(0, this.name.lastIndexOf("/") + 1);
  }

  get initializer(): Method | undefined {
    return this.methods.get("<clinit>()V");
  }

  /** The nearest class, from this one upwards, that has a static initializer. */
  get firstWithInitializer(): JavaClass | undefined {
    return this.initializer === undefined ? this.superclass?.firstWithInitializer : this;
  }
}

/** The method that a reference to `key` in `type` names (JVM specification, §5.4.3.3). */
export function findMethod(type: JavaClass, key: string): Method | undefined {
  for (let at: JavaClass | undefined = type; at !== undefined; at = at.superclass) {
    const method = at.methods.get(key);
    if (method !== undefined) return method;
  }
  return findInInterfaces(type, key);
}

/** The most specific method among the superinterfaces. One with a body wins over unrelated abstract ones. */
function findInInterfaces(type: JavaClass, key: string): Method | undefined {
  let best: Method | undefined;
  for (const candidate of type.supertypes) {
    const method = candidate.isInterface ? candidate.methods.get(key) : undefined;
    if (method === undefined || !method.isVirtual) continue;
    if (best === undefined || candidate.supertypes.has(best.owner)) best = method;
    else if (best.is(ACCESS.abstract) && !method.is(ACCESS.abstract)) best = method;
  }
  return best;
}

/** What a virtual call of `declared` runs on an instance of `type` (§5.4.6), or undefined if that is abstract. */
export function selectMethod(type: JavaClass, declared: Method): Method | undefined {
  let selected: Method | undefined;
  for (let at: JavaClass | undefined = type; at !== undefined && selected === undefined; at = at.superclass) {
    const method = at.methods.get(declared.key);
    if (method === undefined || !method.isVirtual) continue;
    if (!declared.isPackagePrivate || at.packageName === declared.owner.packageName) selected = method;
  }
  selected ??= findInInterfaces(type, declared.key);
  return selected?.is(ACCESS.abstract) === false ? selected : undefined;
}

export function findField(type: JavaClass, name: string): Field | undefined {
  for (const candidate of type.supertypes) {
    const field = candidate.fields.get(name);
    if (field !== undefined) return field;
  }
  return undefined;
}
