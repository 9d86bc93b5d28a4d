/** Prints one pupil's card, or removes them. */
import { useReply } from "../jury/reply.ts";
import { Removal } from "../people/team-controls.tsx";
import { PrintCards } from "../roster/cards.tsx";

export function PupilActions({ pupil }: { readonly pupil: string }) {
  const { team, machine } = useReply("people", { search: pupil }).value?.people.find(({ id }) => id === pupil) ?? {};
  return (
    <span class="setup-buttons">
      <PrintCards class="compact" only={team === undefined ? [] : [team]} />
      {machine !== undefined && <Removal machine={machine} />}
    </span>
  );
}
