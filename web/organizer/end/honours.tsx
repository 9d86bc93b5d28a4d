/** The award screen: a team's name, medal, first solutions and photo. */
import { useEffect, useRef, useState } from "preact/hooks";
import type { Award, Stage } from "../../../protocol/contest/index.ts";
import { endTexts } from "../../texts/en/organizer/end.ts";
import type { Stages } from "./ceremony-state.ts";
import { photoOf } from "./photos.ts";
import { ceremonyAffiliationOf } from "../../board/affiliation.ts";

export function Honours({
  stage: { happened, rows },
  stages: { ceremony },
}: {
  readonly stage: Stage;
  readonly stages: Stages;
}) {
  if (happened.type !== "honoured") return null;
  const row = rows.find(({ team }) => team === happened.team);
  if (row === undefined) return null;
  const words = endTexts().ceremony;
  const awards = ceremony.awards.get(row.team) ?? [];
  const medal = awards.find((award) => award.type === "medal")?.medal;
  const first = awards.flatMap((award) =>
    award.type === "first" ? [ceremony.frozen.problems[award.problem]?.label ?? ""] : [],
  );
  return (
    <div class={`honours ${medal ?? ""}`} role="status">
      <Photo key={row.team} team={row.displayName} />
      <p class="honours-rank">{words.rank(ceremony.ranks.get(row.team) ?? row.rank)}</p>
      <h1>{row.displayName}</h1>
      {[ceremonyAffiliationOf(row), row.members?.join(", ")].map(
        (line) =>
          line && (
            <p key={line} class="honours-team">
              {line}
            </p>
          ),
      )}
      <ul>
        {awards.some(isWinner) && <li>{words.winner}</li>}
        {medal !== undefined && <li class="medal">{words.medal[medal]}</li>}
        {first.length > 0 && <li>{words.firstTo(first.join(", "))}</li>}
      </ul>
    </div>
  );
}

function isWinner({ type }: Award): boolean {
  return type === "winner";
}

/** Uses a canvas, because the security policy blocks `blob:` images. */
function Photo({ team }: { readonly team: string }) {
  const canvas = useRef<HTMLCanvasElement>(null);
  const [hasPhoto, setPhoto] = useState(false);
  useEffect(() => {
    let isGone = false;
    void photoOf(team).then(async (file) => {
      if (file === undefined || isGone) return;
      const bitmap = await createImageBitmap(file);
      const { current } = canvas;
      if (current !== null && !isGone) {
        const scale = Math.min(1, PIXELS_MAX / Math.max(bitmap.width, bitmap.height));
        current.width = Math.round(bitmap.width * scale);
        current.height = Math.round(bitmap.height * scale);
        current.getContext("2d")?.drawImage(bitmap, 0, 0, current.width, current.height);
        setPhoto(true);
      }
      bitmap.close();
    });
    return () => {
      isGone = true;
    };
  }, [team]);
  return <canvas ref={canvas} class="honours-photo" hidden={!hasPhoto} aria-hidden="true" />;
}

/** Enough for a projector. */
const PIXELS_MAX = 1600;
