/** A replacer for `JSON.stringify`: big integers become decimal strings, and bytes become base64. */
export function jsonable(_key: string, value: unknown): unknown {
  if (typeof value === "bigint") return value.toString();
  return value instanceof Uint8Array ? Buffer.from(value).toString("base64") : value;
}
