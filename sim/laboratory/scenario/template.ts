/** The scenario that `dikast sim new` writes: it runs in under a minute and has every key as a comment. */
import type { Key, Section } from "./key.ts";
import { MEASURES } from "./measures.ts";
import { KEYS, SECTIONS } from "./vocabulary.ts";

/** What the new file sets. */
const CHOSEN: Readonly<Record<string, string>> = {
  nodes: "20",
  clusterSize: "[3, 5]",
  duration: "20 s",
  submissions: "2/s",
  colluding: "[10 %, 30 %]",
};

const COMMENT_COLUMN = 40;

function line(key: Key): string {
  const chosen = CHOSEN[key.name];
  const setting = `${chosen === undefined ? "  # " : "  "}${key.name}: ${chosen ?? key.standard}`;
  const choices = Array.isArray(key.kind) ? ` (${key.kind.join(", ")})` : "";
  return `${setting.padEnd(COMMENT_COLUMN)} # ${key.about}${choices}`;
}

export function newScenario(): string {
  const sections = (Object.keys(SECTIONS) as Section[]).map((section) =>
    [`${section}: # ${SECTIONS[section]}`, ...KEYS.filter((key) => key.section === section).map(line)].join("\n"),
  );
  return `# A study for \`dikast sim run\`. A value may be a list: every combination is run with every seed.
# Durations, shares and rates have units: 50 ms, 2 s, 5 min; 20 %; 5/s; 10 Mbit/s.
title: Wrong verdicts by cluster size
question: How often does a cluster with colluding members judge wrong?
seeds: 10 # the samples; take more later, and only the new ones are run
# extension: my-roles.ts # your own roles, measures and schedulers, see docs/guides/researchers.md
# files: [costs.csv] # the data files that the extension reads

${sections.join("\n\n")}

# arms: # sets of settings with names, compared as one more axis
#   by lot: { electionOrder: lot }
#   as in Raft: { electionOrder: random }

measures:
  - wrongVerdicts
  - verdictLatency.p50
${MEASURES.filter(({ name }) => name !== "wrongVerdicts" && name !== "verdictLatency.p50")
  .map(({ name, about }) => `${`  # - ${name}`.padEnd(COMMENT_COLUMN)} # ${about}`)
  .join("\n")}

plot:
  x: clusterSize
  y: wrongVerdicts
  lines: colluding
  # logX: no
  # logY: no
`;
}
