// Standard streams, `fs` and `readline` over the host's two calls: read what there is, write this.
(() => {
  const host = internal.host;
  const { EventEmitter, Buffer } = internal;
  const CHUNK = 65536;
  /** Text for stdout is handed over in pieces of this many characters, and before the program waits or ends. */
  const PENDING_MAX = 8192;
  /** Another program reads along: each piece is handed over at once, as by Node. */
  let isTalking = false;

  let pending = [];
  let pendingLength = 0;
  const flush = () => {
    if (pending.length === 0) return;
    const text = pending.join("");
    pending = [];
    pendingLength = 0;
    host.write(1, text);
  };
  const writeText = (text) => {
    pending[pending.length] = text;
    pendingLength += text.length;
    if (isTalking || pendingLength > PENDING_MAX) flush();
  };
  const writeBytes = (fd, data) => {
    if (fd === 1) flush();
    host.write(fd, data);
  };
  const read = (max) => {
    flush();
    return host.read(max);
  };
  internal.flush = flush;
  internal.writeText = writeText;
  internal.talk = () => {
    isTalking = true;
  };

  /** Everything up to the end of the input, as bytes. */
  function readAll() {
    const parts = [];
    for (;;) {
      const part = read(0x7fffffff);
      if (part.length === 0) break;
      parts.push(part);
    }
    return parts.length === 1 ? parts[0] : Buffer.concat(parts);
  }

  class Stdin extends EventEmitter {
    fd = 0;
    isTTY = undefined;
    #encoding = undefined;
    #flowing = false;
    #ended = false;
    #partial = new Uint8Array(0);
    #readable = [];
    #read;

    /** @param source returns the next bytes, up to a given number; by default those of standard input. */
    constructor(source = read) {
      super();
      this.#read = source;
    }
    onListener(event) {
      if (event === "data") this.resume();
      if (event === "readable") this.#flowing = true;
    }
    setEncoding(encoding) {
      this.#encoding = encoding;
      return this;
    }
    resume() {
      this.#flowing = true;
      return this;
    }
    pause() {
      this.#flowing = false;
      return this;
    }
    isPaused() {
      return !this.#flowing;
    }
    unref() {
      return this;
    }
    ref() {
      return this;
    }
    destroy() {
      this.#flowing = false;
      return this;
    }
    read(size = Infinity) {
      const chunks = this.#readable;
      if (chunks.length === 0) return null;
      const all = chunks.length === 1 ? chunks[0] : this.#encoding === undefined ? Buffer.concat(chunks) : chunks.join("");
      if (size !== Infinity && all.length < size && !this.#ended) return null;
      this.#readable = size < all.length ? [all.slice(size)] : [];
      return all.slice(0, size);
    }
    toArray() {
      return Array.fromAsync(this);
    }
    pipe(target) {
      if (target.isShared) return target;
      this.on("data", (chunk) => target.write(chunk));
      this.on("end", () => target.end?.());
      return target;
    }
    /** Reads once for whoever listens. @returns false when nobody does or all is read. */
    pump() {
      if (!this.#flowing || this.#ended) return false;
      const chunk = this.next();
      if (chunk === undefined) {
        this.emitIf("readable");
        this.emit("end");
        this.emit("close");
      } else {
        if (this.listenerCount("readable") > 0) this.#readable.push(chunk);
        if (this.listenerCount("data") > 0) this.emit("data", chunk);
        this.emitIf("readable");
      }
      return true;
    }
    emitIf(event) {
      if (this.listenerCount(event) > 0) this.emit(event);
    }
    /** The next piece in the wanted form; undefined at the end. Characters are never cut in two. */
    next() {
      for (;;) {
        if (this.#ended) return undefined;
        const bytes = this.#read(CHUNK);
        if (bytes.length === 0) {
          this.#ended = true;
          if (this.#partial.length === 0) return undefined;
          const rest = this.#partial;
          this.#partial = new Uint8Array(0);
          return this.#encoding === undefined ? internal.asBuffer(rest) : host.decode(rest);
        }
        if (this.#encoding === undefined) return internal.asBuffer(bytes);
        if (!/^utf-?8$/i.test(this.#encoding)) return internal.asBuffer(bytes).toString(this.#encoding);
        const whole = this.#partial.length === 0 ? bytes : Buffer.concat([this.#partial, bytes]);
        const end = whole.length - internal.incomplete(whole);
        this.#partial = whole.slice(end);
        if (end > 0) return host.decode(whole.subarray(0, end));
      }
    }
    async *[Symbol.asyncIterator]() {
      for (let chunk = this.next(); chunk !== undefined; chunk = this.next()) yield chunk;
    }
    /** What a synchronous reader gets: all the rest. */
    drain() {
      this.#ended = true;
      return readAll();
    }
  }

  class Output extends EventEmitter {
    isTTY = undefined;
    writable = true;
    columns = undefined;
    constructor(fd) {
      super();
      this.fd = fd;
    }
    write(data, encoding, callback) {
      if (typeof data !== "string") writeBytes(this.fd, toBytes(data));
      else if (typeof encoding === "string" && !/^utf-?8$/i.test(encoding)) writeBytes(this.fd, internal.encode(data, encoding));
      else if (this.fd === 1) writeText(data);
      else host.write(this.fd, data);
      const done = typeof encoding === "function" ? encoding : callback;
      if (typeof done === "function") internal.nextTick(done);
      return true;
    }
    end(data, encoding) {
      if (typeof data === "function") internal.nextTick(data);
      else if (data !== undefined && data !== null) this.write(data, encoding);
      return this;
    }
    setDefaultEncoding() {
      return this;
    }
    setEncoding() {
      return this;
    }
    cork() {}
    uncork() {}
    destroy() {
      return this;
    }
  }

  function toBytes(data) {
    if (data instanceof Uint8Array) return data;
    if (ArrayBuffer.isView(data)) return new Uint8Array(data.buffer, data.byteOffset, data.byteLength);
    throw Object.assign(
      new TypeError(`The "chunk" argument must be of type string or an instance of Buffer, TypedArray, or DataView. Received ${internal.inspect(data)}`),
      { code: "ERR_INVALID_ARG_TYPE" },
    );
  }

  internal.stdin = new Stdin();
  /** The streams that the event loop reads from. */
  internal.inputs = [internal.stdin];
  internal.stdout = new Output(1);
  internal.stderr = new Output(2);

  /** The relative names work on judges that run programs in the root directory. */
  const STDIN_NAMES = new Set([0, "/dev/stdin", "dev/stdin", "./dev/stdin", "/dev/fd/0", "/proc/self/fd/0"]);

  function failure(code, errno, call, path) {
    const text = { ENOENT: "no such file or directory", EROFS: "read-only file system", EBADF: "bad file descriptor" }[code];
    return Object.assign(new Error(`${code}: ${text}, ${call}${path === undefined ? "" : ` '${path}'`}`), { errno, code, syscall: call, path });
  }

  function readFileSync(path, options) {
    const encoding = typeof options === "string" ? options : options?.encoding;
    const bytes = STDIN_NAMES.has(path) ? internal.stdin.drain() : opened.has(path) ? readFrom(path, Infinity) : host.file(String(path));
    if (bytes === undefined) throw failure("ENOENT", -2, "open", String(path));
    return encoding === undefined || encoding === null ? internal.asBuffer(bytes) : internal.asBuffer(bytes).toString(encoding);
  }

  function writeFileSync(path, data) {
    const text = typeof data === "string" || data instanceof Uint8Array ? data : String(data);
    if (path === 1 || path === "/dev/stdout") writeBytes(1, text);
    else if (path === 2 || path === "/dev/stderr") host.write(2, text);
    else if (opened.has(path)) appendFileSync(path, text);
    else if (!host.store(String(path), text, false)) throw failure("EROFS", -30, "open", String(path));
  }

  function appendFileSync(path, data) {
    const text = typeof data === "string" || data instanceof Uint8Array ? data : String(data);
    if (path === 1 || path === 2 || path === "/dev/stdout" || path === "/dev/stderr") writeFileSync(path, text);
    else if (!host.store(String(opened.get(path)?.path ?? path), text, true)) throw failure("EROFS", -30, "open", String(path));
  }

  /** Open files by descriptor: `{ path }` if written, `{ bytes, position }` if read. */
  const opened = new Map();
  let nextDescriptor = 3;

  function openSync(path, flags = "r") {
    if (STDIN_NAMES.has(path)) return 0;
    if (path === "/dev/stdout") return 1;
    if (path === "/dev/stderr") return 2;
    if (String(flags).startsWith("r")) opened.set(nextDescriptor, { bytes: readFileSync(path), position: 0 });
    else {
      (String(flags).startsWith("a") ? appendFileSync : writeFileSync)(path, "");
      opened.set(nextDescriptor, { path });
    }
    return nextDescriptor++;
  }

  /** Up to `max` bytes, at a position or, without one, where the last read ended. */
  function readFrom(fd, max, position) {
    if (fd === 0) return position === undefined ? read(max) : host.read(max, position);
    const file = opened.get(fd);
    if (file?.bytes === undefined) throw failure("EBADF", -9, "read");
    const bytes = file.bytes.subarray(position ?? file.position, (position ?? file.position) + max);
    if (position === undefined) file.position += bytes.length;
    return bytes;
  }

  function statSync(path) {
    const size = STDIN_NAMES.has(path) ? host.inputSize() : (opened.get(path)?.bytes ?? readFileSync(path)).length;
    return { size: Math.max(0, size), isFile: () => size >= 0, isFIFO: () => size < 0, isDirectory: () => false };
  }

  class FileOutput extends Output {
    write(data, encoding, callback) {
      appendFileSync(this.fd, data);
      const done = typeof encoding === "function" ? encoding : callback;
      if (typeof done === "function") internal.nextTick(done);
      return true;
    }
    end(data, encoding) {
      if (typeof data !== "function") super.end(data, encoding);
      internal.nextTick(() => {
        [data, encoding].find((each) => typeof each === "function")?.();
        this.emit("finish");
        this.emit("close");
      });
      return this;
    }
    close() {
      this.end();
    }
  }

  const fs = {
    readFileSync,
    writeFileSync,
    appendFileSync,
    existsSync: (path) => STDIN_NAMES.has(path) || host.file(String(path)) !== undefined,
    openSync,
    closeSync: (fd) => void opened.delete(fd),
    readSync: (fd, buffer, offsetOrOptions, length, position) => {
      const options = typeof offsetOrOptions === "object" && offsetOrOptions !== null ? offsetOrOptions : { offset: offsetOrOptions, length, position };
      const offset = options.offset ?? 0;
      const at = Number(options.position ?? -1);
      const bytes = readFrom(fd, Math.min(options.length ?? Infinity, buffer.byteLength - offset), at < 0 ? undefined : at);
      toBytes(buffer).set(bytes, offset);
      return bytes.length;
    },
    writeSync: (fd, data, offset, length) => {
      if (fd !== 1 && fd !== 2 && opened.get(fd)?.path === undefined) throw failure("EBADF", -9, "write");
      const part = typeof data === "string" || offset === undefined ? data : data.subarray(offset, length === undefined ? undefined : offset + length);
      if (opened.has(fd)) appendFileSync(fd, part);
      else writeBytes(fd, part);
      return typeof part === "string" ? Buffer.byteLength(part) : part.length;
    },
    statSync,
    fstatSync: (fd) => (fd === 1 || fd === 2 ? { size: 0, isFile: () => false, isFIFO: () => true } : statSync(fd)),
    writeFile: (path, data, options, callback = options) => {
      writeFileSync(path, data);
      setImmediate(() => callback?.(null));
    },
    read: (fd, buffer, ...rest) => void setImmediate(() => rest.pop()(null, fs.readSync(fd, buffer, ...rest), buffer)),
    write: (fd, data, ...rest) => void setImmediate(rest.pop(), null, fs.writeSync(fd, data, ...rest), data),
    accessSync: (path) => void statSync(path),
    realpathSync: (path) => internal.builtins.path.resolve(path),
    fsyncSync: () => {},
    readFile: (path, options, callback = options) => {
      setImmediate(() => {
        let result;
        try {
          result = readFileSync(path, callback === options ? undefined : options);
        } catch (error) {
          return callback(error);
        }
        return callback(null, result);
      });
    },
    createReadStream: (path, options) => {
      const fd = options?.fd ?? openSync(path);
      const stream = fd === 0 ? internal.stdin : new Stdin((max) => readFrom(fd, max).slice());
      if (fd !== 0) internal.inputs.push(stream);
      const encoding = typeof options === "string" ? options : options?.encoding;
      return encoding === undefined ? stream : stream.setEncoding(encoding);
    },
    createWriteStream: (path, options) => {
      if (path === "/dev/stdout" || options?.fd === 1) return internal.stdout;
      if (path === "/dev/stderr" || options?.fd === 2) return internal.stderr;
      return new FileOutput(options?.fd ?? openSync(path, options?.flags ?? "w"));
    },
    constants: {},
  };
  fs.promises = {
    readFile: async (path, options) => readFileSync(path, options),
    writeFile: async (path, data) => writeFileSync(path, data),
    appendFile: async (path, data) => appendFileSync(path, data),
  };
  internal.fs = fs;

  /** Lines of the input, one `line` event each; `\n`, `\r\n` and a last line without an end count. */
  class Interface extends EventEmitter {
    #input;
    #output;
    #rest = "";
    /** Lines that were read and not yet handed out: those from `#next` on. */
    #lines = [];
    #next = 0;
    #waiting = [];
    #questions = [];
    #closed = false;
    #ended = false;
    #paused = false;
    #prompt = "> ";
    #asked = false;

    constructor(options) {
      super();
      this.#input = options?.input ?? internal.stdin;
      this.#output = options?.output;
      if (options?.prompt !== undefined) this.#prompt = options.prompt;
      this.#input.setEncoding?.("utf8");
      this.#input.on("data", (chunk) => this.#feed(String(chunk)));
      this.#input.on("end", () => this.#finish());
    }
    get closed() {
      return this.#closed;
    }
    get terminal() {
      return false;
    }
    #feed(chunk) {
      if (this.#closed) return;
      // Searching the whole of a long line again for each of its pieces would take quadratic time.
      const hasReturn = chunk.includes("\r") || this.#rest[this.#rest.length - 1] === "\r";
      const text = (this.#rest += chunk);
      if (!hasReturn && !chunk.includes("\n")) return;
      const lines = hasReturn ? text.split(/\r\n|\n|\r(?!$)/) : text.split("\n");
      this.#rest = lines.pop();
      this.#keep(lines);
      this.#flow();
    }
    #finish() {
      if (this.#closed) return;
      if (this.#rest !== "") this.#keep([this.#rest.endsWith("\r") ? this.#rest.slice(0, -1) : this.#rest]);
      this.#rest = "";
      this.#ended = true;
      this.#flow();
    }
    #keep(lines) {
      this.#lines = this.#next === this.#lines.length ? lines : this.#lines.slice(this.#next).concat(lines);
      this.#next = 0;
    }
    get #waitingLines() {
      return this.#lines.length - this.#next;
    }
    #take() {
      return this.#lines[this.#next++];
    }
    /** As in Node, the lines that were already read still arrive after `close`. */
    #flow() {
      while (this.#next < this.#lines.length && !this.#paused) {
        if (this.#questions.length > 0) this.#questions.shift()(this.#take());
        else if (this.#waiting.length > 0) this.#waiting.shift()({ value: this.#take(), done: false });
        // Lines that nobody waits for are kept for the next question or iteration.
        else if (this.iterating || this.listenerCount("line") === 0) break;
        else this.emit("line", this.#take());
      }
      const wanted = this.iterating || this.#asked;
      if (this.#ended && (this.#waitingLines === 0 || !wanted) && !this.#paused) this.close();
    }
    close() {
      if (this.#closed) return;
      this.#closed = true;
      this.#input.pause?.();
      for (const waiting of this.#waiting.splice(0)) waiting({ value: undefined, done: true });
      this.emit("close");
    }
    pause() {
      this.#paused = true;
      this.#input.pause?.();
      this.emit("pause");
      return this;
    }
    resume() {
      this.#paused = false;
      this.#input.resume?.();
      if (this.#waitingLines > 0 || this.#ended) setImmediate(() => this.#flow());
      return this;
    }
    setPrompt(prompt) {
      this.#prompt = prompt;
    }
    getPrompt() {
      return this.#prompt;
    }
    prompt() {
      this.#output?.write(this.#prompt);
      this.resume();
    }
    write() {}
    question(query, options, callback = options) {
      this.#output?.write(query);
      this.#asked = true;
      this.#questions.push(callback);
      this.resume();
    }
    [Symbol.asyncIterator]() {
      this.iterating = true;
      return {
        next: () => {
          if (this.#waitingLines > 0) return Promise.resolve({ value: this.#take(), done: false });
          if (this.#ended || this.#closed) {
            this.close();
            return Promise.resolve({ value: undefined, done: true });
          }
          return new Promise((resolve) => {
            this.#waiting.push(resolve);
            this.#input.resume?.();
          });
        },
        return: () => {
          this.close();
          return Promise.resolve({ value: undefined, done: true });
        },
        [Symbol.asyncIterator]() {
          return this;
        },
      };
    }
  }

  const createInterface = (input, output) => new Interface(typeof input?.on === "function" ? { input, output } : input);
  internal.readline = { createInterface, Interface, clearLine: () => true, cursorTo: () => true, moveCursor: () => true, clearScreenDown: () => true };
  class PromiseInterface extends Interface {
    question(query) {
      return new Promise((resolve) => super.question(query, resolve));
    }
  }
  internal.readlinePromises = {
    createInterface: (input, output) => new PromiseInterface(typeof input?.on === "function" ? { input, output } : input),
    Interface: PromiseInterface,
  };
  internal.readline.promises = internal.readlinePromises;
})();
