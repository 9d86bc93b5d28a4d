/** The keys of the sealed problems, for the driver that opens them. */
import { codec, problemKeys, toHex } from "../../protocol/model/index.ts";
import { notify } from "../effects.ts";
import type { Live, Machine } from "../state.ts";
import { publicTestsKeyOf, revisedKeyOf } from "../../protocol/model/secrecy.ts";

/** Announces the keys to the driver again, also after a restart. */
export function announceKeys(m: Machine): void {
  const body = m.problemKeys && codec.decode(problemKeys, m.problemKeys.body, 32 * 1024);
  if (body) notifyKeys(m, body);
}

export function notifyKeys(m: Machine, body: codec.ShapeOf<typeof problemKeys>): void {
  const keys = body.keys.map(({ problem, key }) => ({ problem, key: toHex(key) }));
  notify(m, { type: "keys-released", keys });
}

/** Announces the replaced test data of one problem, or of all problems after a restart. */
export function announceRevisions(m: Machine, live: Live, only?: string): void {
  for (const [problem, revisions] of live.ledger.administration.revisions) {
    if (only !== undefined && only !== problem) continue;
    const released = m.problemKeys && codec.decode(problemKeys, m.problemKeys.body, 32 * 1024);
    const statementKey = released?.keys.find((each) => each.problem === problem)?.key;
    for (const [index, { sealedBundle, package: content, key: logged, isEarly, publicTests }] of revisions.entries()) {
      const key = logged === null ? statementKey : revisedKeyOf(live.basis.manifest, logged, statementKey, isEarly);
      if (sealedBundle === null || key === undefined) continue;
      const testsKey = publicTests && publicTestsKeyOf(live.basis.manifest, publicTests, statementKey);
      if (publicTests !== undefined && testsKey === undefined) continue;
      const kept = publicTests &&
        testsKey && { bundle: publicTests.bundle, content: publicTests.content, key: toHex(testsKey) };
      const revision = index + 1;
      notify(m, {
        type: "problem-replaced",
        problem,
        revision,
        sealedBundle,
        package: content,
        key: toHex(key),
        ...(isEarly && { isEarly }),
        ...(kept && { publicTests: kept }),
      });
    }
  }
}
