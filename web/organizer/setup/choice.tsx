/** A radio button with an explanation. */
interface ChoiceProps {
  readonly group: string;
  readonly isChosen: boolean;
  readonly text: { readonly name: string; readonly more?: string };
  readonly onChoose: () => void;
}

export function Choice({ group, isChosen, text: { name, more }, onChoose }: ChoiceProps) {
  return (
    <label class="setup-choice">
      <input type="radio" name={group} checked={isChosen} onChange={onChoose} />
      <span>
        {name}
        {more !== undefined && <small class="muted">{more}</small>}
      </span>
    </label>
  );
}
