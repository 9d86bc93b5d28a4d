export function stampOf(root: string, files: readonly string[]): string;
export function currentBuild(root: string, name: string): string | undefined;
