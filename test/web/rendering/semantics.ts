/** What a user would see of an element, as far as the markup says: its role, its name and its text. */

const NOT_TEXT = ["button", "checkbox", "file", "hidden", "number", "radio", "range", "search", "submit"];
const IMPLICIT_ROLES = {
  banner: "header:not(main header):not(dialog header):not(section header)",
  button: "button, input[type=submit], input[type=file]",
  cell: "td",
  checkbox: "input[type=checkbox]",
  columnheader: "thead th",
  combobox: "select",
  dialog: "dialog",
  group: "fieldset, details",
  heading: "h1, h2, h3, h4",
  link: "a[href]",
  listitem: "li",
  main: "main",
  navigation: "nav",
  option: "option",
  progressbar: "progress",
  radio: "input[type=radio]",
  region: "section[aria-label], section[aria-labelledby]",
  row: "tr",
  searchbox: "input[type=search]",
  slider: "input[type=range]",
  spinbutton: "input[type=number]",
  table: "table",
  textbox: `textarea, input${NOT_TEXT.map((type) => `:not([type=${type}])`).join("")}`,
};
const NAMED_BY_CONTENT =
  "a, button, td, th, tr, h1, h2, h3, h4, option, [role=tab], [role=row], [role=cell], [role=columnheader]";
const BLOCKS =
  /^(?:article|br|d[dlt]|details|div|fieldset|form|h\d|header|legend|li|main|nav|p|pre|section|summary|tr)$/;
const CONTROLS = "a[href], button, select, textarea, input:not([type=hidden]), progress, dialog";

const normalized = (text) => text.replaceAll(/\s+/g, " ").trim();

/** There is no style sheet, so what only CSS hides counts as shown. */
function hidesItself(element) {
  const { localName, parentElement } = element;
  if (element.hasAttribute("hidden") || (localName === "dialog" && !element.open)) return true;
  return parentElement?.localName === "details" && !parentElement.open && localName !== "summary";
}

export function isShown(element) {
  return element === null || (!hidesItself(element) && isShown(element.parentElement));
}

const isExposed = (element) => isShown(element) && element.closest("[aria-hidden=true]") === null;

/** A modal dialog keeps the mouse from everything behind it. */
export function isReachable(element) {
  const top = [...element.ownerDocument.querySelectorAll("dialog[open]")].at(-1);
  return isShown(element) && !element.disabled && (top?.contains(element) ?? true);
}

export function shownText(node) {
  if (node.nodeType === node.TEXT_NODE) return node.data;
  if (node.nodeType !== node.ELEMENT_NODE || hidesItself(node)) return "";
  const text = [...node.childNodes].map(shownText).join("");
  if (BLOCKS.test(node.localName)) return `\n${text}\n`;
  return /^t[dh]$/.test(node.localName) ? `${text}\t` : text;
}

function spokenText(node, gap) {
  if (node.nodeType === node.TEXT_NODE) return node.data;
  if (node.nodeType !== node.ELEMENT_NODE || hidesItself(node) || node.getAttribute("aria-hidden") === "true")
    return "";
  if (/^(?:select|textarea)$/.test(node.localName)) return "";
  const text = node.getAttribute("aria-label") ?? [...node.childNodes].map((each) => spokenText(each, gap)).join("");
  return BLOCKS.test(node.localName) || /^t[dh]$/.test(node.localName) ? ` ${text} ` : gap + text + gap;
}

function labelsOf(element) {
  const { ownerDocument: document, id } = element;
  const ids = element.getAttribute("aria-labelledby")?.split(" ");
  if (ids !== undefined) return ids.flatMap((each) => document.getElementById(each) ?? []);
  const around = element.closest("label");
  const own = id === "" ? [] : document.querySelectorAll(`label[for="${id}"]`);
  return [...own, ...(around?.control === element ? [around] : [])];
}

/** Only CSS decides whether there is a space between two inline elements, so this returns both readings. */
export function labelTextsOf(element) {
  const labels = labelsOf(element);
  const texts = labels.flatMap((label) => ["", " "].map((gap) => spokenText(label, gap)));
  return element.hasAttribute("aria-label") ? [element.getAttribute("aria-label")] : texts;
}

export function namesOf(element) {
  const labels = labelTextsOf(element);
  if (labels.length > 0) return labels;
  const source = element.matches(NAMED_BY_CONTENT) ? element : element.querySelector("legend, caption");
  return [...(source ? ["", " "].map((gap) => spokenText(source, gap)) : []), element.getAttribute("title") ?? ""];
}

/** As in Playwright, a string matches a part in any letter case, unless it is `exact`. */
export function matches(text, wanted, exact = false) {
  if (wanted instanceof RegExp) return wanted.test(normalized(text));
  const [have, want] = [normalized(text), normalized(wanted)];
  return exact ? have === want : have.toLowerCase().includes(want.toLowerCase());
}

export function withRole(root, role) {
  const selector = [`[role=${role}]`, IMPLICIT_ROLES[role] ?? []].flat().join();
  return [...root.querySelectorAll(selector)].filter(
    (each) => (each.getAttribute("role") ?? role) === role && isExposed(each),
  );
}

/** The innermost elements that have the text. */
export function withText(root, wanted, exact) {
  const found = [];
  const search = (element) => {
    if (typeof wanted === "string" && !matches(element.textContent, wanted)) return false;
    const isInside = [...element.children].map(search).includes(true);
    if (isInside || !matches(element.textContent, wanted, exact)) return isInside;
    found.push(element);
    return true;
  };
  search(root.body ?? root);
  return found;
}

const isUnnamed = (element) => isExposed(element) && namesOf(element).every((name) => name.trim() === "");

/** The rules of axe that need no layout and are broken most easily: controls without a name, and repeated ids. */
export function faultsIn(document) {
  const unnamed = [...document.querySelectorAll(CONTROLS)].filter(isUnnamed);
  const repeated = [...document.querySelectorAll("[id]")].filter((each) => document.getElementById(each.id) !== each);
  return [...unnamed, ...repeated].map(({ outerHTML }) => outerHTML.slice(0, 160));
}
