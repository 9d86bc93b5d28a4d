/** A user who counts mouse clicks. Typing into a field costs one click, and choosing from a list costs two. */
import type { Locator, Page } from "playwright-core";

export class User {
  readonly page: Page;
  #clicks = 0;

  constructor(page: Page) {
    this.page = page;
  }

  get clicks(): number {
    return this.#clicks;
  }

  async click(what: Locator): Promise<void> {
    this.#clicks += 1;
    await what.click();
  }

  /** Clicks a button by name. `within` narrows the search. */
  async press(name: string | RegExp, within: Page | Locator = this.page): Promise<void> {
    await this.click(within.getByRole("button", { name, exact: true }));
  }

  async write(field: Locator, text: string): Promise<void> {
    await this.click(field);
    await field.fill(text);
  }

  async choose(list: Locator, label: string): Promise<void> {
    this.#clicks += 2;
    await list.selectOption({ label });
  }

  /** Chooses files in the system's dialog, which costs two more clicks. */
  async pick(button: Locator, files: string | readonly string[]): Promise<void> {
    const opened = this.page.waitForEvent("filechooser");
    await this.click(button);
    this.#clicks += 2;
    await (await opened).setFiles(files);
  }

  /** How many clicks `work` took. */
  async during(work: () => Promise<void>): Promise<number> {
    const before = this.#clicks;
    await work();
    return this.#clicks - before;
  }
}
