/** A contest of three problems, for `Room.open`. */

const YAML = `name: Spring Cup
duration: 5:00:00
freeze_duration: 1:00:00
problems: [sum, chairs, lamps]
languages: [python3]
`;

/** `answer` is the expected output of the only secret test. */
export function problemFiles(id: string, name: string, answer = "42"): Record<string, string> {
  return {
    [`contest/${id}/problem.yaml`]: `name: ${name}\nlimits:\n  time_limit: 1\n`,
    [`contest/${id}/problem_statement/problem.en.tex`]: `\\problemname{${name}}\nAdd $a$ and $b$.\n`,
    [`contest/${id}/data/secret/1.in`]: "20 22\n",
    [`contest/${id}/data/secret/1.ans`]: `${answer}\n`,
  };
}

/** The teams are one cluster, and the organizers have two machines. */
export function springCup(machines = 4) {
  const files = {
    "contest/contest.yaml": YAML,
    ...problemFiles("sum", "Sum"),
    ...problemFiles("chairs", "Chairs", "43"),
    ...problemFiles("lamps", "Lamps"),
  };
  return { files, machines, clusterSize: machines, hasSecondSage: true };
}
