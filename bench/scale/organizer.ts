/** The organizer's page in Chromium, and the bytes of the replies and events that it gets. */
import { setTimeout as delay } from "node:timers/promises";
import type { Browser, Page } from "playwright-core";
import { until } from "./node.ts";

export const TABS = ["Dashboard", "People", "Problems", "Submissions", "Clarifications", "Scoreboard", "Results"];
const QUIET_MS = 1500;

export class OrganizersPage {
  readonly #page: Page;
  /** The operation of each request. Scripts, styles and fonts have none, because they are the same in any contest. */
  readonly #operations = new Map<string, string>();
  readonly #unanswered = new Set<string>();
  #bytes = new Map<string, number>();

  private constructor(page: Page) {
    this.#page = page;
  }

  static async open(browser: Browser, address: string): Promise<OrganizersPage> {
    const page = new OrganizersPage(await browser.newPage({ viewport: { width: 1280, height: 800 } }));
    const network = await page.#page.context().newCDPSession(page.#page);
    network.on("Network.requestWillBeSent", ({ requestId, request: { url } }) => {
      if (url.includes("/assets/")) return;
      const operation = new URL(url).pathname.split("/").at(-1) ?? "";
      page.#operations.set(requestId, operation);
      if (operation !== "events") page.#unanswered.add(requestId);
    });
    network.on("Network.dataReceived", ({ requestId, dataLength }) => {
      const operation = page.#operations.get(requestId);
      if (operation !== undefined) page.#bytes.set(operation, (page.#bytes.get(operation) ?? 0) + dataLength);
    });
    network.on("Network.loadingFinished", ({ requestId }) => page.#unanswered.delete(requestId));
    network.on("Network.loadingFailed", ({ requestId }) => page.#unanswered.delete(requestId));

    await network.send("Network.enable");
    await page.#page.goto(address);
    return page;
  }

  async show(tab: string): Promise<void> {
    await this.#page.getByRole("link", { name: tab }).first().click();
  }

  /** The uncompressed bytes since the last call, once the page has its answers, and the operation with the most. */
  async takeBytes(): Promise<{ readonly bytes: number; readonly mostly: string | undefined }> {
    await delay(QUIET_MS);
    await until("the page's answers", () => this.#unanswered.size === 0);
    const largest = [...this.#bytes].sort(([, a], [, b]) => b - a);
    this.#bytes = new Map();
    return { bytes: largest.reduce((sum, [, bytes]) => sum + bytes, 0), mostly: largest[0]?.[0] };
  }

  async close(): Promise<void> {
    await this.#page.context().close();
  }
}
