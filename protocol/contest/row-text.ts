/** A row's penalty and adjustment as people read them. */
import { formatExactPoints } from "../model/format.ts";

/** `143` minutes, or `2:23:07` in a contest where seconds decide. */
export function formatPenalty(row: { readonly penaltyMinutes: number; readonly penaltySeconds?: number }): string {
  const { penaltyMinutes: minutes, penaltySeconds: seconds } = row;
  if (seconds === undefined) return `${minutes}`;
  const rest = [minutes % 60, seconds % 60].map((part) => String(part).padStart(2, "0"));
  return [Math.floor(minutes / 60), ...rest].join(":");
}

/** `+20 min` or `-5`: what the jury has added to a team's penalty or to its points. */
export function formatAdjustment({
  penaltyMinutes,
  pointsMicros,
}: Readonly<Record<"penaltyMinutes" | "pointsMicros", number>>): string {
  const amount = penaltyMinutes === 0 ? formatExactPoints(pointsMicros) : `${penaltyMinutes} min`;
  return penaltyMinutes + pointsMicros > 0 ? `+${amount}` : amount;
}
