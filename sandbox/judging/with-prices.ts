/** Gives a sandbox the prices of one contest. */
import type { EarlierPrices } from "../../protocol/model/earlier-prices.ts";
import type { Sandbox } from "../sandbox.ts";

/**
 * Use it wherever a contest's programs run: on a node, in a guest's browser, and on its archive. A loop in JavaScript
 * costs twelve times as much in a contest of 0.6.0, so a run with today's prices would pass where the judges give TLE.
 */
export function withPrices(sandbox: Sandbox, prices: EarlierPrices): Sandbox {
  return {
    // A browser's sandbox learns its profile from the toolchains that it downloads.
    get profile() {
      return sandbox.profile;
    },
    judge: (task, options) => sandbox.judge({ ...task, ...prices }, options),
    run: (task, options) => sandbox.run({ ...task, ...prices }, options),
    prepare: (problem, directory, options) => sandbox.prepare(problem, directory, { ...options, prices }),
    warm: (languages, options) => sandbox.warm(languages, { ...options, prices }),
    resize: (workers) => sandbox.resize?.(workers),
    raisePriority: () => sandbox.raisePriority?.() === true,
    expectWork: (isExpected) => sandbox.expectWork?.(isExpected),
    unload: async () => await sandbox.unload?.(),
    close: () => sandbox.close(),
  };
}
