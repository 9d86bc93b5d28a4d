/**
 * Merges the runtime's class `X_Patch` into the library's class `X`.
 *
 * - A method with a body replaces the one with its name and descriptor, or is added. `$init` and `$clinit` stand for a
 *   constructor and the static initializer; the patch's real ones are ignored.
 * - A method without a body only declares one of `X`. If it is named `original$m`, it is the replaced method `m`.
 * - A field that `X` has too only declares it, but gives it its constant value if it has one. Others are added.
 */
import { TranslationError } from "../errors.ts";
import { ACCESS, type ClassFile, type MemberInfo } from "./class-file.ts";

const ORIGINAL = "original$";
const SPECIAL_NAMES: ReadonlyMap<string, string> = new Map([
  ["$init", "<init>"],
  ["$clinit", "<clinit>"],
  ["init", "<init>"],
  ["clinit", "<clinit>"],
]);

export function applyPatch(file: ClassFile, patch: ClassFile): ClassFile {
  const fields = new Map(file.fields.map((field) => [field.name, field]));
  for (const field of patch.fields) {
    const original = fields.get(field.name);
    if (original === undefined || field.constant !== undefined) fields.set(field.name, field);
  }
  const originals = new Map(file.methods.map((method) => [method.name + method.descriptor, method]));
  const methods = new Map(originals);
  for (const method of patch.methods) {
    const merged = mergedMethod(method, originals, file.name);
    if (merged !== undefined) methods.set(merged.name + merged.descriptor, merged);
  }
  return { ...file, fields: [...fields.values()], methods: [...methods.values()] };
}

function mergedMethod(
  method: MemberInfo,
  originals: ReadonlyMap<string, MemberInfo>,
  className: string,
): MemberInfo | undefined {
  const { name, descriptor } = method;
  if (name.startsWith("<")) return undefined;
  if (method.code === undefined) {
    if (!name.startsWith(ORIGINAL)) return undefined;
    const wanted = name.slice(ORIGINAL.length);
    const original = originals.get(wanted + descriptor) ?? originals.get(`${SPECIAL_NAMES.get(wanted)}${descriptor}`);
    if (original === undefined) throw new TranslationError(`${className} has no method ${wanted}${descriptor}.`);
    return { ...original, name, access: (original.access & ACCESS.static) | ACCESS.private };
  }
  const realName = name.startsWith("$") ? (SPECIAL_NAMES.get(name) ?? name) : name;
  const access = originals.get(realName + descriptor)?.access ?? method.access;
  if (((access ^ method.access) & ACCESS.static) !== 0)
    throw new TranslationError(`${className}.${name} and its patch must both be static, or neither.`);
  return { ...method, name: realName, access: access & ~(ACCESS.native | ACCESS.abstract) };
}
