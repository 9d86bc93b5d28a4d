/** Shows that a long step of the launcher is still running. Plain JavaScript for Node 18. */
"use strict";

const QUIET_MS = 2_000;
/** A terminal's line is redrawn, whereas a log gets a new line each time. */
const EVERY_MS = { terminal: 1_000, log: 5_000 };

/** Waits for `work`, and meanwhile reports the seconds that it has taken. */
async function withProgress(activity, work, stream = process.stderr) {
  const startedMs = Date.now();
  let isDrawn = false;
  const show = () => {
    const text = `dikast: still ${activity} (${Math.round((Date.now() - startedMs) / 1000)} s)`;
    isDrawn = stream.isTTY;
    stream.write(isDrawn ? `\u001B[K${text}\r` : `${text}\n`);
    timer = setTimeout(show, isDrawn ? EVERY_MS.terminal : EVERY_MS.log);
  };
  let timer = setTimeout(show, QUIET_MS);
  try {
    return await work;
  } finally {
    clearTimeout(timer);
    if (isDrawn) stream.write("\u001B[K");
  }
}

module.exports = { withProgress };
