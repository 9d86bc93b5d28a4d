/** The part of Playwright's `Locator` that tests of rules use, for a window. Of several matches it takes the first. */
import { readdirSync, readFileSync, statSync } from "node:fs";
import path from "node:path";
import { isReachable, isShown, labelTextsOf, matches, namesOf, shownText, withRole, withText } from "./semantics.ts";

const LABELLED = "input, select, textarea, button, progress, [aria-label], [aria-labelledby]";

function fire(element, ...types) {
  const { Event } = element.ownerDocument.defaultView;
  for (const type of types) element.dispatchEvent(new Event(type, { bubbles: true }));
}

/** happy-dom follows a link before the event has bubbled, unless the link itself is the target. */
function click(element) {
  const target = element.closest("a, button, summary") ?? element;
  (target.closest(".cm-content") ?? target).focus();
  target.click();
}

function filesAt(given) {
  if (typeof given !== "string") return [new File([given.buffer], given.name, { type: given.mimeType })];
  if (statSync(given).isFile()) return [fileAt(given, "")];
  const entries = readdirSync(given, { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile());
  const files = entries.map((entry) => path.join(entry.parentPath, entry.name));
  return files.map((file) => fileAt(file, path.relative(path.dirname(given), file).replaceAll(path.sep, "/")));
}

const fileAt = (file, webkitRelativePath) =>
  Object.assign(new File([readFileSync(file)], path.basename(file)), { webkitRelativePath });

export function chooseFiles(input, files) {
  Object.defineProperty(input, "files", { value: [files].flat().flatMap(filesAt), configurable: true });
  fire(input, "input", "change");
}

/** Only the editor takes text in this way. */
export function paste(editor, text) {
  const clipboardData = { types: ["text/plain"], files: [], getData: () => text };
  const { Event } = editor.ownerDocument.defaultView;
  editor.dispatchEvent(Object.assign(new Event("paste", { bubbles: true }), { clipboardData }));
}

/** `keys` is a combination such as `Control+Enter`. A browser closes a dialog or sends a form for two of them. */
export function pressKey(element, keys) {
  const { ownerDocument: document } = element;
  const { Event, KeyboardEvent } = document.defaultView;
  const held = keys.split("+");
  const key = held.pop();
  const modifiers = { ctrlKey: held.includes("Control"), shiftKey: held.includes("Shift") };
  if (!element.dispatchEvent(new KeyboardEvent("keydown", { key, ...modifiers, bubbles: true, cancelable: true })))
    return;
  const dialog = [...document.querySelectorAll("dialog[open]")].at(-1);
  if (keys === "Escape" && dialog?.dispatchEvent(new Event("cancel", { cancelable: true }))) dialog.close();
  if (keys === "Enter" && element.localName === "input") {
    fire(element, "change");
    const submitter = element.form?.querySelector("button:not([type=button])");
    if (submitter) submitter.click();
    else element.form?.requestSubmit();
  }
}

function fill(element, text) {
  element.focus();
  if (element.matches(".cm-content")) {
    pressKey(element, "Control+a");
    return paste(element, text);
  }
  element.value = text;
  fire(element, "input");
  // A browser reports the change when the field loses the focus.
  element.addEventListener("blur", () => fire(element, "change"), { once: true });
}

const innerTextOf = (element) =>
  shownText(element)
    .replaceAll(/\s*\n\s*/g, "\n")
    .trim();

const isEnabled = (input) => !input.disabled;

const isOption = (wanted) => (option, index) =>
  typeof wanted === "string"
    ? [option.value, option.textContent].includes(wanted)
    : option.textContent === wanted.label || index === wanted.index;

/** A page finds its elements in the same ways. */
export class Finder {
  locator(selector, options = {}) {
    const scoped = selector.startsWith(">") ? `:scope ${selector}` : selector;
    return this.inside(selector, (root) => [...root.querySelectorAll(scoped)]).filter(options);
  }

  getByRole(role, { name, exact, level, checked } = {}) {
    const isMeant = (each) =>
      (name === undefined || namesOf(each).some((text) => matches(text, name, exact))) &&
      (level === undefined || each.localName === `h${level}`) &&
      (checked === undefined || each.checked === checked);
    return this.inside(`${role} ${name ?? ""}`, (root) => withRole(root, role).filter(isMeant));
  }

  getByLabel(label, { exact } = {}) {
    const isMeant = (each) => labelTextsOf(each).some((text) => matches(text, label, exact));
    return this.inside(`label ${label}`, (root) => [...root.querySelectorAll(LABELLED)].filter(isMeant));
  }

  getByText(text, { exact } = {}) {
    return this.inside(`text ${text}`, (root) => withText(root, text, exact));
  }
}

export class Locator extends Finder {
  #page;
  #what;
  #find;

  constructor(page, what, find) {
    super();
    [this.#page, this.#what, this.#find] = [page, what, find];
  }

  inside(what, find) {
    return this.#refined(what, (all) => [...new Set(all.flatMap(find))]);
  }

  filter({ has, hasText, hasNotText }) {
    const isMeant = (element) =>
      (has === undefined || has.#find().some((each) => element.contains(each))) &&
      (hasText === undefined || matches(element.textContent, hasText)) &&
      (hasNotText === undefined || !matches(element.textContent, hasNotText));
    return (has ?? hasText ?? hasNotText) === undefined
      ? this
      : this.#refined(`with ${hasText}`, (all) => all.filter(isMeant));
  }

  nth = (index) => this.#refined(`#${index}`, (all) => [all.at(index) ?? []].flat());
  first = () => this.nth(0);
  last = () => this.nth(-1);

  async waitFor({ state = "visible", timeout } = {}) {
    const isThere = () => this.#find().some((each) => state.endsWith("tached") || isShown(each));
    const isWanted = state === "visible" || state === "attached";
    await this.#page.until(`${this.#what} is ${state}`, () => isThere() === isWanted, timeout);
  }

  count = async () => (await this.#now()).length;
  isVisible = async () => (await this.#now()).some(isShown);
  allTextContents = async () => (await this.#now()).map(({ textContent }) => textContent);
  textContent = async () => (await this.#one()).textContent;
  evaluateAll = async (work) => work(await this.#now());
  inputValue = async () => (await this.#one()).value;
  isChecked = async () => (await this.#one()).checked;
  innerHTML = async () => (await this.#one()).innerHTML;
  isDisabled = async () => (await this.#one()).disabled;
  getAttribute = async (name) => (await this.#one()).getAttribute(name);
  innerText = async () => innerTextOf(await this.#one());
  allInnerTexts = async () => (await this.#now()).map(innerTextOf);

  click = async () => await this.#act(click);
  dblclick = async () => await this.#act((element) => [element, element].forEach(click));
  pressSequentially = async (text) => await this.#act((editor) => paste(editor, text));
  check = async () => await this.#act((box) => box.checked || click(box));
  uncheck = async () => await this.#act((box) => box.checked && click(box));
  fill = async (text) => await this.#act((field) => fill(field, text));
  press = async (keys) => await this.#act((element) => pressKey(element, keys));
  scrollIntoViewIfNeeded = async () => await this.waitFor();

  async setInputFiles(files) {
    await this.#act((input) => chooseFiles(input, files), isEnabled);
  }

  async selectOption(wanted) {
    const optionIn = (list) => [...list.querySelectorAll("option")].find(isOption(wanted));
    const select = (list) => {
      list.focus();
      list.value = optionIn(list).value;
      fire(list, "input", "change");
    };
    await this.#act(select, (list) => isReachable(list) && optionIn(list));
  }

  #refined(what, refine) {
    return new Locator(this.#page, `${this.#what} › ${what}`, () => refine(this.#find()));
  }

  async #now() {
    return await this.#page.until(this.#what, this.#find);
  }

  async #one(isUsable = () => true) {
    return await this.#page.until(this.#what, () => this.#find().find(isUsable));
  }

  async #act(action, isUsable = isReachable) {
    action(await this.#one(isUsable));
    await this.#page.pause();
  }
}
