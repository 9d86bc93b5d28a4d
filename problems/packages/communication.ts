/** Communication tasks: `type: communication` and its settings in problem.yaml, and the program in `manager/`. */
import { type Communication, INSTANCES_MAX, type OutputValidator, type Problem } from "../../protocol/model/problem.ts";
import type { Warn } from "./errors.ts";
import { programAt } from "./programs.ts";
import type { PackageTree } from "./tree.ts";
import type { YamlMap } from "./yaml.ts";

export const MANAGER_FOLDER = "manager";

/** `types` are the words of the problem's `type`. */
export function readCommunication(map: YamlMap, types: readonly string[], warn: Warn): Communication | undefined {
  const value = map.get("communication");
  if (!types.includes("communication")) return value?.fail('"communication" must also be among the words of "type"');
  const other = types.find((type) => type === "multi-pass" || type === "submit-answer" || type === "interactive");
  if (other !== undefined) map.get("type")?.fail(`"communication" and "${other}" exclude each other`);
  const settings = value?.map();
  for (const { position, message } of settings?.unknown(["instances", "io", "concurrent"]) ?? [])
    warn({ ...position, message });
  const io = settings?.get("io")?.oneOf(["standard", "pipes", "controller"]) ?? "standard";
  const stated = settings?.get("instances")?.integer({ min: 1, max: INSTANCES_MAX });
  const isSequential = settings?.get("concurrent")?.boolean() === false;
  return { instances: stated ?? (io === "controller" ? INSTANCES_MAX : 1), io, ...(isSequential && { isSequential }) };
}

/** The manager takes the place of the output validator, which then checks the manager's output. */
export function withManager(
  tree: PackageTree,
  rules: Communication | undefined,
  validator: OutputValidator,
  warn: Warn,
): Pick<Problem, "validator"> & { readonly communication?: Communication } {
  const found = programAt(tree, { name: MANAGER_FOLDER, path: MANAGER_FOLDER, type: "directory", sizeBytes: 0 });
  const missing = (reason: string): Pick<Problem, "validator"> => {
    warn({ file: MANAGER_FOLDER, message: reason });
    return { validator: { type: "missing", reason } };
  };
  if (rules === undefined) {
    if (found !== undefined)
      warn({ file: MANAGER_FOLDER, message: 'is not used: "communication" is not among the words of "type"' });
    return { validator };
  }
  if (validator.type === "missing") return { validator };
  if (found === undefined) return missing(`a communication task needs a program in "${MANAGER_FOLDER}/"`);
  const { language, files } = found;
  if (language === undefined || language === "javascript" || language === "typescript")
    return missing("the manager is not in a supported language; C, C++ and Python can open its pipes");
  return {
    validator: { type: "interactive", program: { language, files } },
    communication: validator.type === "default" ? rules : { ...rules, checker: validator.program },
  };
}
