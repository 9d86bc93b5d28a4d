/** A replacer for `JSON.stringify`: big integers become decimal strings, and bytes become base64. */
export function jsonable(_key: string, value: unknown): unknown {
  if (typeof value === "bigint") return value.toString();
  return value instanceof Uint8Array ? Buffer.from(value).toString("base64") : value;
}

/** `JSON.stringify` with {@link jsonable}. A replacer makes that several times slower, and few values need one. */
export function toJson(value: unknown): string {
  return JSON.stringify(value, isPlain(value) ? undefined : jsonable);
}

function isPlain(value: unknown): boolean {
  if (typeof value !== "object" || value === null) return typeof value !== "bigint";
  if (value instanceof Uint8Array || "toJSON" in value) return false;
  return (Array.isArray(value) ? value : Object.values(value)).every(isPlain);
}
