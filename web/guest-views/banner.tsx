/** The banner that tells a guest about a lost or changed host, or about a key that could be lost. */
import type { Guest } from "../../src/guest-client/index.ts";
import { ended, life } from "../state/contest.ts";
import { nameOfHost } from "../state/guest.ts";
import { t } from "../texts/index.ts";
import { GUEST_CONTEST } from "../base.ts";
import { stored } from "../state/settings.ts";
import { loginTexts } from "../texts/en/login.ts";
import { ContinueAt, mayBeBlocked } from "./blocked-hosts.tsx";
import { move } from "./failover.ts";
import { SaveKey } from "./key.tsx";
import { hasLogin } from "./login.tsx";
import { NewAddress } from "./new-address.tsx";
import { deliveryTexts } from "../texts/en/delivery.ts";
import { survivesReload } from "./offline.ts";
import { isHostLost, UndeliveredBanner } from "./undelivered.tsx";

const OFFERED_HOSTS_MAX = 3;
/** Safari deletes a site's storage after seven days without a visit. A shorter contest may still be extended. */
const LONG_CONTEST_MS = 5 * 24 * 3_600_000;

const isReminded = stored(`key-reminder/${GUEST_CONTEST}`, false, (value) => value === true);

export function HostBanner({ guest }: { readonly guest: Guest }) {
  return (
    <>
      <HostState guest={guest} />
      <UndeliveredBanner guest={guest} />
    </>
  );
}

function HostState({ guest }: { readonly guest: Guest }) {
  const words = loginTexts().host;
  const { host, others, hasSwitchedHost } = guest.status.value;
  // The sign-in form explains a reset and a refusal.
  if (guest.isReset.value || guest.refusal.value !== null) return null;
  if (ended.value !== null)
    return (
      <div class="banner tone-bad">
        <strong>{words.ended}</strong> {ended.value}
      </div>
    );
  if (host !== null && hasSwitchedHost)
    return (
      <div class="banner tone-pending">
        <strong>{words.switched(nameOfHost(host))}</strong> {words.switchedMore}
        <button type="button" class="button compact" onClick={() => void move()}>
          {words.move}
        </button>
      </div>
    );
  if (!isHostLost(guest)) return <KeyReminder guest={guest} />;
  const blocked = others.filter(({ addresses }) => mayBeBlocked(addresses));
  return (
    <div class="banner tone-slow">
      <strong>{t().guest.noHost}</strong> <span>{words.noHostMore}</span>
      {!survivesReload.value && guest.name.value !== null && <strong>{deliveryTexts().noReload}</strong>}
      {blocked.slice(0, OFFERED_HOSTS_MAX).map((other) => (
        <ContinueAt key={other.node} host={other} />
      ))}
      <NewAddress guest={guest} />
    </div>
  );
}

function KeyReminder({ guest }: { readonly guest: Guest }) {
  if (hasLogin() || isReminded.value || life.value === null || life.value.over) return null;
  if (life.value.durationMs < LONG_CONTEST_MS) return null;
  return (
    <div class="banner tone-slow">
      <span>{loginTexts().eviction}</span>
      <SaveKey of={guest} class="button compact" />
      <button type="button" class="button compact" onClick={() => (isReminded.value = true)}>
        {t().common.dismiss}
      </button>
    </div>
  );
}
