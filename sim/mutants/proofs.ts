/** Mutants of the signatures that cover many verdicts at once. */

/** Name, what is wrong, file, the text to find, and its replacement. */
export const PROOF_MUTANTS: readonly (readonly [string, string, string, string, string])[] = [
  [
    "checkpoint-outgrown",
    "a host gives a path in a newer tree than the one that the sage signed",
    "sessions/guests/checkpoints.ts",
    "tree.path(place, size)",
    "tree.path(place, tree.size)",
  ],
  [
    "batch-paths-swapped",
    "results that are signed together get each other's paths",
    "sessions/evaluation/signing.ts",
    "nonce, signature: tree.signatureOf(leaf, signature)",
    "nonce, signature: tree.signatureOf(0, signature)",
  ],
  [
    "deputies-never-told",
    "evaluators keep their results from the deputies, although the cluster's leader withholds the verdict",
    "sessions/evaluation/deputy.ts",
    'addToBatch(m, deputy, "results", done);',
    "void deputy;",
  ],
];
