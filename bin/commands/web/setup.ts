/** Connects contest authoring on the start page to the CLI's sandbox, checks and rehearsal. */
import path from "node:path";
import { callSetupOperation, ContestSetup, isSetupOperation, type Registration } from "../../../src/setup/index.ts";
import type { Settings } from "../../../src/node/config/index.ts";
import { openSandbox } from "../../../src/node/runtime/index.ts";
import type { SetupPage } from "../../../src/servers/page/index.ts";
import { rosterOfFolder } from "../../../src/host/hosted-roster.ts";
import { checkRules } from "../contest/rules.ts";
import { gateDraft } from "./draft-gate.ts";
import { languageTools } from "./languages.ts";
import { rehearse } from "./rehearsal.ts";
import { contestsFrom } from "../../../src/node/organizer/index.ts";

function setupFor(
  root: string,
  settings: Settings,
  openRegistration: (registration: Registration) => void,
  isRedrafted: (folder: string) => boolean,
): ContestSetup {
  return new ContestSetup({
    home: path.resolve(root),
    rules: () => ({ ...checkRules(), sandbox: settings.sandbox }),
    languages: languageTools(settings.sandbox),
    openSandbox: async () => await openSandbox(settings),
    gate: async (read, hooks) => await gateDraft(read, settings.sandbox, hooks),
    rehearse: async (folder, hooks) => await rehearse(folder, settings.sandbox, hooks),
    servedFrom: async (folder) => {
      const [served] = await contestsFrom(root, folder);
      return served === undefined ? null : (served.name ?? path.basename(folder));
    },
    isRedrafted,
    rosterOf: async (folder) => await rosterOfFolder(root, folder),
    openRegistration,
  });
}

/** `start` returns the path of the new contest's page, which becomes the reply of `open-registration`. */
export function setupPage(
  root: string,
  settings: Settings,
  start: (registration: Registration) => Promise<string>,
  isRedrafted: (folder: string) => boolean = () => false,
): SetupPage & { readonly close: () => Promise<void> } {
  const listeners = new Set<() => void>();
  let started: Promise<string> | undefined;
  const create = (): ContestSetup => {
    const created = setupFor(root, settings, (registration) => void (started = start(registration)), isRedrafted);
    created.listen(() => listeners.forEach((listener) => listener()));
    return created;
  };
  let setup = create();
  return {
    answers: isSetupOperation,
    call: async (operation, request) => {
      const reply = isSetupOperation(operation) ? await callSetupOperation(setup, operation, request) : undefined;
      if (operation !== "open-registration") return reply;
      const path = await started;
      // The draft has become a contest, so the next one begins with none open.
      setup = create();
      return { ...(reply as object), path };
    },
    file: async (problem, file) => await setup.file(problem, file),
    listen: (listener) => {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
    close: async () => await setup.close(),
  };
}
