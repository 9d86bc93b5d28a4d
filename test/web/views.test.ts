/** Every view in a real browser, on made-up contests: one browser, one process. */
const SUITES = ["accessible", "board", "editor", "first-page", "network", "notifications"];

for (const name of SUITES) await import(`./views/${name}.ts`);
