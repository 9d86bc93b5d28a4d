/** A contest keeps the prices and rules that it began with, so that later releases can reproduce its verdicts. */
import { hasPlainBranches, hasPlainC } from "./judge-profile.ts";
import { supports } from "./protocol-versions.ts";

/** The languages that are charged as in an earlier release. `JudgeTask` describes each. */
export interface EarlierPrices {
  readonly plainPython?: boolean;
  readonly plainJavaScript?: boolean;
  readonly plainC?: boolean;
  readonly plainBranches?: boolean;
}

export function earlierPricesOf(
  manifest: Parameters<typeof supports>[0] & { readonly judgeProfile: string },
): EarlierPrices {
  return earlierPricesIn({
    plainPython: !supports(manifest, "compiledPython"),
    plainJavaScript: !supports(manifest, "nodePrices"),
    plainC: hasPlainC(manifest.judgeProfile),
    plainBranches: hasPlainBranches(manifest.judgeProfile),
  });
}

/** Only these fields of a task or a submission, to pass them on. */
export function earlierPricesIn({ plainPython, plainJavaScript, plainC, plainBranches }: EarlierPrices): EarlierPrices {
  return {
    ...(plainPython && { plainPython }),
    ...(plainJavaScript && { plainJavaScript }),
    ...(plainC && { plainC }),
    ...(plainBranches && { plainBranches }),
  };
}
