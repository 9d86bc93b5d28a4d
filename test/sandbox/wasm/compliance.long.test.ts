import { createWasmSandbox } from "../../../sandbox/wasm/evaluator/index.ts";
import { testSandbox } from "../../compliance/sandbox.ts";
import { sized } from "../../support/forms.ts";

// C has the toolchain of C++, and its own programs in clang/ and hostile/.
const languages = sized(["cpp", "python3", "javascript"], ["c", "cpp", "python3", "javascript"]);

testSandbox("wasm", () => createWasmSandbox({ workers: 1, shortLived: sized(true, false) }), {
  exact: true,
  languages,
});
