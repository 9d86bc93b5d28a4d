/** Resolves a package's images as LaTeX does. They are served only from `/files/…`. */
import type { Budget } from "./budget.ts";
import { element, type Html } from "./html.ts";
import type { PackageFile } from "./model.ts";

const SHOWN = /\.(?:png|jpe?g|gif|svg|webp)$/i;
/** DOMjudge's statements in HTML embed their images. SVG is excluded because it can contain scripts. */
const EMBEDDED = /^data:image\/(?:png|jpe?g|gif|webp);base64,[\w+/=\s]*$/i;
/** The extensions that LaTeX tries, with those that a browser can draw first. */
const ENDINGS = ["", ".png", ".jpg", ".jpeg", ".svg", ".gif", ".PNG", ".JPG", ".JPEG", ".pdf", ".PDF"];
const LATEX_SOURCE = /\.(?:tex|tikz|pgf|pdf_tex)$/;
const UNDRAWN = /\.(?:pdf|eps|bmp|tiff?|avif)$/i;
/** Enough for the opening tag. */
const SVG_HEAD_BYTES = 4096;
/** Every image is looked for in each of them. */
const SEARCHED_FOLDERS_MAX = 10;

/** A `source` is read as part of the statement, a `listing` is shown letter by letter, and a `file` is not read. */
export type FileUse = "source" | "listing" | "file";

export class Images {
  /** The files that the statement has asked for so far. */
  readonly used: Readonly<Record<FileUse, Set<PackageFile>>> = {
    source: new Set(),
    listing: new Set(),
    file: new Set(),
  };
  /** False if a link to a file does not count as a use. */
  followsLinks = true;
  readonly #problem: string;
  /** Below the package, with a slash at the end. */
  readonly #folder: string;
  readonly #files: ReadonlyMap<string, PackageFile>;
  readonly #byLowerCase: ReadonlyMap<string, string>;
  readonly #budget: Budget;
  #searched: readonly string[] = [""];

  constructor(problem: string, folder: string, files: readonly PackageFile[], budget: Budget) {
    this.#problem = problem;
    this.#folder = folder;
    this.#files = new Map(files.map((file) => [file.path.normalize("NFC"), file]));
    this.#byLowerCase = new Map(Array.from(this.#files.keys(), (path) => [path.toLowerCase(), path]));
    this.#budget = budget;
  }

  /** Also looks for images in these folders, as `\graphicspath` asks. */
  searchIn(folders: readonly string[]): void {
    this.#searched = ["", ...folders.slice(0, SEARCHED_FOLDERS_MAX).map((folder) => `${folder}/`)];
  }

  /** A file beside the statement. */
  file(name: string, use: FileUse = "listing"): PackageFile | undefined {
    // In a contest's booklet, a statement names its files from the contest's folder: `hello/problem_statement/a.txt`.
    const fromContest = name.replace(/^[\w-]+\/(?=(?:problem_)?statement\/)/, "../");
    return this.#use(resolved(this.#folder, name), use) ?? this.#use(resolved(this.#folder, fromContest), use);
  }

  /** A LaTeX file that the statement includes. */
  source(name: string): PackageFile | undefined {
    return this.file(name, "source") ?? this.file(`${name}.tex`, "source");
  }

  /** Records a file that the statement refers to without showing it. */
  mention(name: string): void {
    if (!this.followsLinks) return;
    const found = this.#use(this.#find(name), "file") ?? this.file(name, LATEX_SOURCE.test(name) ? "source" : "file");
    if (found === undefined) this.source(name);
  }

