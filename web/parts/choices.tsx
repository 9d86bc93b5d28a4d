/** A row of radio buttons in the settings dialog. */
interface ChoicesProps<Id extends string> {
  readonly label: string;
  readonly options: Readonly<Record<Id, string>>;
  readonly current: Id;
  readonly onChoose: (id: Id) => void;
}

export function Choices<Id extends string>({ label, options, current, onChoose }: ChoicesProps<Id>) {
  return (
    <div class="setting">
      <h3>{label}</h3>
      <div class="choices" role="radiogroup" aria-label={label}>
        {(Object.keys(options) as Id[]).map((id) => (
          <label key={id}>
            <input type="radio" name={label} checked={id === current} onChange={() => onChoose(id)} />
            {options[id]}
          </label>
        ))}
      </div>
    </div>
  );
}
