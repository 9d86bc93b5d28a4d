/** Lets the organizer's page work on the folder of the contest that this node hosts. */
import * as v from "valibot";
import type { Sandbox } from "../../sandbox/index.ts";
import { type Row, runOperation } from "../api/operations/operation.ts";
import { membershipIn, rootOf } from "../node/config/index.ts";
import { backendOperation, OrganizerBackend, type PageBackend } from "../servers/page/index.ts";
import type { HostedContest, HostedOperations } from "../setup/index.ts";
import { rosterIn } from "./hosted-roster.ts";
import type { WebsiteOperations, WebsiteSource } from "./website.ts";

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
const WEBSITE_NAMES = ["plan-website", "write-website"] as const satisfies (keyof WebsiteOperations)[];

function organizerRow(name: string, run: (request: unknown) => Promise<unknown>): readonly [string, Row<undefined>] {
  return [
    name,
    backendOperation({ request: v.unknown(), allow: ["organizer"], run: async (_, request) => await run(request) }),
  ];
}

export class HostedContestPage extends OrganizerBackend {
  readonly #load: () => Promise<HostedContest>;
  #hosted: Promise<HostedContest> | undefined;

  readonly #website: () => WebsiteSource;

  readonly operations = Object.fromEntries([
    ...NAMES.map((name) =>
      organizerRow(name, async (request) => await (await (this.#hosted ??= this.#load())).call(name, request)),
    ),
    ...WEBSITE_NAMES.map((name) =>
      organizerRow(name, async (request) => {
        const { WEBSITE_OPERATIONS } = await import("./website.ts");
        return await runOperation<WebsiteSource>(WEBSITE_OPERATIONS[name], ["organizer"], this.#website(), request);
      }),
    ),
  ]);

  constructor(node: PageBackend, directory: string, sandbox: () => Promise<Sandbox>) {
    super(node);
    this.#website = () => ({ node, source: membershipIn(directory)?.source ?? null });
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
