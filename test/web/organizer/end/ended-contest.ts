/** A fake contest that is over, frozen and final, as the organizer's node reports it. */
import { packed } from "../../../../protocol/contest/index.ts";
import type { Instant } from "../../../../protocol/model/index.ts";
import { fakeContest } from "../../contest.ts";
import { answer, openStage, type Stage } from "../../stage.ts";

const MINUTE_MS = 60_000;
const FROZEN_AT_MINUTE = 240;
const NOTHING = { isRunning: false, unjudged: 0, deadLetters: 0, unanswered: 0, rejudgings: 0, disputes: 0 };

interface Size {
  readonly teams: number;
  readonly problems: number;
}

export async function openEnded(size: Size, detailsOf = (_index: number): object => ({})): Promise<Stage> {
  const made = fakeContest({ ...size, minutesOver: 301 });
  const { rules, submissions } = made;
  const teams = made.teams.map((team, index) => ({ ...team, ...detailsOf(index) }));
  const hiddenFrom = (rules.startsAt + FROZEN_AT_MINUTE * MINUTE_MS) as Instant;
  const { status } = made.answers["status"] as { readonly status: object };
  const { life } = made.answers["life"] as { readonly life: object };
  return await openStage(
    {
      ...made.answers,
      status: { type: "status", status: { ...status, role: "sage", phase: "ended", final: true, frozen: true } },
      life: {
        type: "life",
        life: {
          ...life,
          over: true,
          frozenFrom: hiddenFrom,
          freeze: "auto",
          unfinished: NOTHING,
          deadLetters: [],
          uncollected: 0,
        },
      },
      standings: answer("standings", {
        type: "standings",
        standings: null,
        packed: packed({ rules, teams, submissions, hiddenFrom, blocks: 420 }),
      }),
      medals: answer("medals", { type: "medals", medals: { gold: 4, silver: 4, bronze: 4 } }),
    },
    { ...made.hello, organizes: true },
  );
}
