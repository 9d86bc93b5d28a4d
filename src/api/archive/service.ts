/** Serves the page of an archive that is unpacked on this machine. */
import process from "node:process";
import type { ShownFile } from "../../../problems/packages/shown/index.ts";
import { sendToEditors } from "../handlers/editor.ts";
import { EDITORIAL, readProblemText } from "./problem-pages.ts";
import { editorialFiles } from "./solutions.ts";
import type { Training } from "./training.ts";
import { TrainingService } from "./training/index.ts";

export interface ArchiveOptions {
  readonly training: Training;
  readonly dataDirectory: string;
  readonly version: string;
  readonly editorPorts: readonly number[];
}

export class ArchiveService extends TrainingService {
  readonly #training: Training;

  constructor({ editorPorts, ...options }: ArchiveOptions) {
    super({
      ...options,
      pid: process.pid,
      sendToEditors: async (request) => await sendToEditors(request, editorPorts),
    });
    this.#training = options.training;
  }

  async file(name: string, path: string): Promise<ShownFile | undefined> {
    const { contest, isCompeting } = this.#training;
    const isEditorial = name.endsWith(EDITORIAL);
    if (isEditorial && isCompeting) return undefined;
    const files = isEditorial
      ? await editorialFiles(contest, name.slice(0, -EDITORIAL.length))
      : (await readProblemText(contest, this.#training.problem(name).id)).files;
    return files.find((file) => file.path === path);
  }
}
