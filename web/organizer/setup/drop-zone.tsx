/** An area that takes dropped files and folders, with buttons for choosing them. */
import type { ComponentChildren } from "preact";
import { useRef, useState } from "preact/hooks";
import { Icon } from "../../parts/icon.tsx";
import { setupTexts } from "../../texts/en/organizer/setup.ts";
import { type Dropped, filesChosen, filesDropped } from "./upload.ts";

interface DropZoneProps {
  readonly title: string;
  readonly more: string;
  /** The label of the button that chooses files. */
  readonly choose: string;
  /** Upload progress from 0 to 1, or null when idle. */
  readonly sent?: number | null;
  readonly onFiles: (files: Promise<readonly Dropped[]>) => void;
  /** More buttons. */
  readonly children?: ComponentChildren;
}

export function DropZone({ title, more, choose, sent = null, onFiles, children }: DropZoneProps) {
  const text = setupTexts().problems;
  const [isOver, setOver] = useState(false);
  const files = useRef<HTMLInputElement>(null);
  const folder = useRef<HTMLInputElement>(null);
  const take = (input: HTMLInputElement): void => {
    onFiles(Promise.resolve(filesChosen(input.files)));
    input.value = "";
  };
  return (
    <div
      class={isOver ? "setup-drop over" : "setup-drop"}
      onDragOver={(event) => {
        event.preventDefault();
        setOver(true);
      }}
      onDragLeave={() => setOver(false)}
      onDrop={(event) => {
        event.preventDefault();
        setOver(false);
        if (event.dataTransfer !== null) onFiles(filesDropped(event.dataTransfer));
      }}
    >
      <strong>{title}</strong>
      <span class="muted small">{more}</span>
      <span class="setup-buttons">
        <button type="button" class="button" onClick={() => files.current?.click()}>
          <Icon name="file" />
          {choose}
        </button>
        <button type="button" class="button" onClick={() => folder.current?.click()}>
          <Icon name="plus" />
          {text.directory}
        </button>
        {children}
      </span>
      <input
        ref={files}
        type="file"
        multiple
        hidden
        aria-label={choose}
        onChange={(event) => take(event.currentTarget)}
      />
      <input
        ref={(element) => {
          folder.current = element;
          // This attribute is not in the JSX types.
          element?.setAttribute("webkitdirectory", "");
        }}
        type="file"
        hidden
        aria-label={text.directory}
        onChange={(event) => take(event.currentTarget)}
      />
      {sent !== null && (
        <span role="status">
          <span class="spinner" /> {sent < 1 ? text.sending(Math.floor(sent * 100)) : text.reading}
        </span>
      )}
    </div>
  );
}
