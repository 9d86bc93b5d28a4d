/** Types for the parts of `packages.cjs` that TypeScript code uses. */
type Packages = Readonly<Record<string, { readonly version: string; readonly integrity?: string }>>;

export function readLock(project: string): Packages;
export function installMissing(directory: string, wanted: Packages, options: { what: string }): Promise<string[]>;
