/** `dikast --data-dir DIR status` means `dikast status --data-dir DIR`, as with git and docker. */

/** Moves `--data-dir` and `--json` behind the command's words, where each command defines them. */
export function withCommandFirst(args: readonly string[]): readonly string[] {
  let length = 0;
  for (;;) {
    const arg = args[length] ?? "";
    if (arg === "--data-dir") length += 2;
    else if (arg === "--json" || arg.startsWith("--data-dir=")) length += 1;
    else break;
  }
  const rest = args.slice(length);
  // A command can follow "--", and must not run in the default data directory instead. Commander refuses this form.
  if (rest[0] === "--") return args;
  const firstOption = rest.findIndex((arg) => arg.startsWith("-"));
  const words = firstOption === -1 ? rest.length : firstOption;
  // Without a command, only the help or the version can follow, and neither has these options.
  if (words === 0 || rest[0] === "help") return rest;
  return rest.toSpliced(words, 0, ...args.slice(0, length));
}
