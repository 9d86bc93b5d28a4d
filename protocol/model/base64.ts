/** Base64 without `Uint8Array.fromBase64`, which older browsers lack. */

const AT_ONCE = 32_768;

export function toBase64(bytes: Uint8Array): string {
  let binary = "";
  // The number of arguments in a call is limited.
  for (let at = 0; at < bytes.length; at += AT_ONCE) binary += String.fromCharCode(...bytes.subarray(at, at + AT_ONCE));
  return btoa(binary);
}

export function fromBase64(text: string): Uint8Array {
  const binary = atob(text);
  const bytes = new Uint8Array(binary.length);
  for (let at = 0; at < bytes.length; at += 1) bytes[at] = binary.charCodeAt(at);
  return bytes;
}
