/** The start button, which the dashboard and the invitation share. */
import { translated } from "../../translated.ts";

export const startTexts = translated("organizer/start", {
  registered: (guests: number, machines: number) => {
    const parts = [guests > 0 && `${guests} in a browser`, machines > 0 && `${machines} with dikast`].filter(Boolean);
    return parts.length === 0 ? "Nobody has registered yet" : `Registered: ${parts.join(" and ")}`;
  },
  nobody: "You can start as soon as one contestant has registered.",
  needsMachine: "This contest needs other machines to judge, because its organizer_fallback setting is off.",
  withStandby: "Your computers judge the submissions.",
  alone: "This machine judges the submissions. A second computer can share that work.",
  tooFew: (count: number) => `Submissions will wait until ${count} machines are connected to judge them.`,
  staysOpen: "Registration stays open, so latecomers can still join.",
  examStaysOpen: "Latecomers can still sign in.",
  closes: "Registration closes at the start, because late registration is off.",
  isFinal: "The start cannot be undone.",
});
