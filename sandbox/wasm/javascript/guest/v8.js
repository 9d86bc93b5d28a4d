// What V8 has beyond the standard, and how the other files report what they cannot do as Node does.
(() => {
  const host = internal.host;

  /** Adds properties that `for…in` does not see, like the built-in ones. */
  internal.define = (target, properties) => {
    for (const [name, value] of Object.entries(properties)) Object.defineProperty(target, name, { value, writable: true, configurable: true });
  };

  const warned = new Set();
  internal.differs = (what) => {
    if (!warned.has(what)) host.write(2, `warning: ${what}, unlike in Node [differs]\n`);
    warned.add(what);
  };

  internal.unavailable = (what) => new Error(`${what} is not available in the sandbox`);

  // `bounds` has the start and end of the match and of its groups.
  const matchParts = {
    "input $_": () => [0],
    "lastMatch $&": (bounds) => bounds,
    "lastParen $+": (bounds) => bounds.slice(2).slice(-2),
    "leftContext $`": (bounds) => [0, bounds[0]],
    "rightContext $'": (bounds) => [bounds[1]],
  };
  for (let group = 1; group <= 9; group += 1) matchParts[`$${group}`] = (bounds) => bounds.slice(2 * group);
  for (const [names, select] of Object.entries(matchParts)) {
    const get = () => {
      const [text = "", ...bounds] = host.lastMatch();
      const [start = text.length, end] = select(bounds);
      return text.slice(start, end);
    };
    for (const name of names.split(" ")) Object.defineProperty(RegExp, name, { get, set: () => {}, configurable: true });
  }

  for (const name of ["toString", "toTimeString"]) {
    const original = Date.prototype[name];
    internal.define(Date.prototype, {
      [name]() {
        return original.call(this).replace("GMT+0000", "GMT+0000 (Coordinated Universal Time)");
      },
    });
  }
})();
