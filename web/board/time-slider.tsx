/** A slider that shows the scoreboard at any past time, or replays the contest in 30 seconds. */
import { useEffect, useState } from "preact/hooks";
import { Icon } from "../parts/icon.tsx";
import { duration } from "../parts/time.tsx";
import { boardTexts } from "../texts/en/board.ts";
import { moment, span } from "./state.ts";

const STEP_MS = 60_000;
const PLAYED_MS = 30_000;
const FRAME_MS = 250;

export function TimeSlider() {
  const words = boardTexts();
  const [isPlaying, setPlaying] = useState(false);
  useEffect(() => {
    if (!isPlaying) return;
    if (moment.peek() === null) moment.value = 0;
    const timer = setInterval(() => {
      const next = (moment.peek() ?? span.peek()) + (span.peek() * FRAME_MS) / PLAYED_MS;
      moment.value = next >= span.peek() ? null : next;
      if (moment.peek() === null) setPlaying(false);
    }, FRAME_MS);
    return () => clearInterval(timer);
  }, [isPlaying]);
  const at = moment.value ?? span.value;
  const end = Math.max(STEP_MS, Math.ceil(span.value / STEP_MS) * STEP_MS);
  const text = words.at(duration(at));
  return (
    <div class="moments">
      <button
        type="button"
        class="button plain icon compact"
        aria-label={isPlaying ? words.stop : words.play}
        title={isPlaying ? words.stop : words.play}
        onClick={() => setPlaying(!isPlaying)}
      >
        <Icon name={isPlaying ? "stop" : "play"} />
      </button>
      <input
        type="range"
        min={0}
        max={end}
        step={STEP_MS}
        value={moment.value === null ? end : at}
        aria-label={words.moment}
        aria-valuetext={text}
        onInput={(event) => {
          setPlaying(false);
          const wanted = Number(event.currentTarget.value);
          moment.value = wanted >= span.peek() ? null : wanted;
        }}
      />
      {moment.value !== null && <output>{text}</output>}
      {moment.value !== null && (
        <button
          type="button"
          class="button compact"
          onClick={() => {
            setPlaying(false);
            moment.value = null;
          }}
        >
          {words.backToNow}
        </button>
      )}
    </div>
  );
}
