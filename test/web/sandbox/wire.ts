/** JSON with bytes, between a test and its page. */
import { fromBase64, toBase64 } from "../../../protocol/model/base64.ts";

export function encode(value) {
  return JSON.stringify(value, function (key, each) {
    return this[key] instanceof Uint8Array ? { $bytes: toBase64(this[key]) } : each;
  });
}

export const decode = (text) =>
  JSON.parse(text, (_, each) => (each?.$bytes === undefined ? each : fromBase64(each.$bytes)));
