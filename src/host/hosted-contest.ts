/** Lets the organizer's page work on the folder of the contest that this node hosts. */
import * as v from "valibot";
import type { Sandbox } from "../../sandbox/index.ts";
import { membershipIn, rootOf } from "../node/config/index.ts";
import { backendOperation, OrganizerBackend, type PageBackend } from "../servers/page/index.ts";
import type { HostedContest, HostedOperations } from "../setup/index.ts";
import { rosterIn } from "./hosted-roster.ts";

/** Listed here so that the package readers are loaded only on first use. */
const NAMES = Object.keys({
  "upload-begin": true,
  "upload-pieces": true,
  "plan-tests": true,
  "replace-tests": true,
  "combine-standings": true,
  "copy-hosted": true,
  "problem-form": true,
  "problem-basics": true,
  "preview-form": true,
  "generate-answers": true,
  "generate-input": true,
  "save-problem": true,
  "save-basics": true,
} satisfies Record<keyof HostedOperations, true>) as (keyof HostedOperations)[];

export class HostedContestPage extends OrganizerBackend {
  readonly #load: () => Promise<HostedContest>;
  #hosted: Promise<HostedContest> | undefined;

  readonly operations = Object.fromEntries(
    NAMES.map((name) => {
      const run = async (_: undefined, request: unknown): Promise<unknown> =>
        await (await (this.#hosted ??= this.#load())).call(name, request);
      return [name, backendOperation({ request: v.unknown(), allow: ["organizer"], run })];
    }),
  );

  constructor(node: PageBackend, directory: string, sandbox: () => Promise<Sandbox>) {
    super(node);
    // A replacement continues even if the page is closed, because the folder has changed by then.
    const hooks = { signal: new AbortController().signal, onNews: () => {} };
    this.#load = async () =>
      new (await import("../setup/index.ts")).HostedContest({
        home: rootOf(directory),
        directory,
        source: () => membershipIn(directory)?.source ?? null,
        replacePackage: async (problem, folder, reason) =>
          void (await node.call("exchange-tests", { problem, folder, reason }, hooks)),
        sandbox,
        roster: async () => await rosterIn(directory),
      });
  }
}
