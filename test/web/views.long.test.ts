/** Runs the view tests that need Chromium, on fake contests. They share one process and one browser. */
const SUITES = ["accessible", "board", "editor", "first-page", "languages", "network", "organizer", "pdf", "workspace"];

for (const name of SUITES) await import(`./views/${name}.ts`);
