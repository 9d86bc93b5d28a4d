/** A terminal has one line of progress below the output. A log gets a new line now and then. */
const TERMINAL_EVERY_MS = 200;
const LOG_EVERY_MS = 15_000;
const CLEAR_LINE = "\r\u001b[K";

const isTerminal = process.stdout.isTTY && process.env["TERM"] !== "dumb";

/** Prints a line above the progress. */
export function print(text = ""): void {
  console.log(isTerminal ? CLEAR_LINE + text : text);
}

/** Returns the function that ends it. */
export function showProgress(describe: () => string): () => void {
  const line = (): string => `[${Math.round(process.uptime())} s] ${describe()}`;
  const redraw = (): boolean => process.stdout.write(CLEAR_LINE + line().slice(0, (process.stdout.columns || 80) - 1));
  const timer = isTerminal ? setInterval(redraw, TERMINAL_EVERY_MS) : setInterval(() => print(line()), LOG_EVERY_MS);
  return () => clearInterval(timer);
}
