// The part of Node's Buffer that text-reading programs use, and the encoders of the web.
(() => {
  const host = internal.host;

  class Buffer extends Uint8Array {
    constructor(value, offset, length) {
      super(typeof value === "string" ? encode(value, offset) : value, offset, length);
    }
    static from(value, encodingOrOffset, length) {
      if (typeof value === "string") return encode(value, encodingOrOffset);
      if (value instanceof ArrayBuffer) return new Buffer(value, encodingOrOffset, length);
      return new Buffer(value);
    }
    static alloc(size, fill) {
      const buffer = new Buffer(size);
      if (fill !== undefined) buffer.fill(fill);
      return buffer;
    }
    static allocUnsafe(size) {
      return new Buffer(size);
    }
    static allocUnsafeSlow(size) {
      return new Buffer(size);
    }
    static compare(a, b) {
      const [x, y] = [latin1(a), latin1(b)];
      return x < y ? -1 : x > y ? 1 : 0;
    }
    static isBuffer(value) {
      return value instanceof Buffer;
    }
    static byteLength(value, encoding) {
      return typeof value === "string" ? encode(value, encoding).length : value.byteLength;
    }
    static concat(list, length = list.reduce((sum, part) => sum + part.length, 0)) {
      const whole = new Buffer(length);
      let at = 0;
      for (const part of list) {
        const rest = part.subarray(0, length - at);
        whole.set(rest, at);
        at += rest.length;
      }
      return whole;
    }
    toString(encoding = "utf8", start = 0, end = this.length) {
      const part = start === 0 && end >= this.length ? this : view(this, start, end);
      switch (String(encoding).toLowerCase()) {
        case "hex":
          return Array.from(part, (byte) => byte.toString(16).padStart(2, "0")).join("");
        case "latin1":
        case "binary":
          return latin1(part);
        case "ascii":
          return host.decodeBytes(part, 127);
        case "base64":
          return part.toBase64();
        case "base64url":
          return part.toBase64({ alphabet: "base64url", omitPadding: true });
        case "utf16le":
        case "ucs2":
          return String.fromCharCode(...new Uint16Array(new Uint8Array(part).buffer, 0, part.length >> 1));
        default:
          return host.decode(part);
      }
    }
    equals(other) {
      return this.length === other.length && this.every((byte, index) => byte === other[index]);
    }
    compare(other) {
      return Buffer.compare(this, other);
    }
    fill(value, start = 0, end = this.length) {
      if (typeof value !== "string" && !(value instanceof Uint8Array)) return super.fill(value, start, end);
      const pattern = Buffer.from(value);
      if (pattern.length <= 1) return super.fill(pattern[0], start, end);
      for (let at = start; at < end; at += 1) this[at] = pattern[(at - start) % pattern.length];
      return this;
    }
    write(text, ...rest) {
      const encoding = typeof rest.at(-1) === "string" ? rest.pop() : undefined;
      const [offset = 0, length = Infinity] = rest;
      const bytes = view(encode(text, encoding), 0, Math.min(length, this.length - offset));
      this.set(bytes, offset);
      return bytes.length;
    }
    copy(target, targetStart = 0, start = 0, end = this.length) {
      const part = this.subarray(start, Math.min(end, start + target.length - targetStart));
      target.set(part, targetStart);
      return part.length;
    }
    slice(start, end) {
      return this.subarray(start, end);
    }
    indexOf(value, from) {
      if (typeof value === "number") return super.indexOf(value, from);
      const wanted = typeof value === "string" ? encode(value) : value;
      outer: for (let at = from < 0 ? from + this.length : (from ?? 0); at + wanted.length <= this.length; at += 1) {
        for (let index = 0; index < wanted.length; index += 1) if (this[at + index] !== wanted[index]) continue outer;
        return at;
      }
      return -1;
    }
    lastIndexOf(value, from = this.length) {
      if (typeof value === "number") return super.lastIndexOf(value, from);
      return latin1(this).lastIndexOf(latin1(Buffer.from(value)), from < 0 ? from + this.length : from);
    }
    includes(value, from) {
      return this.indexOf(value, from) >= 0;
    }
    toJSON() {
      return { type: "Buffer", data: Array.from(this) };
    }
    inspectBytes() {
      const shown = Array.from(this.subarray(0, 50), (byte) => byte.toString(16).padStart(2, "0")).join(" ");
      const more = this.length > 50 ? ` ... ${this.length - 50} more byte${this.length > 51 ? "s" : ""}` : "";
      return `<Buffer${shown === "" ? "" : ` ${shown}`}${more}>`;
    }
  }

  const methods = {};
  for (const type of ["Int8", "Uint8", "Int16", "Uint16", "Int32", "Uint32", "BigInt64", "BigUint64", "Float32", "Float64"]) {
    const size = globalThis[`${type}Array`].BYTES_PER_ELEMENT;
    const [get, set] = [`get${type}`, `set${type}`];
    for (const name of { Float32: ["Float"], Float64: ["Double"] }[type] ?? [type, type.replace("Uint", "UInt")]) {
      for (const order of size === 1 ? [""] : ["LE", "BE"]) {
        methods[`read${name}${order}`] = function (offset = 0) {
          return new DataView(this.buffer, this.byteOffset, this.length)[get](offset, order === "LE");
        };
        methods[`write${name}${order}`] = function (value, offset = 0) {
          new DataView(this.buffer, this.byteOffset, this.length)[set](offset, value, order === "LE");
          return offset + size;
        };
      }
    }
  }
  for (const encoding of ["ascii", "latin1", "utf8"]) {
    methods[`${encoding}Slice`] = function (start, end) {
      return this.toString(encoding, start, end);
    };
    methods[`${encoding}Write`] = function (text, offset, length) {
      return this.write(text, offset, length, encoding);
    };
  }
  internal.define(Buffer.prototype, methods);

  const latin1 = (bytes) => host.decodeBytes(bytes, 255);

  function view(bytes, start, end) {
    const from = Math.min(Math.max(start, 0), bytes.length);
    return new Uint8Array(bytes.buffer, bytes.byteOffset + from, Math.max(0, Math.min(end, bytes.length) - from));
  }

  /** How many bytes at the end begin a UTF-8 character that is not complete. */
  function incomplete(bytes) {
    for (let back = 1; back <= Math.min(3, bytes.length); back += 1) {
      const byte = bytes[bytes.length - back];
      if ((byte & 0xc0) === 0x80) continue;
      const length = byte >= 0xf0 ? 4 : byte >= 0xe0 ? 3 : byte >= 0xc0 ? 2 : 1;
      return length > back ? back : 0;
    }
    return 0;
  }

  function encode(text, encoding = "utf8") {
    switch (String(encoding).toLowerCase()) {
      case "hex": {
        const buffer = new Buffer(text.length >> 1);
        for (let index = 0; index < buffer.length; index += 1) buffer[index] = Number.parseInt(text.slice(index * 2, index * 2 + 2), 16);
        return buffer;
      }
      case "latin1":
      case "binary":
      case "ascii": {
        const buffer = new Buffer(text.length);
        for (let index = 0; index < text.length; index += 1) buffer[index] = text.charCodeAt(index);
        return buffer;
      }
      case "base64":
      case "base64url":
        return asBuffer(Uint8Array.fromBase64(text.replaceAll("-", "+").replaceAll("_", "/").replace(/[^\w+/]/g, "")));
      case "utf16le":
      case "ucs2":
        return new Buffer(Uint16Array.from(text.split(""), (unit) => unit.charCodeAt(0)).buffer);
      default:
        return asBuffer(host.encode(text));
    }
  }

  function asBuffer(bytes) {
    return new Buffer(bytes.buffer, bytes.byteOffset, bytes.length);
  }

  internal.Buffer = Buffer;
  internal.asBuffer = asBuffer;
  internal.encode = encode;
  internal.incomplete = incomplete;
  globalThis.Buffer = Buffer;
  globalThis.TextEncoder = class TextEncoder {
    get encoding() {
      return "utf-8";
    }
    encode(text = "") {
      return host.encode(String(text));
    }
    encodeInto(text, target) {
      const bytes = host.encode(text).subarray(0, target.length);
      const whole = bytes.subarray(0, bytes.length - incomplete(bytes));
      target.set(whole);
      return { read: host.decode(whole).length, written: whole.length };
    }
  };
  globalThis.TextDecoder = class TextDecoder {
    /** The bytes of a character that the next piece completes. It is undefined before a text's first piece. */
    #partial;
    constructor(_encoding, options) {
      this.ignoreBOM = options?.ignoreBOM ?? false;
    }
    get encoding() {
      return "utf-8";
    }
    decode(data = new Uint8Array(0), options) {
      const piece = data instanceof Uint8Array ? data : new Uint8Array(data.buffer ?? data, data.byteOffset ?? 0, data.byteLength);
      const bytes = this.#partial?.length > 0 ? Buffer.concat([this.#partial, piece]) : piece;
      const end = bytes.length - (options?.stream ? incomplete(bytes) : 0);
      const text = host.decode(view(bytes, 0, end));
      const hasMark = this.#partial === undefined && !this.ignoreBOM && text[0] === "\uFEFF";
      this.#partial = options?.stream ? view(bytes, end, bytes.length).slice() : undefined;
      return hasMark ? text.slice(1) : text;
    }
  };
})();
