/** Asks before a page with unsaved work closes. iPhones and iPads never ask, so the page must show such work too. */

export const CAN_ASK_BEFORE_CLOSING = "onbeforeunload" in globalThis;

/** Returns a function that stops asking. */
export function askBeforeClosing(hasWork: () => boolean): () => void {
  const ask = (event: Event): void => {
    if (!hasWork()) return;
    event.preventDefault();
    // Chrome before version 119 ignores `preventDefault`.
    Object.assign(event, { returnValue: true });
  };
  addEventListener("beforeunload", ask);
  return () => removeEventListener("beforeunload", ask);
}
