/** The Contest API's objects for an eventful contest, checked against the schemas and against how clients use them. */
import assert from "node:assert/strict";
import { test } from "node:test";
import {
  accessOf,
  changesSince,
  API_VERSIONS,
  type ApiObject,
  type ApiVersion,
  type ContestView,
  endpointsOf,
  type FeedEvent,
  feedOf,
  resolverFeedOf,
  viewOf,
} from "../../../src/clics/index.ts";
import { LANGUAGES, languageOfFile } from "../../../protocol/model/index.ts";
import { nameOf, schemaChecker } from "../../support/clics.ts";
import { ContestLogBuilder, MADE_STARTS_AT } from "../../support/contest-maker.ts";
import { eventful, HOUR_MS } from "../../support/eventful-contest.ts";
import { madeKnowledge } from "../../support/made-backend.ts";

function seen(maker: ContestLogBuilder, role: ContestView["role"], version: ApiVersion = "2023-06"): ContestView {
  return viewOf({ ledger: maker.audit.ledger, at: maker.at, role, version, knowledge: madeKnowledge(role) });
}

for (const version of API_VERSIONS) {
  test(`contest api ${version}: each object of each endpoint matches the schemas`, () => {
    const fault = schemaChecker(version);
    for (const type of ["icpc", "ioi"] as const) {
      for (const until of ["frozen", "thawed"] as const) {
        const maker = eventful(type, until);
        for (const role of ["public", "admin"] as const) {
          const view = seen(maker, role, version);
          for (const [endpoint, value] of Object.entries(endpointsOf(view))) {
            // Through JSON, as readers get it.
            const read = JSON.parse(JSON.stringify(value)) as ApiObject | readonly ApiObject[];
            assert.equal(fault(endpoint, read), undefined);
            if (!Array.isArray(read)) continue;
            for (const each of read as readonly ApiObject[]) assert.equal(fault(nameOf(endpoint), each), undefined);
          }
          for (const event of [...feedOf(view), ...resolverFeedOf(view)]) {
            assert.equal(fault("event-feed", event), undefined);
            // The feed's schema takes any object for any type.
            assert.equal(fault(nameOf(event.type), event.data), undefined);
          }
        }
      }
    }
  });
}

test("contest api: access names each property that there is, and none that never comes", () => {
  for (const version of API_VERSIONS) {
    for (const type of ["icpc", "ioi"] as const) {
      const view = seen(eventful(type), "admin", version);
      const { endpoints } = accessOf(view) as {
        readonly endpoints: readonly { readonly type: string; readonly properties: readonly string[] }[];
      };
      const named = new Map(endpoints.map((each) => [each.type, [...each.properties].sort()]));
      for (const [endpoint, value] of Object.entries(endpointsOf(view))) {
        const objects = [value].flat() as readonly ApiObject[];
        if (objects.length === 0) continue;
        const found = [...new Set(objects.flatMap((object) => Object.keys(object)))].sort();
        assert.deepEqual(found, named.get(endpoint), `${version} ${type} ${endpoint}`);
      }
    }
  }
});

test("contest api: identifiers are short and unique, and refer only to earlier events", () => {
  const known = new Set<string>();
  const events = [...feedOf(seen(eventful("icpc"), "admin", "2026-01"))];
  for (const { type, id, data } of events) {
    if (id !== null) {
      assert.match(id, /^[A-Za-z0-9_](?:[A-Za-z0-9_.-]{0,34}[A-Za-z0-9_-])?$/);
      assert.equal(known.has(`${type}/${id}`), false, `${type}/${id} comes twice`);
      known.add(`${type}/${id}`);
    }
    for (const [key, of] of Object.entries({
      team_id: "teams",
      problem_id: "problems",
      language_id: "languages",
      submission_id: "submissions",
      judgement_type_id: "judgement-types",
    })) {
      const named = data[key];
      if (typeof named === "string") assert.ok(known.has(`${of}/${named}`), `${type}/${id} names ${of}/${named}`);
    }
  }
  assert.equal(events[0]?.type, "contest");
  assert.equal(events.at(-1)?.type, "state");
  assert.notEqual(events.at(-1)?.data["end_of_updates"], null);
});

function pending({ rows }: ApiObject): number {
  return (rows as { readonly problems: { readonly num_pending: number }[] }[])
    .flatMap(({ problems }) => problems)
    .reduce((sum, { num_pending }) => sum + num_pending, 0);
}