  #use(path: string | undefined, use: FileUse): PackageFile | undefined {
    const file = path === undefined ? undefined : this.#files.get(path);
    if (file !== undefined) this.used[use].add(file);
    return file;
  }

  /** `attributes` are set on the image, and `description` is its alternative text. */
  image(name: string, description: string, attributes: Readonly<Record<string, string>>): Html {
    if (EMBEDDED.test(name)) return element("img", [], { src: name, alt: description, ...attributes });
    const found = this.#drawable(name, this.#find(name.trim().normalize("NFC")));
    this.#use(found, "file");
    // The download also has a figure that the page cannot draw, or for which it prefers another format.
    if (UNDRAWN.test(name)) this.file(name, "file");
    if (found === undefined) {
      this.#useSimilar(name);
      this.#budget.warn(
        `the image "${name.slice(0, 200)}" is not in the package, or is not a PNG, JPEG, GIF, WebP, SVG or PDF file`,
      );
      return element("span", [`[${description === "" ? name.slice(0, 200) : description}]`], {
        class: "missing-image",
      });
    }
    const address = fileAddress(this.#problem, found);
    if (SHOWN.test(found)) return element("img", [], { src: address, alt: description, ...attributes });
    const label = description === "" ? found.slice(this.#folder.length) : description;
    const link = element("a", [label], { href: address, target: "_blank", rel: "noopener" });
    return element("span", [link], { "data-pdf": address, ...attributes });
  }

  /** A drawing program's own SVG may state no size. A browser then shows only its corner, which is often empty. */
  #drawable(name: string, found: string | undefined): string | undefined {
    if (found?.endsWith(".svg") !== true || name.endsWith(".svg")) return found;
    const head = new TextDecoder().decode(this.#files.get(found)?.bytes.subarray(0, SVG_HEAD_BYTES));
    const tag = /<svg\s[^<>]*>/.exec(head)?.[0];
    if (tag === undefined || /\s(?:viewBox|width)\s*=/.test(tag)) return found;
    const pdf = found.replace(/svg$/, "pdf");
    if (this.#files.has(pdf)) return pdf;
    this.#budget.warn(`"${name}" is shown from an SVG file without a size, which may be cut off`);
    return found;
  }

  /** On its author's machine, LaTeX may find the figure as an EPS file or in another letter case. */
  #useSimilar(name: string): void {
    const path = resolved(this.#folder, name)?.toLowerCase();
    if (path === undefined) return;
    const similar = [...ENDINGS, ".eps"].flatMap((ending) => this.#byLowerCase.get(path + ending) ?? []);
    const figure = similar.find((each) => SHOWN.test(each) || UNDRAWN.test(each));
    this.#use(figure, "file");
  }

  #find(name: string): string | undefined {
    return this.#searched.map((folder) => this.#findAt(folder + name)).find((found) => found !== undefined);
  }

  #findAt(name: string): string | undefined {
    const path = resolved(this.#folder, name);
    if (path === undefined) return undefined;
    for (const ending of ENDINGS) {
      const candidate = `${path}${ending}`;
      if (!this.#files.has(candidate)) continue;
      if (SHOWN.test(candidate)) return candidate;
      if (!/\.pdf$/i.test(candidate)) continue;
      // Authors often keep the drawing beside the PDF that LaTeX wants.
      const stem = candidate.slice(0, -".pdf".length);
      return [".svg", ".png"].map((other) => stem + other).find((other) => this.#files.has(other)) ?? candidate;
    }
    if (!SHOWN.test(path) && !UNDRAWN.test(path)) return undefined;
    // A repository often keeps only the drawing from which the figure is built. A PDF may be a whole document.
    const endings = ENDINGS.filter((ending) => SHOWN.test(ending) || (ending === ".pdf" && path.endsWith(".eps")));
    return endings.map((ending) => path.replace(/\.\w+$/, ending)).find((other) => this.#files.has(other));
  }
}

/** Returns undefined if the path leaves the package or is a URL. */
function resolved(folder: string, name: string): string | undefined {
  if (/^[a-z][a-z0-9+.-]*:|^\/\//i.test(name)) return undefined;
  const names: string[] = [];
  for (const part of `${folder}${name}`.split("/")) {
    if (part === "" || part === ".") continue;
    if (part !== "..") names.push(part);
    else if (names.pop() === undefined) return undefined;
  }
  return names.join("/");
}

export function fileAddress(problem: string, path: string): string {
  return `/files/${[problem, ...path.split("/")].map(encodeURIComponent).join("/")}`;
}
