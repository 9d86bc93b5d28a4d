/** Draws the part of TikZ that graphs, grids and polygons need. */
import type { Html } from "../../html.ts";
import type { LatexParser } from "../parser.ts";
import { Reader } from "../reader.ts";
import { DEFAULTS, type Options } from "./options.ts";
import { Path, take, unexpected } from "./path.ts";
import { Scene } from "./scene.ts";
import { rangeOf, unsupported } from "./values.ts";

/** Scopes and loops inside one another. */
const DEPTH_MAX = 20;

/** @throws UnsupportedDrawing */
export function tikzPicture(source: string, latex: LatexParser): Html {
  // Macros are expanded before loops, so they cannot carry a value from one round to the next.
  const carried = /\\[egx]def\b/.exec(source);
  if (carried !== null) unsupported(carried[0]);
  const scene = new Scene(latex);
  const open = (text: string): Reader => {
    scene.spend(text.length + 1);
    return new Reader(text, latex.budget);
  };

  const statements = (reader: Reader, outer: Options, depth: number): Html[] => {
    if (depth > DEPTH_MAX) unsupported("so many nested scopes");
    const shapes: Html[][] = [];
    let options = outer;
    while (take(reader, /\\end ?\{scope\}/y) === undefined && reader.peek() !== "") {
      if (reader.take(";")) continue;
      if (reader.take("\\tikzset")) options = scene.withKeys(options, reader.argument());
      else if (reader.take("\\tikzstyle")) options = scene.withKeys(options, styleDefinition(reader));
      else if (reader.take("\\begin{scope}"))
        shapes.push(statements(reader, scene.withKeys(options, reader.option() ?? ""), depth + 1));
      else if (reader.take("\\foreach"))
        for (const body of repetitions(reader, scene)) shapes.push(statements(open(body), options, depth + 1));
      else shapes.push(path(reader, scene, options));
    }
    return shapes.flat();
  };

  const expanded = (text: string): string => latex.macros.inDrawing(text).replaceAll(/\s+/g, " ");
  const reader = open(expanded(source));
  const options = scene.withKeys(DEFAULTS, `${expanded(latex.drawingKeys)},${reader.option() ?? ""}`);
  const shapes = statements(reader, options, 0);
  if (reader.peek() !== "") unexpected(reader);
  return scene.canvas.picture(shapes);
}

/** Reads what follows `\tikzstyle`, and returns it as a key. */
export function styleDefinition(reader: Reader): string {
  const name = reader.argument();
  const isAppended = take(reader, /\+?=/y) === "+=";
  return `${name}/.${isAppended ? "append " : ""}style={${reader.option() ?? ""}}`;
}

function path(reader: Reader, scene: Scene, outer: Options): Html[] {
  const command = take(reader, /\\(?:(?:path|draw|filldraw|fill)\b|(?=(?:node|coordinate)\b))/y) ?? unexpected(reader);
  let options: Options = { ...outer, draws: command.includes("draw"), fills: command.includes("fill") };
  for (let keys = reader.option(); keys !== undefined; keys = reader.option()) options = scene.withKeys(options, keys);
  return new Path(reader, scene, options).read();
}

/** The body of a `\foreach`, once for each value. */
function* repetitions(reader: Reader, scene: Scene): Generator<string> {
  const written = take(reader, /\\[A-Za-z]+(?: ?\/ ?\\[A-Za-z]+){0,9}/y) ?? unexpected(reader);
  const variables = written.split("/").map((each) => each.trim());
  if (take(reader, /in ?(?=\{)/y) === undefined) unexpected(reader);
  const range = rangeOf(reader.argument());
  let body = "";
  // Without braces, the body of a loop includes the loops that follow directly.
  while (take(reader, /\\foreach/y) !== undefined)
    body += `\\foreach${take(reader, /[^{]*/y) ?? ""}{${reader.argument()}}`;
  reader.spaces();
  const rest = reader.peek() === "{" ? reader.argument() : `${reader.until(";")};`;
  body = body === "" ? rest : `${body}{${rest}}`;
  for (const item of range) {
    const values = variables.length === 1 ? [item] : item.split("/");
    yield body.replaceAll(/\\[A-Za-z]+/g, (command) => {
      if (!variables.includes(command)) return command;
      const value = values[variables.indexOf(command)] ?? unsupported(item);
      scene.spend(command.length + value.length);
      return value;
    });
  }
}
