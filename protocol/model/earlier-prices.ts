/** A contest keeps the prices of its protocol version, so that its verdicts can be reproduced by later releases. */
import { supports } from "./protocol-versions.ts";

/** The languages that are charged as in an earlier release. `JudgeTask` describes each. */
export interface EarlierPrices {
  readonly plainPython?: boolean;
  readonly plainJavaScript?: boolean;
}

export function earlierPricesOf(manifest: Parameters<typeof supports>[0]): EarlierPrices {
  return earlierPricesIn({
    plainPython: !supports(manifest, "compiledPython"),
    plainJavaScript: !supports(manifest, "nodePrices"),
  });
}

/** Only these fields of a task or a submission, to pass them on. */
export function earlierPricesIn({ plainPython, plainJavaScript }: EarlierPrices): EarlierPrices {
  return { ...(plainPython && { plainPython }), ...(plainJavaScript && { plainJavaScript }) };
}
