/** Runs and judges programs in this browser. Import it lazily: the first view must not grow. */
export { BrowserSandbox, type BrowserSandboxOptions } from "./browser-sandbox.ts";
export type { Download } from "./toolchains.ts";
