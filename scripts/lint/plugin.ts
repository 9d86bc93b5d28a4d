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

const rules: Readonly<Record<string, object>> = {
  "no-swallowed-error": noSwallowedError,
  "no-current-date": noCurrentDate,
};

// oxlint-disable-next-line import/no-default-export -- oxlint loads the default export.
export default { meta: { name: "dikast" }, rules };
