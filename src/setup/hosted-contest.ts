/** What an organizer can still do with a contest's folder while this node hosts the contest. */
import { stat } from "node:fs/promises";
import * as v from "valibot";
import type { TestChanges } from "../api/operations/index.ts";
import { operationOn, runOperation, type TypesOf } from "../api/operations/operation.ts";
import { readContest } from "../packages/index.ts";
import type { CopyOptions } from "./copy.ts";
import { SetupError } from "./errors.ts";
import { copiedFolder } from "./folders.ts";
import { applyTests, planTests, type TestPlan } from "./replace-tests.ts";
import { allow, copyFields, type TestReplacement, UPLOAD_OPERATIONS, type UploadTarget } from "./upload-operations.ts";
import { Uploads } from "./uploads.ts";

export interface HostingTools {
  /** The data directory. New contests get folders below it. */
  readonly home: string;
  /** Where uploads are kept. */
  readonly directory: string;
  /** The folder or file that the contest was created from, if it is known. */
  readonly source: () => string | null;
  /** Gives the running contest the package that is now in the folder. */
  readonly replacePackage: (problem: string, folder: string, reason: string) => Promise<void>;
  /** The text of roster.csv, or undefined if there is no roster. */
  readonly roster: () => Promise<string | undefined>;
}

const HOSTED_OPERATIONS = {
  ...UPLOAD_OPERATIONS,
  /** Saves this contest with its roster as a new draft. */
  "copy-hosted": operationOn<HostedContest>()({
    request: v.object(copyFields),
    allow,
    run: async (hosted, request) => ({ type: "copied", folder: await hosted.copy(request) }),
  }),
};

export type HostedOperations = TypesOf<typeof HOSTED_OPERATIONS>;

export class HostedContest implements UploadTarget {
  readonly uploads: Uploads;
  readonly #tools: HostingTools;

  constructor(tools: HostingTools) {
    this.#tools = tools;
    this.uploads = new Uploads(() => tools.directory);
  }

  get home(): string {
    return this.#tools.home;
  }

  /** `request` is untrusted. @throws an error with a `DIKAST_*` code */
  async call(name: keyof HostedOperations, request: unknown): Promise<unknown> {
    return await runOperation(HOSTED_OPERATIONS[name], ["owner"], this, request);
  }

  async planTests(problem: string, upload: string): Promise<TestChanges> {
    return (await this.#plan(problem, this.uploads.finished(upload).directory)).changes;
  }

  async replaceTests({ problem, upload, deletesOthers, reason }: TestReplacement): Promise<void> {
    await this.uploads.consume(upload, async ({ directory }) => {
      const folder = await this.#folder();
      const undo = await applyTests(await this.#plan(problem, directory), folder, deletesOthers);
      try {
        await this.#tools.replacePackage(problem, folder, reason);
      } catch (error) {
        await undo();
        throw error;
      }
    });
  }

  async copy(options: Omit<CopyOptions, "roster">): Promise<string> {
    const roster = await this.#tools.roster();
    return await copiedFolder(this.#tools.home, await this.#folder(), { ...options, roster });
  }

  async #plan(id: string, directory: string): Promise<TestPlan> {
    const folder = await this.#folder();
    const problem = (await readContest(folder)).problems.find((each) => each.id === id);
    if (problem === undefined) throw new SetupError("DIKAST_NOT_FOUND", `${folder} no longer has this problem`);
    return await planTests(problem.package, directory);
  }

  async #folder(): Promise<string> {
    const source = this.#tools.source();
    if (source !== null && (await stat(source).catch(() => undefined))?.isDirectory() === true) return source;
    throw new SetupError(
      "DIKAST_NO_CONTEST",
      `this needs the contest's folder, but ${source === null ? "it is on another machine" : `${source} is not a folder`}`,
    );
  }
}
