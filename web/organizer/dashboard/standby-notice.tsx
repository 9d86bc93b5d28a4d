/** Tells a standby's owner what this computer is for, and what must stay running. */
import { dashboardTexts } from "../../texts/en/organizer/dashboard.ts";
import { useStandbys } from "../setup/standby-step.tsx";

export function StandbyNotice() {
  const self = useStandbys()?.machines.find(({ isSelf }) => isSelf);
  if (self?.role !== "standby") return null;

  const text = dashboardTexts().standby;
  return (
    <p class="message tone-pending">
      <strong>{text.role}</strong> {text.duty}
    </p>
  );
}
