// Solutions start themselves again, as a process or a worker, to get a larger stack. Here the stack is large already, so
// the child runs in the same interpreter. It shares the parent's globals and streams, and its `process.exit` ends both.
(() => {
  const { host, builtins, EventEmitter } = internal;
  const { process, path } = builtins;
  const NODE = /(?:^|\/)node$/;

  const sendTo = (receiver) => (message) => {
    const copy = structuredClone(message);
    setImmediate(() => receiver.emit("message", copy));
    return true;
  };
  /** Piping to or from the child has nothing to do, because the streams are shared. */
  const sharedStream = () => Object.assign(new EventEmitter(), { isShared: true, pipe: (target) => target });

  function ownFile(name) {
    const file = path.resolve(builtins.url.fileURLToPath(name));
    if (host.file(file) === undefined) throw internal.unavailable("Starting another program");
    return file;
  }

  class Child extends EventEmitter {
    stdin = sharedStream();
    stdout = sharedStream();
    stderr = sharedStream();
    constructor(start) {
      super();
      setImmediate(start);
      process.once("beforeExit", (code) => {
        this.emit("exit", code, null);
        this.emit("close", code, null);
      });
    }
  }

  /** Returns a function that runs `node FLAGS… FILE ARGUMENTS…`. */
  function nodeCommand(command, args, options = args) {
    const words = Array.isArray(args) ? args.map(String) : [];
    const at = words.findIndex((word) => !/^-|^\d+$/.test(word));
    if (!NODE.test(command) || at < 0) throw internal.unavailable("Starting another program");
    const file = ownFile(words[at]);
    const streams = typeof options?.stdio === "string" ? [options.stdio, options.stdio] : (options?.stdio ?? []);
    if (![0, 1].every((fd) => streams[fd] === "inherit" || (streams[fd]?.fd ?? streams[fd]) === fd))
      throw internal.unavailable('A child process without stdio: "inherit"');
    return () => {
      process.execArgv = words.slice(0, at);
      process.env = Object.fromEntries(Object.entries(options.env ?? process.env).map(([name, value]) => [name, String(value)]));
      internal.restart(file, words.slice(at + 1));
    };
  }

  function spawnSync(command, args, options) {
    nodeCommand(command, args, options)();
    do {
      internal.runTicks();
      while (host.runJob());
    } while (internal.runTicks() || internal.turn());
    return { status: process.exitCode ?? 0, signal: null, stdout: null, stderr: null };
  }

  builtins.child_process = {
    fork(file, args, options = Array.isArray(args) ? {} : args) {
      const words = [...(options?.execArgv ?? []), file, ...(Array.isArray(args) ? args : [])];
      const start = nodeCommand("node", words, { stdio: options?.silent ? "pipe" : "inherit", ...options });
      const child = new Child(() => {
        Object.assign(process, { send: sendTo(child), connected: true, disconnect: () => {} });
        start();
      });
      return Object.assign(child, { send: sendTo(process), disconnect: () => {} });
    },
    spawn: (command, args, options) => new Child(nodeCommand(command, args, options)),
    spawnSync,
    execFileSync: (command, args, options) => spawnSync(command, args, options).stdout,
    execSync(line, options) {
      const [command, ...args] = line.replace(/^ulimit -s \w+ *(?:&&|;)|["']/g, "").trim().split(/\s+/);
      return spawnSync(command, args, options).stdout;
    },
  };

  class Worker extends Child {
    constructor(name, options = {}) {
      if (options.eval) throw internal.unavailable("A worker with the option eval");
      const file = ownFile(name);
      const workerData = structuredClone(options.workerData);
      const parentPort = Object.assign(new EventEmitter(), { close: () => {} });
      super(() => {
        builtins.worker_threads = { Worker, isMainThread: false, parentPort, workerData, threadId: 1 };
        process.env = options.env ?? process.env;
        internal.restart(file, options.argv?.map(String) ?? []);
      });
      parentPort.postMessage = sendTo(this);
      this.postMessage = sendTo(parentPort);
    }
    async terminate() {}
  }
  builtins.worker_threads = { Worker, isMainThread: true, parentPort: null, workerData: null, threadId: 0 };

  const runInNewContext = (code, names = {}) => new Function("with (arguments[1]) return eval(arguments[0])")(code, names);
  const runInThisContext = (code) => (0, eval)(code);
  class Script {
    constructor(code) {
      this.runInThisContext = () => runInThisContext(code);
      this.runInNewContext = (names) => runInNewContext(code, names);
    }
  }
  builtins.vm = { runInThisContext, runInNewContext, Script };
})();
