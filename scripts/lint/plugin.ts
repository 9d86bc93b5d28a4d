/** The lint rules that oxlint does not have. */
import type { RuleTester } from "oxlint/plugins-dev";

type Rule = Parameters<RuleTester["run"]>[1];

const SWALLOWED = "This hides every error. Catch the one that you expect, or log it (see system/errors).";

/** `no-unused-vars` reports any other parameter that is not used. */
function isUsed(parameter: { readonly type: string; readonly name?: string } | null | undefined): boolean {
  return parameter != null && parameter.name?.startsWith("_") !== true;
}

/** A handler has to look at its error, or throw another. */
const noSwallowedError: Rule = {
  create: (context) => ({
    CallExpression({ callee, arguments: [first, second] }) {
      if (callee.type !== "MemberExpression" || callee.property.type !== "Identifier") return;
      const method = callee.property.name;
      if (method !== "catch" && method !== "then") return;
      const handler = method === "catch" ? first : second;
      if (handler?.type !== "ArrowFunctionExpression" && handler?.type !== "FunctionExpression") return;
      if (isUsed(handler.params[0])) return;
      // Another error takes its place.
      if (handler.body?.type === "BlockStatement" && handler.body.body[0]?.type === "ThrowStatement") return;
      context.report({ node: handler, message: SWALLOWED });
    },
    CatchClause(node) {
      if (isUsed(node.param) || node.body.body.at(-1)?.type === "ThrowStatement") return;
      context.report({ node, message: SWALLOWED });
    },
  }),
};

/** `no-restricted-globals` would also forbid formatting a given instant. */
const noCurrentDate: Rule = {
  create: (context) => ({
    NewExpression(node) {
      if (node.callee.type === "Identifier" && node.callee.name === "Date" && node.arguments.length === 0)
        context.report({ node, message: "Pure code receives the time from its caller." });
    },
  }),
};

const SYSTEM_TIME = new Set(["Date.now", "performance.now", "AbortSignal.timeout"]);
const TIMERS = new Set(["setTimeout", "setInterval"]);
const TIMER_MODULE = /^(?:node:)?timers\b/;
const GLOBAL_OBJECT = /^(?:globalThis|global|window|self)\./;
const OWN_CLOCK = "A test cannot move the system's clock. Import the time and the timers from system/clock.";

const noSystemClock: Rule = {
  create: (context) => {
    const imported = new Set<string>();
    const report = (node: Parameters<typeof context.report>[0]["node"] & object): void =>
      context.report({ node, message: OWN_CLOCK });
    return {
      ImportDeclaration({ source, specifiers }) {
        for (const specifier of specifiers) {
          imported.add(specifier.local.name);
          // An import of the whole module has its timers too.
          const isTimer =
            !("imported" in specifier) || ("name" in specifier.imported && TIMERS.has(specifier.imported.name));
          if (isTimer && TIMER_MODULE.test(source.value)) report(specifier);
        }
      },
      MemberExpression(node) {
        const name = context.sourceCode.getText(node).replace(GLOBAL_OBJECT, "");
        if (SYSTEM_TIME.has(name) || TIMERS.has(name)) report(node);
      },
      CallExpression({ callee }) {
        if (callee.type === "Identifier" && TIMERS.has(callee.name) && !imported.has(callee.name)) report(callee);
      },
      NewExpression(node) {
        if (node.callee.type === "Identifier" && node.callee.name === "Date" && node.arguments.length === 0)
          report(node);
      },
    };
  },
};

const rules: Readonly<Record<string, object>> = {
  "no-swallowed-error": noSwallowedError,
  "no-current-date": noCurrentDate,
  "no-system-clock": noSystemClock,
};

// oxlint-disable-next-line import/no-default-export -- oxlint loads the default export.
export default { meta: { name: "dikast" }, rules };
