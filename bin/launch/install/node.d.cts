/** Types for the parts of `node.cjs` that TypeScript code uses. */
export const NODE_PACKAGES: Readonly<
  Record<string, { readonly name: string; readonly version: string; readonly integrity: string }>
>;
