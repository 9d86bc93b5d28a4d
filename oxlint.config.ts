import { defineConfig } from "oxlint";
import { PRODUCT_RULES } from "./scripts/lint/product-rules.ts";

// oxlint-disable-next-line import/no-default-export -- oxlint loads the default export.
export default defineConfig({
  jsPlugins: ["./scripts/lint/plugin.ts"],
  plugins: ["typescript", "unicorn", "oxc", "import"],
  categories: { correctness: "error", suspicious: "error" },
  env: { node: true, es2024: true },
  rules: {
    "typescript/no-floating-promises": [
      "error",
      {
        allowForKnownSafeCalls: [{ from: "package", name: ["test", "describe", "it", "suite"], package: "node:test" }],
      },
    ],
    "unicorn/require-post-message-target-origin": "off",
    "typescript/no-misused-promises": "error",
    "typescript/switch-exhaustiveness-check": "error",
    "typescript/no-explicit-any": "error",
    "import/no-default-export": "error",
    "import/no-cycle": "error",
    "import/no-unassigned-import": ["error", { allow: ["**/*.css", "pdfjs-dist/**"] }],
    "no-await-in-loop": "off",
    "unicorn/no-array-sort": "off",
    "unicorn/no-array-reverse": "off",
    "no-shadow": "off",
    "no-underscore-dangle": "off",
    "typescript/no-unsafe-type-assertion": "off",
    "typescript/consistent-return": "off",
  },
  overrides: PRODUCT_RULES,
  ignorePatterns: ["dist", "node_modules", "examples", "sandbox/wasm/javascript/guest", "bench/corpus"],
});
