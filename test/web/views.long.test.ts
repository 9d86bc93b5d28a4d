/** Runs the view tests on fake contests. They share one process and one browser. */
const SUITES = ["accessible", "board", "editor", "first-page", "network", "notifications"];

for (const name of SUITES) await import(`./views/${name}.ts`);
