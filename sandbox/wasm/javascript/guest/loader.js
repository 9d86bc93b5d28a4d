// `require`, `import`, and the start of the main program.
(() => {
  const { host, builtins } = internal;
  const { path, process } = builtins;
  const { normalize } = path;
  const TYPESCRIPT = /\.[cm]?ts$/;

  const placeholder = (module, name) =>
    function () {
      throw internal.unavailable(`${module}.${name}`);
    };
  for (const module of internal.emptyModules)
    builtins[module] = new Proxy({}, { get: (_, name) => (typeof name === "string" && !["then", "__esModule"].includes(name) ? placeholder(module, name) : undefined) });

  const missing = (name) => Object.assign(new Error(`Cannot find module '${name}'`), { code: "MODULE_NOT_FOUND" });
  const loaded = new Map();

  function resolve(name, from) {
    const base = normalize(name.startsWith("/") ? name : `${path.dirname(from)}/${name}`);
    return [base, `${base}.js`, `${base}.cjs`, `${base}.mjs`, `${base}.json`, `${base}.ts`, base.replace(/js$/, "ts"), `${base}/index.js`, `${base}/index.ts`].find((candidate) => host.file(candidate) !== undefined);
  }

  function makeRequire(from) {
    return Object.assign(
      (name) => {
        const bare = String(name).replace(/^node:/, "");
        if (Object.hasOwn(builtins, bare)) return builtins[bare];
        const file = /^[./]/.test(name) ? resolve(name, from) : undefined;
        if (file === undefined) throw missing(name);
        return load(file);
      },
      { resolve: (name) => name, cache: {}, main: loaded.values().next().value },
    );
  }

  function load(file) {
    const known = loaded.get(file);
    if (known !== undefined) return known.exports;
    const source = host.decode(host.file(file));
    if (file.endsWith(".json")) {
      const module = { exports: JSON.parse(source) };
      loaded.set(file, module);
      return module.exports;
    }
    return runCommonJs(file, source);
  }

  /** The variables that Node gives a CommonJS file. */
  function variablesOf(file) {
    const parent = loaded.values().next().value ?? null;
    const module = { exports: {}, id: parent === null ? "." : file, filename: file, loaded: false, parent, children: [], paths: [] };
    loaded.set(file, module);
    module.require = makeRequire(file);
    process.mainModule = parent ?? module;
    return { exports: module.exports, require: module.require, module, __filename: file, __dirname: path.dirname(file) };
  }

  function runCommonJs(file, source) {
    const { module, require } = variablesOf(file);
    const wrapper = host.evaluate(internal.wrap(source), file, false);
    wrapper.call(module.exports, module.exports, require, module, file, path.dirname(file));
    module.loaded = true;
    return module.exports;
  }

  /** On one line, so that line numbers stay. */
  internal.wrap = (source) => `(function (exports, require, module, __filename, __dirname) { ${source.replace(/^\uFEFF?#!/, "//")}\n})`;

  /** The names in all import lists so far. A built-in module exports them all, so that an unused import does no harm. */
  const importedNames = new Set();

  function prepareModule(file, source) {
    for (const [, list] of source.matchAll(/\bimport[\w\s,$]*\{([^}]*)\}/g)) for (const name of list.match(/[\w$]+/g) ?? []) importedNames.add(name);
    const code = source.replace(/^\uFEFF?#!/, "//");
    if (!TYPESCRIPT.test(file)) return code;
    // `tsc` turns a module into CommonJS. As globals, its variables do not clash with the program's own.
    if (loaded.size === 0 || globalThis.require === undefined) internal.define(globalThis, variablesOf(file));
    else if (code.includes("require.main")) return `const module = { exports: {} }; ${code}`;
    return code;
  }

  /** The source of a module for `import`: a built-in one names all its properties. */
  internal.moduleSource = (name) => {
    const bare = name.replace(/^node:|#\d+$/g, "");
    if (!name.startsWith("/") && Object.hasOwn(builtins, bare)) {
      const names = [...new Set([...Object.keys(builtins[bare]), ...importedNames])].filter((key) => /^[a-zA-Z_$][\w$]*$/.test(key) && key !== "default");
      const exports = names.map((key) => `const _${key} = get("${bare}", "${key}"); export { _${key} as ${key} };`);
      return `const get = globalThis[Symbol.for("dikast.builtin")]; export default get("${bare}"); ${exports.join("")}`;
    }
    const bytes = name.startsWith("/") ? host.file(name) : undefined;
    if (bytes === undefined && checking) return "";
    if (bytes === undefined) throw missing(name);
    if (name.endsWith(".json")) return `export default ${host.decode(bytes)}`;
    const source = host.decode(bytes);
    if (!host.isModule(source, name)) {
      return `export default globalThis[Symbol.for("dikast.load")](${JSON.stringify(name)});`;
    }
    return prepareModule(name, source);
  };
  /** Whether sources are only compiled: what they import need not be there, as little as for `node --check`. */
  let checking = false;
  internal.check = () => {
    checking = true;
  };
  internal.moduleName = (base, name) => {
    if (/^[./]/.test(name)) return resolve(name, base) ?? name;
    if (checking || Object.hasOwn(builtins, name.replace(/^node:/, ""))) return `${name}#${restarts}`;
    throw missing(name);
  };
  Object.defineProperty(globalThis, Symbol.for("dikast.builtin"), {
    value: (module, name) => (name === undefined ? builtins[module] : name in builtins[module] ? builtins[module][name] : placeholder(module, name)),
  });
  Object.defineProperty(globalThis, Symbol.for("dikast.load"), { value: load });

  /** What the host calls first: runs the main program up to its first pause. */
  internal.main = (file, args, isModule, isTalking) => {
    if (isTalking) internal.talk();
    process.argv = ["/usr/bin/node", file, ...args];
    builtins.module.createRequire = () => makeRequire(file);
    const source = host.decode(host.file(file));
    if (isModule) return host.evaluate(prepareModule(file, source), file, true);
    runCommonJs(file, source);
    return undefined;
  };

  /** It is part of a built-in module's name, so that a child imports its own `worker_threads` and `process.argv`. */
  let restarts = 0;
  internal.restart = (file, args) => {
    restarts += 1;
    loaded.clear();
    internal.main(file, args, host.isModule(host.decode(host.file(file)), file), false);
  };
})();
