/** Banners that most contests never show: a pause, a fork of the log, and a handed-over contest. */
import { connection } from "./events.ts";
import { outageTexts } from "./texts/en/outages.ts";
import { lazy } from "./parts/lazy.tsx";
import { ended, hasDamage, hello, isRestarting, life, status } from "./state/contest.ts";
import { stored } from "./state/settings.ts";
import { t } from "./texts/index.ts";

const DamageBanner = lazy(async () => (await import("./damage-banner.tsx")).DamageBanner);
const ClockDispute = lazy(async () => (await import("./organizer/clock-dispute.tsx")).ClockDispute);
const HandedOver = lazy(async () => (await import("./organizer/handed-over.tsx")).HandedOver);

export function Banners() {
  const isLost = connection.value === "lost" || isRestarting.value || ended.value !== null;
  const { paused, forks, role, final } = status.value ?? {};
  return (
    <>
      {!isLost && paused === true && (
        <div class="banner tone-pending">
          <strong>{t().clock.pausedMore}</strong> {life.value?.pausedFor}
        </div>
      )}
      {hasDamage.value && <DamageBanner />}
      {hello.value?.state === "contest" &&
        hello.value.organizes === true &&
        status.value?.clockWarning !== undefined && <ClockDispute />}
      {forks !== undefined && final !== true && <Fork />}
      {hello.value?.state === "contest" && hello.value.organizes !== true && role === "sage" && <HandedOver />}
    </>
  );
}

/** The contest and its forks when the banner was last closed. */
const closedFor = stored("forks-seen", "", (value) => typeof value === "string");

function Fork() {
  const words = outageTexts();
  const forks = `${status.value?.contest}/${status.value?.forks?.join()}`;
  if (closedFor.value === forks) return null;
  return (
    <div class="banner tone-slow">
      <strong>{words.fork}</strong> <span>{words.forkMore}</span>
      <button type="button" class="button compact" onClick={() => (closedFor.value = forks)}>
        {words.close}
      </button>
    </div>
  );
}
