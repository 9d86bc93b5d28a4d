/** Takes from a contest's preamble the macros that one statement needs, and nothing else. */
import { Budget } from "../budget.ts";
import { commands, IGNORED } from "./commands.ts";
import { definedIn, withoutLatexComments } from "./comments.ts";
import { environments } from "./environments.ts";
import { Macros } from "./macros.ts";
import { Reader } from "./reader.ts";
import { styleDefinition } from "./tikz/picture.ts";
import { keyForDefinedColour } from "./tikz/values.ts";
import { commandsIn, CONDITION } from "./tokens.ts";

/** Pandoc fills in a template's `$title$` or `$for(rows)$`, which would pass for a formula here. */
const TEMPLATE_VARIABLE = /\$[a-z][\w.()-]{1,100}\$/;

/** A macro whose meaning is uncertain is left out, so that rendering reports it. */
export function definitionsFor(statement: string, preambles: readonly string[]): string[] {
  const sources = withoutLatexComments(preambles).map((text) => ({
    ...macrosIn(text),
    isTemplate: text.includes("$body$"),
  }));
  const own = new Set(definedIn(statement));
  const presets = new Macros(new Budget());
  const needed = new Set(commandsIn(statement));
  const styles = needed.has("begin tikzpicture") ? sources.flatMap(({ drawingKeys }) => drawingKeys) : [];
  const definitions = styles.filter((keys) => keys !== "").map((keys) => `\\tikzset{${keys}}`);
  for (const name of needed) {
    if (isBuiltIn(name) || own.has(name.replace("begin ", ""))) continue;
    const meanings = sources.flatMap(({ macros, isTemplate }) => {
      const meaning = macros.definitionOf(name);
      if (meaning === undefined || meaning === presets.definitionOf(name)) return [];
      return isTemplate && TEMPLATE_VARIABLE.test(meaning) ? [] : [meaning];
    });
    const [definition, rival] = new Set(meanings);
    if (definition === undefined || rival !== undefined) continue;
    definitions.push(definition);
    for (const used of commandsIn(definition)) needed.add(used);
  }
  return definitions;
}

/** A booklet redefines these for its own layout. */
function isBuiltIn(name: string): boolean {
  if (name.startsWith("begin ")) return Object.hasOwn(environments, name.slice("begin ".length));
  return Object.hasOwn(commands, name) || Object.hasOwn(IGNORED, name);
}

/** Skips the definitions inside a group, and those under a condition that only TeX can decide. */
function macrosIn(preamble: string): { readonly macros: Macros; readonly drawingKeys: readonly string[] } {
  const budget = new Budget();
  const [macros, uncertain] = [new Macros(budget), new Macros(budget)];
  const reader = new Reader(preamble, budget);
  const drawingKeys: string[] = [];
  const conditions: string[] = [];
  while (reader.peek() !== "") {
    if (reader.peek() === "{") {
      reader.argument();
      continue;
    }
    const token = reader.token();
    if (token.type !== "command" || token.name === "newif") continue;
    // A booklet may redefine a macro before each problem.
    if (token.name === "begin" && reader.argument() === "document") break;
    if (token.name === "fi") conditions.pop();
    if (CONDITION.test(token.name)) conditions.push(token.name);
    reader.push(token.operands);
    const isCertain = conditions.length < 10 && conditions.every((name) => name === "iftrue" || name === "iffalse");
    (isCertain ? macros : uncertain).define(token.name, reader);
    if (isCertain && token.name === "tikzset") drawingKeys.push(reader.argument());
    if (isCertain && token.name === "definecolor") drawingKeys.push(keyForDefinedColour(reader.argument()));
    if (isCertain && token.name === "tikzstyle") drawingKeys.push(styleDefinition(reader));
  }
  return { macros, drawingKeys };
}
