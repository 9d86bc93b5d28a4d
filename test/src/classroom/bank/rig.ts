/** A data directory with a club, whose rounds are signed and packed but never run. */
import path from "node:path";
import { readContest } from "../../../../problems/packages/index.ts";
import { hashOf } from "../../../../protocol/model/index.ts";
import { callClassOperation } from "../../../../src/classroom/operations/operations.ts";
import { editRegistry } from "../../../../src/classroom/store/index.ts";
import { keyOf } from "../../../../src/host/key.ts";
import { BundleFiles } from "../../../../src/node/bundles/index.ts";
import { contestsIn, saveMembership, SCHEDULE_FILE } from "../../../../src/node/config/index.ts";
import { fastSigner } from "../../../../src/node/identity/index.ts";
import { organize } from "../../../../src/node/organizer/index.ts";
import { temporaryDirectory } from "../../../support/directories.ts";
import { secretKeyFor } from "../../../support/keys.ts";
import { writeTree } from "../../../support/trees.ts";

/** By default its tests depend on its title. */
export function packageFiles(folder, name, { keywords = [], tests = [1, 2, 3].map((n) => `${name} ${n}`) } = {}) {
  return {
    [`${folder}/problem.yaml`]: `problem_format_version: 2025-09\nname: ${name}\nkeywords: ${JSON.stringify(keywords)}\nlimits:\n  time_limit: 1\n`,
    [`${folder}/statement/problem.en.md`]: "Print the input.\n",
    [`${folder}/submissions/accepted/a.py`]: "print(input())\n",
    [`${folder}/data/sample/1.in`]: "0\n",
    [`${folder}/data/sample/1.ans`]: "0\n",
    ...Object.fromEntries(
      tests.flatMap((text, index) =>
        ["in", "ans"].map((end) => [`${folder}/data/secret/${index}.${end}`, `${text}\n`]),
      ),
    ),
  };
}

export async function clubRig(t) {
  const [root, outside] = [await temporaryDirectory(t), await temporaryDirectory(t)];
  await keyOf(root);
  const newClub = async (name) =>
    (await callClassOperation({ options: { root } }, "create-class", { name, kind: "club" })).class.id;
  const club = await newClub("Tuesday");
  let count = 0;
  /** `schedule` overrides that of a round that is over and has kept its tests secret. */
  const hold = async (name, files, { settings = "", schedule = {}, group = club } = {}) => {
    count += 1;
    const source = await writeTree(path.join(outside, name), {
      "contest.yaml": `name: ${name}\n${settings}`,
      ...files,
    });
    const directory = await writeTree(path.join(root, "contests", `c${count}`), {
      "for-guests": "",
    });
    const { contest } = await organize({
      dataDirectory: directory,
      files: new BundleFiles(path.join(directory, "bundles")),
      contest: await readContest(source),
      signer: fastSigner(secretKeyFor("organizer")),
      profile: { hash: hashOf(new Uint8Array()), languages: ["python3"] },
      deterministic: true,
      listen: [],
      announce: ["/ip4/127.0.0.1/tcp/1"],
      nowMs: 0,
    });
    await saveMembership(directory, { role: "sage", contest, sages: [], token: null, name, source });
    const over = { startsAt: count, endsAt: count + 1, isFinal: true, testsGivenOut: {} };
    await SCHEDULE_FILE.write(directory, { ...over, ...schedule });
    if (group !== null) await editRegistry(root, ({ contests }) => contests.set(contest, group));
    return contestsIn(root).find((known) => known.contest === contest);
  };
  return { root, outside, club, newClub, hold };
}
