/** The site's first page: its contests and practice sets. */
import type { SiteIndex } from "../../src/site/index.ts";
import { siteTexts } from "../texts/en/site.ts";
import { locale } from "../texts/index.ts";
import { siteUrl } from "./addresses.ts";
import { siteFacts } from "./parts.ts";

export function SiteIntro() {
  const { untested = [] } = siteFacts;
  return (
    <>
      <p class="muted">{siteTexts().intro}</p>
      {untested.length > 0 && <p class="message tone-slow">{siteTexts().untested(untested.join(", "))}</p>}
    </>
  );
}

export function SiteList() {
  const words = siteTexts();
  const contests = JSON.parse(document.documentElement.dataset["contests"] ?? "[]") as SiteIndex;
  return (
    <div class="sheet site-list">
      <h1>{words.contests}</h1>
      <SiteIntro />
      <ul>
        {contests.map(({ folder, name, kind, startsAt, problems, teams }) => (
          <li key={folder}>
            <a class="card padded" href={siteUrl(`${encodeURIComponent(folder)}/`)} data-leaves>
              <strong>{name}</strong>
              <span class="muted">
                {kind === "archive"
                  ? new Date(startsAt).toLocaleDateString(locale(), { dateStyle: "long" })
                  : words.practiceSet}
                {` · ${words.problems(problems)}`}
                {kind === "archive" && ` · ${words.teams(teams)}`}
              </span>
            </a>
          </li>
        ))}
      </ul>
      <p>
        <a href={siteUrl("licenses/")} data-leaves>
          {words.licenses}
        </a>
      </p>
    </div>
  );
}
