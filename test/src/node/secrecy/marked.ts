/** A contest in which every file, comment, field and column has a marker of its own. */
import { FIELD_AUDIENCES } from "../../../../protocol/contest/index.ts";
import { byField, FIELD_NAMES } from "../../../../src/classroom/rules/roster/index.ts";

/** The widest audience of each marker. */
export const MARKERS = new Map();

function marker(audience) {
  return ([name]) => {
    // It is one word, because an anonymized website removes every word of a name.
    const text = `mk${name.toLowerCase()}zq`;
    if (MARKERS.has(text)) throw new Error(`${text} is used twice`);
    MARKERS.set(text, audience);
    return text;
  };
}

const [read, source, run, judged, final, solution, kept] = [
  "readers",
  // Readers get it as a file, which a website leaves out because its page does not show it.
  "downloads",
  "contestants",
  "judges",
  "final",
  "upsolvers",
  "no one",
].map(marker);

const LEGACY = {
  "problem.yaml": `# ${kept`yamlComment`}
name: Sum a
author: ${read`author`} <${kept`email`}@example.org>
source: ${kept`source`}
source_url: https://example.org/${kept`sourceUrl`}
rights_owner: ${read`owner`}
uuid: ${kept`uuid`}
keywords: ${kept`keyword`}
difficulty: ${kept`unknownKey`}
limits:
  time_limit: 1 # ${kept`limitComment`}
  why: ${kept`unknownLimit`}
`,
  "domjudge-problem.ini": `; ${kept`iniComment`}\ntimelimit=1\nexternalid=${kept`iniKey`}\n`,
  "problem.txt": kept`secondStatement`,
  "problem_statement/LICENSE": source`licence`,
  "README.md": kept`readme`,
  "problem_statement/problem.en.tex": String.raw`\problemname{Sum}
${read`tex`} % ${kept`texComment`}
\input{bounds} \includegraphics{figure} \verbatiminput{listing.txt} \todo{${kept`todo`}}
% \includegraphics{withdrawn}
\iffalse ${kept`iffalse`} \input{solution} \fi
\begin{comment}${kept`commentBlock`}\end{comment}
`,
  "problem_statement/bounds.tex": `\\newcommand{\\todo}[1]{}${read`included`} % ${kept`includedComment`}\n`,
  "problem_statement/listing.txt": `5 % ${read`listing`}\n`,
  "problem_statement/figure.png": read`figure`,
  "problem_statement/withdrawn.png": kept`withdrawnFigure`,
  "problem_statement/draw.py": kept`script`,
  [`problem_statement/${kept`fileName`}.tex`]: kept`slides`,
  "problem_statement/solution.tex": `${solution`editorial`} \\includegraphics{proof} % ${kept`editorialComment`}\n`,
  "problem_statement/proof.png": solution`editorialFigure`,
  "attachments/tool.py": read`attachment`,
  "include/cpp/grader.h": `// ${run`include`}\n`,
  "include/notes.txt": kept`besideIncludes`,
  "output_validators/old/check.py": `# ${kept`unusedChecker`}\n`,
  "input_validators/validate.py": `# ${kept`inputValidator`}\n`,
  "generators/gen.py": `# ${kept`generator`}\n`,
  "submissions/accepted/sum.py": `# ${solution`accepted`}\n`,
  "submissions/wrong_answer/sum.py": `# ${kept`wrongAnswer`}\n`,
  "data/testdata.yaml": `# ${kept`groupComment`}\ninput_validator_flags: ${kept`inputFlags`}\n`,
  "data/sample/1.desc": kept`sampleNote`,
  "data/sample/notes.txt": kept`besideSamples`,
  "data/secret/1.hint": kept`hintFile`,
  "data/secret/make.sh": kept`besideTests`,
};

