/** Turns screens from `tmux capture-pane -e` into an animated SVG picture. Their characters must be one column wide. */
import { escapeHtml } from "../../protocol/model/index.ts";

const CELL = { width: 9, height: 18 };
const MARGIN = 10;
const SCREEN_SECONDS = 3;
const [BACKGROUND, FOREGROUND] = ["#16181d", "#d8dee9"];
const COLOURS: Readonly<Record<number, string>> = { 31: "#f47067", 32: "#57d364", 33: "#e3b341", 36: "#56d4dd" };

interface Pen {
  colour: string;
  isBold: boolean;
  isDim: boolean;
  isInverse: boolean;
}

const PLAIN: Pen = { colour: FOREGROUND, isBold: false, isDim: false, isInverse: false };
const CODES: Readonly<Record<number, Partial<Pen>>> = {
  0: PLAIN,
  1: { isBold: true },
  2: { isDim: true },
  7: { isInverse: true },
  22: { isBold: false, isDim: false },
  27: { isInverse: false },
  39: { colour: FOREGROUND },
};

export function animatedTerminal(screens: readonly string[], size: { columns: number; rows: number }): string {
  const [width, height] = [size.columns * CELL.width + 2 * MARGIN, size.rows * CELL.height + 2 * MARGIN];
  const strip = screens.map(
    (screen, index) => `<g transform="translate(${MARGIN + index * width} ${MARGIN})">${shapesOf(screen)}</g>`,
  );
  const animation = `play ${screens.length * SCREEN_SECONDS}s steps(${screens.length}) infinite`;
  return `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}" viewBox="0 0 ${width} ${height}">
<style>text { font: 15px ui-monospace, Menlo, Consolas, "DejaVu Sans Mono", monospace; white-space: pre }
.bold { font-weight: bold } #strip { animation: ${animation} }
@keyframes play { to { transform: translateX(-${screens.length * width}px) } }</style>
<rect width="100%" height="100%" rx="6" fill="${BACKGROUND}"/>
<g id="strip">
${strip.join("\n")}
</g>
</svg>
`;
}

function shapesOf(screen: string): string {
  const pen = { ...PLAIN };
  const shapes: string[] = [];
  for (const [row, line] of screen.split("\n").entries()) {
    let column = 0;
    // eslint-disable-next-line no-control-regex -- it reads the colours
    for (const [index, part] of line.split(/\u001b\[([\d;]*)m/).entries()) {
      if (index % 2 === 1) {
        for (const code of part.split(";").map(Number))
          Object.assign(pen, CODES[code] ?? { colour: COLOURS[code] ?? pen.colour });
        continue;
      }
      if (part.trim() !== "") shapes.push(runOf(part, column * CELL.width, row * CELL.height, pen));
      column += part.length;
    }
  }
  return shapes.join("");
}

function runOf(text: string, x: number, y: number, { colour, isBold, isDim, isInverse }: Pen): string {
  const width = text.length * CELL.width;
  const box = isInverse ? `<rect x="${x}" y="${y}" width="${width}" height="${CELL.height}" fill="${colour}"/>` : "";
  const style = `fill="${isInverse ? BACKGROUND : colour}"${isBold ? ' class="bold"' : ""}${isDim ? ' opacity=".7"' : ""}`;
  const escaped = escapeHtml(text).replaceAll(" ", "\u00a0");
  return `${box}<text x="${x}" y="${y + 14}" textLength="${width}" ${style}>${escaped}</text>`;
}
