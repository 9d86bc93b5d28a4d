/** The contest's rules and each problem's limits. */
import { resource } from "../resource.ts";

export const rules = resource("rules", {});
