/**
 * What the sign-in page of a club's round says. Last week's link must not be a dead end.
 *
 * If this page's round (`GUEST_CONTEST`) is finished, it links to the contests at this address that are not.
 */
import { useEffect, useState } from "preact/hooks";
import { contestPath } from "../../protocol/model/contest-path.ts";
import type { ListedContest } from "../../src/servers/guests/index.ts";
import { GUEST_CONTEST, urlAt } from "../base.ts";
import { listContests } from "../guest-views/contests.ts";
import { clubTexts } from "../texts/en/club.ts";

export function ClubLead() {
  const words = clubTexts();
  const [listed, setListed] = useState<readonly ListedContest[]>([]);
  useEffect(() => void listContests().then((contests) => setListed(contests ?? [])), []);
  const isOver = listed.some(({ contest, stage }) => contest === GUEST_CONTEST && stage === "finished");
  const unfinished = isOver ? listed.filter(({ stage }) => stage !== "finished") : [];
  return (
    <>
      {unfinished.length > 0 && <p>{words.isOver}</p>}
      {unfinished.map(({ contest, name }) => (
        <a key={contest} class="button primary" href={urlAt(contestPath(contest))} data-leaves>
          {words.goTo(name)}
        </a>
      ))}
      <p>{words.lead}</p>
    </>
  );
}
