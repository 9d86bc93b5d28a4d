/** More view tests on fake contests. They have a file of their own, so that they can run beside the others. */
const SUITES = ["languages", "organizer", "submitting", "workspace"];

for (const name of SUITES) await import(`./views/${name}.ts`);
