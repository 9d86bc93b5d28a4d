/** Small parts that the views of classes share. */

export function Notes({ notes }: { readonly notes: readonly string[] }) {
  if (notes.length === 0) return null;
  return (
    <ul class="message tone-slow classes-notes">
      {notes.map((note) => (
        <li key={note}>{note}</li>
      ))}
    </ul>
  );
}

/** In place of a reply that has not come. */
export function Pending({ fault }: { readonly fault: string | null }) {
  if (fault === null) return <div class="empty" aria-busy="true" />;
  return (
    <p class="message tone-bad" role="alert">
      {fault}
    </p>
  );
}
