/** A reporter of Node's test runner: it prints each file with a failure on its own line. */
// The runner asks for a default export.
// oxlint-disable-next-line import/no-default-export
export default async function* failedFiles(events) {
  const reported = new Set();
  for await (const { type, data } of events) {
    if (type !== "test:fail" || data.file === undefined || reported.has(data.file)) continue;
    reported.add(data.file);
    yield `${data.file}\n`;
  }
}
