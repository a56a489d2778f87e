// The figure maker's time controls: the instant that the preview shows, and the span that an animation plays.
import { Pause, Play } from 'lucide-react';
import type { CSSProperties } from 'react';
import { clock } from '../../../i18n/index.ts';
import { printTime } from '../../../runs/transcript/index.ts';
import type { Mark } from '../../../runs/transcript/index.ts';
import { PopoverButton } from '../../../web/ui/menu/PopoverButton.tsx';
import type { ChoiceProps } from './ChoiceBar.tsx';
import { OptionField } from './fields.tsx';
import { parseOptionInstant, startOption } from './options.ts';
import { useFigureTexts } from './texts.ts';

/** The number of steps of the slider. It is small enough for an arrow key to make a visible move. */
const SLIDER_STEPS = 200;

function SpanMenu({ design: { run, options, choices }, onChange }: ChoiceProps) {
  const texts = useFigureTexts().time;
  const names = (run.marks ?? []).map(({ name }) => name);
  const { view, from, until, isRangeWrong } = choices;
  const fields = [
    { name: startOption(view), label: texts.start, instant: from },
    { name: 'until', label: texts.end, instant: until },
  ];
  function mistakeIn(name: string): string | null {
    if (!(name in options)) return null;
    if (parseOptionInstant(options[name], run) === null) return texts.expected(names);
    return isRangeWrong && (name === 'until' || !('until' in options)) ? texts.emptyRange : null;
  }
  return (
    <PopoverButton label={texts.span} className="has-arrow" isDialog>
      {fields.map(({ name, label, instant }) => (
        <OptionField
          key={name}
          label={label}
          value={options[name] ?? ''}
          placeholder={printTime(instant)}
          mistake={mistakeIn(name)}
          onChange={(value) => onChange({ [name]: value.trim() || null })}
        />
      ))}
      <p className="muted">{`${view === 'sequence' ? texts.sequenceHint : texts.spanHint} ${texts.expected(names)}`}</p>
    </PopoverButton>
  );
}

interface Props extends ChoiceProps {
  /** The instant that the preview shows, in µs. */
  readonly at: number;
  readonly isPlaying: boolean;
  readonly onPlay: () => void;
  readonly onSeek: (at: number, mark?: Mark) => void;
}

export function TimeBar({ at, isPlaying, onPlay, onSeek, ...props }: Props) {
  const texts = useFigureTexts().time;
  const { run, choices } = props.design;
  const end = Math.max(run.at, choices.until, at);
  const share = end > 0 ? at / end : 1;
  const marks = run.marks ?? [];
  const currentMark = marks.findLast((mark) => mark.at <= at);
  return (
    <div className="figure-bar figure-time">
      {choices.view !== 'sequence' && (
        <button type="button" className="figure-play" onClick={onPlay}>
          {isPlaying ? <Pause fill="currentColor" /> : <Play fill="currentColor" />}
          {isPlaying ? texts.pause : texts.play}
        </button>
      )}
      {marks.length > 0 && (
        <div className="segmented figure-marks" role="group" aria-label={texts.marks}>
          {marks.map((mark) => (
            <button
              key={mark.name}
              type="button"
              aria-pressed={mark === currentMark}
              onClick={() => onSeek(mark.at, mark)}
            >
              {mark.name}
            </button>
          ))}
        </div>
      )}
      <input
        type="range"
        max={SLIDER_STEPS}
        value={Math.round(SLIDER_STEPS * share)}
        style={{ '--filled': share } as CSSProperties}
        aria-label={texts.instant}
        aria-valuetext={clock(at)}
        onChange={({ target }) => onSeek(Math.round((target.valueAsNumber * end) / SLIDER_STEPS))}
      />
      <span className="muted figure-clock">{clock(at)}</span>
      <SpanMenu {...props} />
    </div>
  );
}
