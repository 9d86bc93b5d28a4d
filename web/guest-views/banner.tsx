/** The banner that tells a guest about a lost or changed host. */
import type { Guest } from "../guest-client/index.ts";
import { connection } from "../events.ts";
import { ended } from "../state/contest.ts";
import { nameOfHost } from "../state/guest.ts";
import { t } from "../texts/index.ts";
import { move } from "./failover.ts";

export function HostBanner({ guest }: { readonly guest: Guest }) {
  const words = t().guest;
  const { host, hasSwitchedHost } = guest.status.value;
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
  if (host !== null && connection.value !== "lost") return null;
  return (
    <div class="banner tone-slow">
      <strong>{words.noHost}</strong> <span>{words.noHostMore}</span>
    </div>
  );
}
