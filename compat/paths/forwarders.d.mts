export function checkoutModules(): string[];
export function targetsOf(module: string): readonly string[] | undefined;
export function checkoutForwarders(): Map<string, string>;
export function writeCheckoutForwarders(root: string): void;
export function writePackageForwarders(built: string): void;
