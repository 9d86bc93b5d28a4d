/** Banners that most contests never show: a pause, damaged data, and a handed-over contest. */
import { connection } from "./events.ts";
import { lazy } from "./parts/lazy.tsx";
import { ended, hasDamage, hello, isRestarting, life, status } from "./state/contest.ts";
import { t } from "./texts/index.ts";

const DamageBanner = lazy(async () => (await import("./damage-banner.tsx")).DamageBanner);
const ClockDispute = lazy(async () => (await import("./organizer/clock-dispute.tsx")).ClockDispute);
const HandedOver = lazy(async () => (await import("./organizer/handed-over.tsx")).HandedOver);

export function Banners() {
  const isLost = connection.value === "lost" || isRestarting.value || ended.value !== null;
  const { paused, role } = status.value ?? {};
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
      {hello.value?.state === "contest" && hello.value.organizes !== true && role === "sage" && <HandedOver />}
    </>
  );
}
