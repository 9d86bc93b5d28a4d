/** `/people`: everyone who takes part, with links to their devices, the helpers and the machines. */
import { lazy } from "../../parts/lazy.tsx";
import { route } from "../../router.ts";
import { dashboardTexts } from "../../texts/en/organizer/dashboard.ts";
import { t } from "../../texts/index.ts";
import { devicesReply, useMachines } from "../dashboard/state.ts";
import { WaitingCount } from "../dashboard/waiting-count.tsx";
import { isInviting } from "../navigation.ts";
import { Roster } from "../roster/view.tsx";
import { SubPage } from "../sub-page.tsx";

const PAGES = {
  devices: lazy(async () => (await import("./devices.tsx")).Devices),
  helpers: lazy(async () => (await import("./helpers.tsx")).Helpers),
  mail: lazy(async () => (await import("../mail/view.tsx")).Mail),
  machines: lazy(async () => (await import("./machines.tsx")).Machines),
};
const NAMES = Object.keys(PAGES) as (keyof typeof PAGES)[];

export function PeopleView() {
  useMachines();
  const { pages } = dashboardTexts();
  const page = NAMES.find((each) => each === route.value[1]);
  if (page !== undefined) {
    const View = PAGES[page];
    return (
      <SubPage key={page} title={pages[page]} parent="/people">
        <View />
      </SubPage>
    );
  }
  const { areLimited = false, counts } = devicesReply.value ?? {};
  const hasDevices = areLimited || (counts !== undefined && counts.refused + counts.used > 0);
  return (
    <div class="sheet">
      <div class="sheet-head">
        <h1>{t().frame.people}</h1>
        {!isInviting.value && (
          <a class="button" href="/make">
            {t().frame.make}
          </a>
        )}
        {NAMES.filter((each) => each !== "devices" || hasDevices).map((each) => (
          <a key={each} class="button" href={`/people/${each}`}>
            {pages[each]}
            {each === "devices" && <WaitingCount tab="people" />}
          </a>
        ))}
      </div>
      <Roster />
    </div>
  );
}
