// What a student hands in: a link with the run as it is now and the predictions. It has no name in it, and goes to no server.
import { useState } from 'react';
import type { FormEvent } from 'react';
import { MAX_SEED } from '../../../../engine/config';
import type { ClassTexts } from '../../../../i18n';
import { printHandedIn } from '../../../../lessons/handedIn';
import type { Task } from '../../../../lessons/handedIn';
import { RULES } from '../../../../runs/share/rules';
import { controls } from '../../../store';
import { copy } from '../../../ui/clipboard';
import { typedNumber } from '../../../ui/typedNumber';
import { useWords } from '../../../ui/words';

interface Props extends Task {
  /** The number that the teacher has given out. It is the seed of the run; null until it is known. */
  readonly number: number | null;
  /** Starts the task again with this number. */
  readonly begin: (number: number) => void;
}

/** Null when the run is too large for a link, or when there is none. */
async function linkTo(task: Task): Promise<string | null> {
  const record = await controls.record();
  if (!record) return null;
  const { config, seed, timeline, end: at } = record.triple;
  const view = { playing: false, speed: 1, director: true, selection: null, panels: [] };
  const done = timeline.filter((action) => action.at <= at);
  const run = { rules: RULES, config, seed, timeline: done, at, hash: record.hash, view };
  return printHandedIn(location.href, task, run);
}

function YourNumber({ texts, begin }: { readonly texts: ClassTexts['handIn'] } & Pick<Props, 'begin'>) {
  const [typed, setTyped] = useState('');
  const [isWrong, setWrong] = useState(false);
  const submit = (event: FormEvent) => {
    event.preventDefault();
    const number = typedNumber(typed);
    const isSeed = Number.isInteger(number) && number >= 0 && number <= MAX_SEED;
    setWrong(!isSeed);
    if (isSeed) begin(number);
  };
  return (
    <form onSubmit={submit}>
      <p className="muted">{texts.numberHelp}</p>
      <label>
        {texts.number}{' '}
        <input
          inputMode="numeric"
          autoComplete="off"
          size={6}
          value={typed}
          aria-invalid={isWrong}
          onChange={(event) => setTyped(event.target.value)}
        />
      </label>
      <button type="submit" disabled={typed.trim() === ''}>
        {texts.begin}
      </button>
      {isWrong && (
        <p className="refused" role="alert">
          {texts.wrongNumber(MAX_SEED)}
        </p>
      )}
    </form>
  );
}

export function HandIn({ number, begin, ...task }: Props) {
  const texts = useWords().classTexts.handIn;
  /** Undefined until the link has been asked for. */
  const [link, setLink] = useState<string | null>();
  const [isCopied, setCopied] = useState(false);
  const handIn = async () => {
    const made = await linkTo(task);
    setCopied(made !== null && (await copy(made)));
    setLink(made);
  };
  return (
    <section className="hand-in" aria-label={texts.heading}>
      <button type="button" onClick={() => void handIn()}>
        {texts.copy}
      </button>
      <p role="status">{link === null ? texts.tooLong : isCopied && texts.copied}</p>
      {link && (
        <input readOnly aria-label={texts.heading} value={link} onFocus={(event) => event.target.select()} />
      )}
      {number === null && <YourNumber texts={texts} begin={begin} />}
    </section>
  );
}