test("contest api: the public sees no verdict of the freeze, organizers see all", () => {
  const maker = eventful("icpc", "frozen");
  const open = endpointsOf(seen(maker, "public"));
  const whole = endpointsOf(seen(maker, "admin"));
  assert.deepEqual([open.submissions.length, open.judgements.length], [15, 9]);
  assert.deepEqual([whole.submissions.length, whole.judgements.length], [15, 15]);
  assert.ok(pending(open.scoreboard) > 0);
  assert.equal(pending(whole.scoreboard), 0);
  // After five hours and a pause of half an hour: the last hour begins at 4:30.
  assert.equal(open.state["frozen"], new Date(MADE_STARTS_AT + 4.5 * HOUR_MS + 10).toISOString());
  maker.finalize();
  maker.order({ type: "unfreeze" });
  assert.equal(endpointsOf(seen(maker, "public")).judgements.length, 15);
});

test("contest api: states follow each other as the specification says; a lifted freeze is remembered", () => {
  const { state, contest } = endpointsOf(seen(eventful("icpc"), "public"));
  const times = ["started", "frozen", "ended", "finalized", "thawed", "end_of_updates"].map((key) =>
    String(state[key]),
  );
  assert.deepEqual(times, [...times].sort());
  assert.equal(new Set(times).size, 6);
  assert.equal(contest["scoreboard_freeze_duration"], "1:00:00.000");
  assert.equal(contest["start_time"], state["started"]);
});

test("contest api: before the start, nothing that the public sees names a problem", () => {
  const maker = new ContestLogBuilder({ participants: 3, submissions: 0, perBlock: 1 });
  const names = new RegExp(maker.audit.ledger.basis.manifest.problems.map(({ id }) => `${id}"`).join("|"));
  const text = (role: ContestView["role"]): string =>
    JSON.stringify(endpointsOf(viewOf({ ...seen(maker, role), at: MADE_STARTS_AT - 60_000 })));
  assert.doesNotMatch(text("public"), names);
  assert.match(text("admin"), names);
});

test("contest api: nothing changes after end_of_updates, whatever the organizers do", () => {
  const maker = eventful("icpc");
  const known = new Map<string, string>();
  changesSince(known, feedOf(seen(maker, "public")));
  for (const action of [
    { type: "notice", problem: null, text: "Thanks!" },
    { type: "freeze" },
    { type: "unfreeze" },
  ] as const) {
    maker.pass(HOUR_MS);
    maker.order(action);
    assert.deepEqual(changesSince(known, feedOf(seen(maker, "public"))), [], action.type);
  }
});

test("contest api 2026-01: a rejudged submission keeps its old judgement, which is no longer current", () => {
  const view = seen(eventful("icpc"), "admin", "2026-01");
  const third = endpointsOf(view).judgements.filter((judgement) => judgement["submission_id"] === "3");
  assert.deepEqual(
    third.map(({ id, judgement_type_id, current }) => [id, judgement_type_id, current]),
    [
      ["3.1", "RTE", false],
      ["3.2", "AC", true],
    ],
  );
  assert.ok([...resolverFeedOf(view)].every(({ id }) => id !== "3.1"));
});

test("contest api: verdicts in force, with the API's names; who is disqualified is not ranked", () => {
  const maker = eventful("icpc");
  const { judgements, teams, scoreboard, clarifications } = endpointsOf(seen(maker, "admin"));
  // The third submission was a run-time error, and is accepted since it was judged again.
  const third = judgements.find((judgement) => judgement["submission_id"] === "3");
  assert.deepEqual([third?.["id"], third?.["judgement_type_id"]], ["3.2", "AC"]);
  const types = new Set(judgements.map((judgement) => judgement["judgement_type_id"]));
  assert.ok(types.has("RTE") && !types.has("RE"));
  assert.deepEqual(
    teams.map(({ hidden }) => hidden),
    [false, false, false, false, false, false, true],
  );
  assert.equal((scoreboard["rows"] as unknown[]).length, 6);
  const later = endpointsOf(seen(maker, "admin", "2026-01"));
  assert.equal(later.teams.filter((team) => (team["group_ids"] as unknown[]).includes("participants")).length, 6);
  // Two were sealed.
  assert.deepEqual(
    clarifications.map(({ text }) => text),
    ["Sums may be <negative>.", "> May it be\n> zero?\n\nYes."],
  );
});

test("contest api: colours, where teams come from, and medals, as contest.yaml has them", () => {
  const view = seen(eventful("icpc"), "admin", "2026-01");
  const { contest, problems, organizations, groups, teams, awards, scoreboard } = endpointsOf(view);
  assert.deepEqual([contest["formal_name"], problems[0]?.["rgb"]], ["The Spring Contest", "#ffd700"]);
  assert.deepEqual(organizations, [{ id: "kit", name: "KIT", country: "DEU" }]);
  assert.deepEqual(
    groups.map(({ id }) => id),
    ["participants", "guests"],
  );
  assert.deepEqual(
    teams.slice(0, 4).map((team) => [team["organization_id"] ?? null, (team["group_ids"] as unknown[]).length]),
    [
      [null, 1],
      ["kit", 1],
      ["kit", 1],
      [null, 2],
    ],
  );
  const ranked = (scoreboard["rows"] as readonly ApiObject[]).map((row) => row["team_id"]);
  const gold = awards.find(({ id }) => id === "gold-medal");
  assert.deepEqual(gold?.["team_ids"], [ranked[0]]);
  // The resolver gives its own medals where the file names none.
  assert.ok([...resolverFeedOf(view)].some(({ id }) => id === "bronze-medal"));
  const plain = viewOf({ ...view, knowledge: { ...madeKnowledge("admin"), appearance: null } });
  assert.equal(
    [...resolverFeedOf(plain)].some(({ type }) => type === "awards"),
    false,
  );
});

