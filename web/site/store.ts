/** A visitor's submissions and virtual participation in one contest, in the browser's database. */
import { logFailure } from "../../system/errors/index.ts";
import type { TextStore } from "../../src/api/archive/training/index.ts";
import { requestPersistence } from "../state/settings.ts";
import { siteTexts } from "../texts/en/site.ts";

const TABLE = "texts";

export class BrowserStore implements TextStore {
  readonly place = "this browser";
  readonly #name: string;
  readonly #tabs: BroadcastChannel;
  #database: Promise<IDBDatabase> | undefined;

  constructor(contest: string) {
    this.#name = `dikast-practice/${contest}`;
    this.#tabs = new BroadcastChannel(this.#name);
  }

  /** If the browser blocks storage, the visitor can still read the contest. */
  async names(): Promise<readonly string[]> {
    return (await this.#use("readonly", (table) => table.getAllKeys()).catch(
      logFailure("list the saved work", []),
    )) as string[];
  }

  async read(name: string): Promise<string> {
    const text: unknown = await this.#use("readonly", (table) => table.get(name));
    if (typeof text !== "string") throw new Error(`${name} is not stored`);
    return text;
  }

  async write(name: string, text: string): Promise<void> {
    await this.#use("readwrite", (table) => table.put(text, name)).catch((cause: unknown) => {
      throw new Error(siteTexts().notStored, { cause });
    });
    requestPersistence();
    this.#tabs.postMessage(name);
  }

  onOtherTab(listener: (name: string) => void): void {
    this.#tabs.addEventListener("message", ({ data }: MessageEvent<string>) => listener(data));
  }

  /** Resolves when the transaction is on the disk. */
  async #use<T>(mode: IDBTransactionMode, ask: (table: IDBObjectStore) => IDBRequest<T>): Promise<T> {
    const transaction = (await (this.#database ??= this.#open())).transaction(TABLE, mode, { durability: "strict" });
    const request = ask(transaction.objectStore(TABLE));
    return await new Promise((resolve, reject) => {
      transaction.addEventListener("complete", () => resolve(request.result));
      transaction.addEventListener("abort", () => reject(transaction.error ?? new Error("the transaction failed")));
    });
  }

  async #open(): Promise<IDBDatabase> {
    const request = indexedDB.open(this.#name);
    request.addEventListener("upgradeneeded", () => request.result.createObjectStore(TABLE));
    return await new Promise((resolve, reject) => {
      request.addEventListener("success", () => {
        // The browser closes a database when its user clears the site's data.
        request.result.addEventListener("close", () => (this.#database = undefined));
        resolve(request.result);
      });
      request.addEventListener("error", () => reject(request.error ?? new Error("the database cannot be opened")));
    });
  }
}
