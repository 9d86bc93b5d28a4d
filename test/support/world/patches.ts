import { syncBuiltinESMExports } from "node:module";

/** Replaces properties of Node's objects until `undo`. */
export class Patches {
  #originals = [];

  define(object, name, descriptor) {
    this.#originals.push([object, name, Object.getOwnPropertyDescriptor(object, name)]);
    Object.defineProperty(object, name, { configurable: true, ...descriptor });
  }

  set(object, name, value) {
    this.define(object, name, { value, writable: true });
  }

  setVariable(name, value) {
    this.define(process.env, name, { value, writable: true, enumerable: true });
  }

  /** `around` gets the original function, already bound, and then the arguments. */
  wrap(object, name, around) {
    const original = object[name];
    this.set(object, name, function (...args) {
      return around.call(this, original.bind(this), ...args);
    });
  }

  undo() {
    for (const [object, name, descriptor] of this.#originals.splice(0).reverse()) {
      if (descriptor === undefined) delete object[name];
      else Object.defineProperty(object, name, descriptor);
    }
    syncBuiltinESMExports();
  }
}