const MODERN = {
  "problem.yaml": `problem_format_version: 2025-09
name: Sum b
credits: { authors: { name: ${read`credits`}, email: ${kept`emailKey`}@example.org } }
license: cc by-sa
source: ${read`licensedSource`}
keywords: [${kept`keywordList`}]
limits: { time_limit: 1 }
constants: { shown: ${read`shownConstant`}, checked: ${judged`checkerConstant`}, seed: ${kept`seed`} }
`,
  "statement/problem.en.md": `${read`markdown`} {{shown}}\n\n<!-- if n > 1:\n\n${kept`markdownComment`} -->\n\n[//]: # (${kept`linkComment`})\n`,
  "statement/problem.de.html": `<p>${read`html`}<!-- ${kept`htmlComment`} --> <a href="tool.py">Tool</a></p>`,
  "statement/problem.en.pdf": `%PDF-${read`pdf`}`,
  "statement/tool.py": source`linked`,
  "solution/solution.en.md": solution`modernEditorial`,
  "output_validator/check.py": `# ${judged`checker`} {{checked}}\nimport os, helper\nopen("table.dat")\n`,
  "output_validator/helper.py": `# ${judged`checkerModule`}\n`,
  "output_validator/solution.py": `# ${kept`unusedModule`}\n`,
  "output_validator/table.dat": judged`checkerData`,
  "output_validator/proof.md": kept`besideChecker`,
  "data/sample/1.in": `${read`sampleInput`}\n`,
  "data/sample/1.ans": `${read`sampleAnswer`}\n`,
  "data/sample/1.yaml": `description: ${kept`sampleDescription`}\n`,
  "data/secret/1.in": `${judged`input`}\n`,
  "data/secret/1.ans": `${judged`answer`}\n`,
  "data/secret/1.yaml": `hint: ${kept`hint`}\noutput_validator_args: [${judged`checkerArgument`}]\n`,
  "data/secret/2.in": `${final`finalInput`}\n`,
  "data/secret/2.ans": `${final`finalAnswer`}\n`,
};

/** By problem, then by path. */
export const PACKAGES = { a: LEGACY, b: MODERN };

const roster = { name: "public", username: "organizers", listed: "organizers" };
const AUDIENCES = { ...FIELD_AUDIENCES, roster: { ...roster, ...byField(FIELD_NAMES, ({ audience }) => audience) } };
const field = (subject, name, label = name) => marker(AUDIENCES[subject][name])([`${subject}${label}`]);

const COLUMNS = {
  Team: field("roster", "name"),
  Members: field("roster", "members"),
  Username: field("roster", "username"),
  // Only a verifier of an imported password is stored.
  Password: kept`rosterPassword`,
  Class: field("roster", "category"),
  School: field("roster", "organization"),
  Division: field("roster", "division"),
  "ICPC ID": field("roster", "icpcId"),
  "External ID": field("roster", "externalId"),
  Label: field("roster", "label"),
  Room: field("roster", "room"),
  Seat: field("roster", "seat"),
  "Student number": field("roster", "listed", "number"),
  Email: `${field("roster", "listed", "email")}@example.org`,
  Notes: field("roster", "listed", "notes"),
};

export const STUDENT_NUMBER = field("roster", "externalId", "onlyId");
const SECOND = { Team: "Second", "External ID": STUDENT_NUMBER };
const HEADINGS = Object.keys(COLUMNS);
export const ROSTER = [HEADINGS, Object.values(COLUMNS), HEADINGS.map((heading) => SECOND[heading])].join("\n");
export const HOST_NAME = kept`hostName`;
export const FOLDER = field("machine", "folders");
export const REASON = field("adjustment", "reason");

/** Also finds the markers that are in base64, or in another letter case. */
export function markersIn(text) {
  const decoded = (text.match(/(?<=[",])[\w+/]{8,}(?==*\\?")/g) ?? []).map((each) => Buffer.from(each, "base64"));
  const all = `${text} ${decoded.join(" ")}`.toLowerCase();
  return [...MARKERS.keys()].filter((each) => all.includes(each));
}

export function markersFor(...audiences) {
  return [...MARKERS].filter(([, audience]) => audiences.includes(audience)).map(([text]) => text);
}
