/** This machine's contests and drafts, by stage. */
import { useSignal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { urlAt } from "../base.ts";
import { call, type ReplyOf } from "../node.ts";
import { Ago, wallTime } from "../parts/time.tsx";
import { go } from "../router.ts";
import { homeTexts } from "../texts/en/home.ts";
import { messageOf } from "./join.tsx";
import { type Removal, RemovalDialog } from "./removal.tsx";
import { classesReply } from "../organizer/classes/state.ts";

type Contest = ReplyOf<"contests">["earlier"][number];
type Draft = ReplyOf<"drafts">["drafts"][number];

const STAGES = ["running", "upcoming", "draft", "finished"] as const;
/** Contests start and end without an event on this page. */
const POLL_INTERVAL_MS = 3_000;

export function Contests() {
  const words = homeTexts();
  const contests = useSignal<readonly Contest[]>([]);
  const drafts = useSignal<readonly Draft[]>([]);
  const busy = useSignal<string | null>(null);
  const fault = useSignal("");
  const removal = useSignal<Removal | null>(null);

  const load = async (): Promise<void> => {
    const [{ earlier }, made] = await Promise.all([
      call("contests", { look: false }),
      call("drafts", {}).catch(() => ({ drafts: [] })),
      classesReply.reload(),
    ]);
    contests.value = earlier;
    drafts.value = made.drafts.filter(({ folder }) => !earlier.some(({ source }) => source === folder));
  };
  useEffect(() => {
    // The frame says when the node does not answer.
    const reload = (): void => void load().catch(() => undefined);
    const timer = setInterval(() => document.hidden || reload(), POLL_INTERVAL_MS);
    const onReturn = (): void => void (busy.value = null);
    addEventListener("pageshow", onReturn);
    reload();
    return () => {
      clearInterval(timer);
      removeEventListener("pageshow", onReturn);
    };
  }, []);

  const attempt = async (key: string, work: () => Promise<void>): Promise<void> => {
    [busy.value, fault.value] = [key, ""];
    await work().catch((error: unknown) => (fault.value = messageOf(error)));
    // A button with a key leads to another page, and stays busy until that is there.
    if (key === "" || fault.value !== "") busy.value = null;
  };
  const stop = async ({ contest, name }: Contest): Promise<void> => {
    if (confirm(words.stopQuestion(name ?? ""))) await call("stop-contest", { contest }).then(load);
  };
  const continueHere = async ({ contest, name }: Contest): Promise<void> => {
    if (confirm(words.continueHereQuestion(name ?? ""))) await call("continue-restored", { contest }).then(load);
  };
  const button = (key: string, label: string, work: () => Promise<void>) => (
    <button
      type="button"
      class={key === "" ? "button plain" : "button"}
      disabled={busy.value !== null}
      onClick={() => void attempt(key, work)}
    >
      {busy.value === key && key !== "" ? words.opening : label}
    </button>
  );
  const remove = (kind: Removal["kind"], each: Contest) =>
    button("", words[kind], async () => {
      const { contest } = each;
      removal.value = { kind, contest, name: nameOf(each), losses: await call("contest-losses", { contest }) };
    });
  const onRemovalClosed = (): void => {
    removal.value = null;
    void load().catch(() => undefined);
  };
  const actionsOf = (each: Contest) => {
    const { contest, stage, isOnline, isReadOnly, hasLeft } = each;
    return (
      <div class="contest-actions">
        {isOnline === true && stage !== "finished" && button("", words.stop, async () => await stop(each))}
        {hasLeft === true
          ? button("", words.rejoin, async () => await call("rejoin-contest", { contest }).then(load))
          : stage !== "finished" && isReadOnly !== true && remove("leave", each)}
        {isReadOnly === true && button("", words.continueHere, async () => await continueHere(each))}
        {remove("delete", each)}
        {button(contest, words.continue, async () => await openContest(contest))}
      </div>
    );
  };

  if (contests.value.length + drafts.value.length === 0) return null;
  const rowsOf = (stage: (typeof STAGES)[number]) =>
    stage === "draft"
      ? drafts.value.map(({ folder, name, changedAt }) => (
          <li key={folder}>
            <span>
              <strong>{name}</strong>
              <small class="muted">
                <Ago at={changedAt} />
              </small>
            </span>
            {button(folder, words.edit, async () => await edit(folder))}
          </li>
        ))
      : contests.value
          .filter((each) => (each.stage ?? "upcoming") === stage)
          .toSorted((a, b) => classOf(a).localeCompare(classOf(b), undefined, { numeric: true }))
          .map((each) => (
            <li key={each.contest}>
              <span>
                <strong>{nameOf(each)}</strong>
                <small class="muted">{detailsOf(each).join(" · ")}</small>
              </span>
              {actionsOf(each)}
            </li>
          ));
  return (
    <section class="card padded your-contests">
      <header>
        <h2>{words.earlier}</h2>
        {contests.value.some(({ organizes }) => !organizes) && <a href="/history">{words.history}</a>}
      </header>
      {fault.value !== "" && (
        <p class="message tone-bad" role="alert">
          {fault.value}
        </p>
      )}
      {contests.value.some(({ isReadOnly }) => isReadOnly === true) && <p class="muted">{words.readOnlyMore}</p>}
      {STAGES.filter((stage) => rowsOf(stage).length > 0).map((stage) => (
        <section key={stage} aria-label={words.stages[stage]}>
          <h3>{words.stages[stage]}</h3>
          <ul class="contests">{rowsOf(stage)}</ul>
        </section>
      ))}
      {removal.value !== null && <RemovalDialog {...removal.value} onClose={onRemovalClosed} />}
    </section>
  );
}

export async function openContest(contest: string): Promise<void> {
  const { path } = await call("continue", { contest });
  if (path !== undefined) location.assign(urlAt(path));
}

async function edit(folder: string): Promise<void> {
  await call("make", { folder });
  go("/make");
}

function nameOf({ name, contest }: Contest): string {
  return name ?? homeTexts().unnamed(contest.slice(0, 8));
}

function classOf({ contest }: Contest): string {
  return classesReply.value?.classes.find(({ contests }) => contests.includes(contest))?.name ?? "";
}

function detailsOf(contest: Contest): string[] {
  const { organizes, displayName, stage, startsAt, endsAt, isOnline, isReadOnly, hasLeft } = contest;
  const words = homeTexts();
  const at = stage === "upcoming" ? startsAt : endsAt;
  const time = { upcoming: words.starts, running: words.ends, finished: words.ended }[stage ?? "upcoming"];
  const offline = isOnline === false && stage !== "finished" ? words.offline : "";
  return [
    classOf(contest),
    organizes ? words.organizes : displayName === null ? "" : words.as(displayName),
    at == null ? "" : time(wallTime(at)),
    isReadOnly === true ? words.readOnly : hasLeft === true ? words.left : offline,
  ].filter((part) => part !== "");
}
