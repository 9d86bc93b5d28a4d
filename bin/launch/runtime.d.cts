/** Types for the parts of `runtime.cjs` that TypeScript code uses. */
type Environment = Readonly<Record<string, string | undefined>>;

export function isNewEnough(version: string, platform?: string): boolean;
export function unsupported(platform?: string, arch?: string): string | undefined;
export function cacheDirectory(environment?: Environment): string;
export function sharedNodeDirectory(environment?: Environment): string;