/** Solved problems and penalty of each team, as the resolver counts them from the feed alone. */
function countedFrom(events: readonly FeedEvent[]): ReadonlyMap<unknown, readonly [solved: number, minutes: number]> {
  const of = (type: string): readonly ApiObject[] =>
    events.filter((event) => event.type === type).map(({ data }) => data);
  const penalized = new Set(of("judgement-types").flatMap(({ id, penalty }) => (penalty === true ? [id] : [])));
  const verdicts = new Map(
    of("judgements").map((judgement) => [judgement["submission_id"], judgement["judgement_type_id"]]),
  );
  const counted = new Map<unknown, [number, number]>();
  for (const { id, hidden } of of("teams")) if (hidden !== true) counted.set(id, [0, 0]);
  const wrong = new Map<string, number>();
  for (const { id, team_id, problem_id, contest_time } of of("submissions")) {
    const cell = `${team_id as string} ${problem_id as string}`;
    const tries = wrong.get(cell) ?? 0;
    const team = counted.get(team_id);
    if (team === undefined || tries === Number.POSITIVE_INFINITY) continue;
    if (penalized.has(verdicts.get(id))) wrong.set(cell, tries + 1);
    if (verdicts.get(id) !== "AC") continue;
    const [hours = 0, minutes = 0] = (contest_time as string).split(":").map(Number);
    team[0] += 1;
    team[1] += hours * 60 + minutes + 20 * tries;
    wrong.set(cell, Number.POSITIVE_INFINITY);
  }
  return counted;
}

test("contest api: the feed alone yields the same scoreboard", () => {
  const maker = eventful("icpc", "frozen");
  for (const role of ["public", "admin"] as const) {
    const view = seen(maker, role);
    const { rows } = endpointsOf(view).scoreboard as {
      readonly rows: readonly { readonly team_id: string; readonly score: Readonly<Record<string, number>> }[];
    };
    const counted = countedFrom([...resolverFeedOf(view)]);
    assert.equal(counted.size, rows.length);
    for (const { team_id, score } of rows) {
      assert.deepEqual(counted.get(team_id), [score["num_solved"], score["total_time"]], `${role} ${team_id}`);
    }
    // The pause lies before the last submissions: without it their penalties would differ.
    assert.ok(role === "public" || rows.some(({ score }) => (score["total_time"] ?? 0) > 240));
  }
});

test("contest api: admin clients get a submission with its files, or half a minute late", () => {
  const maker = eventful("icpc", "frozen");
  const { ledger } = maker.audit;
  const last = [...ledger.submissions.values()].at(-1);
  assert.ok(last);
  const knowledge = { ...madeKnowledge("admin"), hasSource: () => false, isComing: () => true };
  const toldAfter = (ms: number, role: ContestView["role"]): boolean => {
    const view = viewOf({ ledger, at: last.at + ms, role, version: "2023-06", knowledge });
    return endpointsOf(view).submissions.some(({ id }) => id === String(last.index + 1));
  };
  assert.deepEqual(
    [toldAfter(1_000, "admin"), toldAfter(1_000, "public"), toldAfter(31_000, "admin")],
    [false, true, true],
  );
});

test("contest api: each extension of a language is read as that language", () => {
  const { languages } = endpointsOf(seen(eventful("icpc"), "admin"));
  assert.equal(languages.length, LANGUAGES.length);
  for (const { id, extensions } of languages) {
    for (const each of extensions as readonly string[]) assert.equal(languageOfFile(`main.${each}`), id);
  }
});

test("contest api: an exam's announcements and answers need a token", () => {
  const maker = eventful("icpc");
  const countFor = (role, exam) => {
    const view = seen(maker, role);
    const { basis } = view.ledger;
    const manifest = { ...basis.manifest, registration: { ...basis.manifest.registration, exam } };
    return endpointsOf({ ...view, ledger: { ...view.ledger, basis: { ...basis, manifest } } }).clarifications.length;
  };
  assert.ok(countFor("public", undefined) > 0 && countFor("admin", true) > 0);
  assert.equal(countFor("public", true), 0);
});
