/** The home page: this machine's contests, and the ways to join or create another. */
import { useSignal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { Backup } from "../first-page/backup.tsx";
import { Contests } from "../first-page/contests.tsx";
import { OwnHistory } from "../first-page/history.tsx";
import { Directory } from "../first-page/directory.tsx";
import { Join, messageOf, text } from "../first-page/join.tsx";
import { Recover } from "../first-page/recover.tsx";
import { Restore } from "../first-page/restore.tsx";
import { call, type ReplyOf } from "../node.ts";
import { Mark } from "../parts/icon.tsx";
import { route } from "../router.ts";
import { isChoosing } from "../state/setup.ts";
import { homeTexts } from "../texts/en/home.ts";
import { KeptBackup } from "../first-page/kept-backup.tsx";
import { classesReply } from "../organizer/classes/state.ts";
import { lazy } from "../parts/lazy.tsx";

const ClassesCard = lazy(async () => (await import("../organizer/classes/card.tsx")).ClassesCard);
const ClassPage = lazy(async () => (await import("../organizer/classes/view.tsx")).ClassPage);

export function FirstPageView() {
  const words = homeTexts();
  const contests = useSignal<ReplyOf<"contests"> | null>(null);
  const isLooking = useSignal(false);
  const fault = useSignal("");
  const hasLooked = useSignal(false);

  const ask = async (look: boolean): Promise<void> => {
    try {
      contests.value = await call("contests", { look });
    } catch (error) {
      fault.value = messageOf(error);
    }
  };
  useEffect(() => void ask(false), []);
  // Opening a draft from this page must show that draft.
  useEffect(() => void (isChoosing.value = false), []);
  // A search is visible to others on the network, so it runs only on request.
  const look = async (): Promise<void> => {
    fault.value = "";
    isLooking.value = true;
    await ask(true);
    isLooking.value = false;
    hasLooked.value = fault.value === "";
  };

  const { earlier = [], nearby = [], looks = false } = contests.value ?? {};
  if (route.value[0] === "history") return <OwnHistory />;
  if (route.value[0] === "classes") return <ClassPage />;
  const hasClasses = (classesReply.value?.classes.length ?? 0) > 0 || earlier.some(({ organizes }) => organizes);
  return (
    <div class="sheet first-page">
      <header>
        <Mark />
        <h1>{words.title}</h1>
        <p>{words.lead}</p>
      </header>
      {fault.value !== "" && (
        <p class="message tone-bad" role="alert">
          {fault.value}
        </p>
      )}
      {hasClasses && <ClassesCard />}
      <Contests />
      <div class="first-page-columns">
        <Join />
        <div class="others">
          <Directory />
          {looks && (
            <section class="card padded">
              <h2>{words.nearby}</h2>
              <ul class="contests">
                {nearby.map(({ contest, name, invite }) => (
                  <li key={contest}>
                    <span>
                      <strong>{name}</strong>
                      {invite === null && <small class="muted">{words.askForInvite}</small>}
                    </span>
                    {invite !== null && (
                      <button type="button" class="button" onClick={() => (text.value = invite)}>
                        {words.joinNow}
                      </button>
                    )}
                  </li>
                ))}
              </ul>
              <p class="muted" role="status">
                {isLooking.value && <span class="spinner" />}
                {isLooking.value ? ` ${words.looking}` : hasLooked.value && nearby.length === 0 && words.noneNearby}
              </p>
              <button type="button" class="button" disabled={isLooking.value} onClick={() => void look()}>
                {words.look}
              </button>
            </section>
          )}
          <section class="card padded">
            <h2>{words.make}</h2>
            <p class="muted">{words.makeMore}</p>
            <a class="button" href="/make" onClick={() => (isChoosing.value = true)}>
              {words.toMake}
            </a>
          </section>
          {earlier.length > 0 && <KeptBackup />}
          {contests.value !== null && (earlier.length > 0 ? <Backup /> : <Restore />)}
          <Recover />
        </div>
      </div>
    </div>
  );
}
