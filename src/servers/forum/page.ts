/** The forum's page. It is complete without its script, which only adds the reader's time zone and a button. */
import { escapeHtml } from "../../../protocol/model/index.ts";
import { formatDuration } from "../../../protocol/model/format.ts";
import { type Details, FORUM_FILE, FORUM_PAGE_START, type Stage } from "../../node/directory/index.ts";
import type { Round } from "./rounds.ts";

export const CALENDAR_FILE = "contests.ics";
/** It is in the page too, because a static host sends no such header. */
export const POLICY =
  "default-src 'none'; script-src 'self'; style-src 'self'; img-src data:; base-uri 'none'; form-action 'none'";

const HEADINGS: Readonly<Record<Stage, string>> = { running: "Running", upcoming: "Upcoming", past: "Past" };

const INTRODUCTION = `<p>These programming contests run on dikast, a free program in which the participants' and organizers' own computers judge the solutions and keep the score.</p>
<details class="about"><summary>How to take part</summary>
<ol>
<li>Choose a round, and register before it starts. Then you get some problems, and write a program for each.</li>
<li>If the round says <strong>Join in the browser</strong>, that button is all you need.</li>
<li>Otherwise ask its organizer for dikast's download for Windows, macOS or Linux. Start dikast and paste the round's invite, or run the command under <strong>Join with dikast</strong>. Keep it running during the round.</li>
</ol>
</details>
`;

export interface Page {
  readonly title: string;
  readonly contests: readonly Round[];
  /** Counts from 1. */
  readonly page: number;
  readonly pages: number;
}

export function pageName(page: number): string {
  return page === 1 ? "index.html" : `page-${page}.html`;
}

export function pageHtml({ title, contests, page, pages }: Page): string {
  const sections = Object.entries(HEADINGS).map(([name, heading]) => {
    const cards = contests.filter(({ stage }) => stage === name).map(cardHtml);
    return `<section id="${name}"${cards.length === 0 ? " hidden" : ""}>\n<h2>${heading}</h2>\n${cards.join("")}</section>\n`;
  });
  const links = [
    page > 1 ? `<a href="${pageName(page - 1)}" rel="prev">Previous</a>` : "",
    pages > 1 ? `<span>Page ${page} of ${pages}</span>` : "",
    page < pages ? `<a href="${pageName(page + 1)}" rel="next">Next</a>` : "",
  ];
  return `${FORUM_PAGE_START}
<head>
<meta charset="utf-8">
<meta http-equiv="content-security-policy" content="${POLICY}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<title>${escapeHtml(title)}</title>
<link rel="icon" href="data:,">
<link rel="stylesheet" href="forum.css">
<script src="forum.js" defer></script>
</head>
<body>
<header>
<h1>${escapeHtml(title)}</h1>
<nav aria-label="Feeds"><a href="${CALENDAR_FILE}">Calendar</a> <a href="${FORUM_FILE}">Signed list</a></nav>
</header>
<main>
${INTRODUCTION}${contests.length === 0 ? "<p>No contest has been posted yet.</p>\n" : ""}${sections.join("")}</main>
${pages > 1 ? `<nav class="pages" aria-label="Pages">${links.join("")}</nav>\n` : ""}</body>
</html>
`;
}

function cardHtml({ id, creator, name, start, durationMs, rules, invite, details }: Round): string {
  const when =
    start === null ? "To be announced" : `<time datetime="${start}">${start.slice(0, 16).replace("T", " ")} UTC</time>`;
  // Anyone can choose a name, so the end of the organizer's key stands beside it.
  const organizer = `<bdi>${escapeHtml(details?.organizer ?? "")}</bdi> <code title="${creator}">${creator.slice(-6)}</code>`;
  const facts = [
    ["Start", when],
    ["Length", formatDuration(durationMs)],
    ...(rules === null ? [] : [["Rules", rules.toUpperCase()]]),
    invite === null ? ["Registration", "Opens later"] : ["Registered", `${details?.registered ?? "unknown"}`],
    ["Organizer", organizer],
  ];
  const guests = details?.guestsUrl
    ? `<a class="button" rel="nofollow noreferrer ugc" href="${escapeHtml(details.guestsUrl)}">Join in the browser</a>\n`
    : "";
  return `<article id="${id.slice(0, 12)}" data-duration="${durationMs}"${details?.results ? " data-final" : ""}>
<h3 dir="auto">${escapeHtml(name)}</h3>
${details?.description ? `<p class="description" dir="auto">${escapeHtml(details.description)}</p>\n` : ""}<dl>${facts.map(([term, value]) => `<div><dt>${term}</dt><dd>${value}</dd></div>`).join("")}</dl>
${guests}${invite === null ? "" : joinHtml(invite)}${resultsHtml(details?.results ?? null)}</article>
`;
}

/** Only the installers for Windows and Linux register the link's scheme, so the command comes first. */
function joinHtml(invite: string): string {
  return `<details class="join"><summary>Join with dikast</summary>
<p>Run this command:</p>
<pre>dikast join ${escapeHtml(invite)}</pre>
<p>If you used the installer for Windows or Linux, you can also <a href="${escapeHtml(invite)}">open the invite in dikast</a>.</p>
</details>
`;
}

function resultsHtml(results: Details["results"]): string {
  if (results === null) return "";
  const { rows, teams } = results;
  const shown = rows.filter(({ score }) => score !== "").length;
  const lines = rows.map(({ rank, name, score }) =>
    score === ""
      ? `<tr><th colspan="3"><bdi>${escapeHtml(name)}</bdi></th></tr>`
      : `<tr><td>${rank || "–"}</td><td><bdi>${escapeHtml(name)}</bdi></td><td>${escapeHtml(score)}</td></tr>`,
  );
  return `<details class="results"><summary>Final results</summary>
<table><thead><tr><th>Rank</th><th>Name</th><th>Score</th></tr></thead><tbody>${lines.join("")}</tbody></table>
${teams > shown ? `<p>These are the first ${shown} of ${teams}.</p>\n` : ""}</details>
`;
}
