/** Writes a module at each released path that the sources no longer have. */
import { mkdirSync, writeFileSync } from "node:fs";
import path from "node:path";
import { MOVED_MODULES } from "./moved-modules.ts";

/** `built` is the package's folder. Each module gets declarations too. */
export function writeForwardingModules(built: string): void {
  for (const [released, targets] of Object.entries(MOVED_MODULES)) {
    const lines = targets.map((target) => {
      const [module = "", names] = target.split(": ");
      const relative = path.posix.relative(path.posix.dirname(released), `${module}.js`).replace(/^(?!\.)/, "./");
      return `export ${names === undefined ? "*" : `{ ${names} }`} from "${relative}";\n`;
    });
    mkdirSync(path.join(built, path.dirname(released)), { recursive: true });
    for (const extension of [".js", ".d.ts"])
      writeFileSync(path.join(built, released + extension), lines.join(""), { flag: "wx" });
  }
}
