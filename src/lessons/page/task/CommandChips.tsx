// Buttons with the commands that a step suggests. A click sends the command. One that ends with … is put into
// the input for the student to complete.
import { useWords } from '../../../web/ui/words.tsx';
import { withUnbrokenOptions } from '../step/unbrokenOptions.tsx';
import { learnTextsOf } from '../../../i18n/lazy/learn.ts';

interface Props {
  readonly chips: readonly string[];
  readonly send: (line: string) => void;
  readonly fill: (line: string) => void;
}

/** Replaces long quoted arguments with "…", because a script would fill the panel. */
const elideLongArguments = (chip: string): string => chip.replaceAll(/"[^"]{24,}"/g, '"…"');

export function CommandChips({ chips, send, fill }: Props) {
  const texts = learnTextsOf(useWords());
  const press = (chip: string): void => (chip.endsWith('…') ? fill(chip.slice(0, -1)) : send(chip));
  return (
    <div className="command-chips" role="group" aria-label={texts.commands}>
      {chips.map((chip) => (
        <button key={chip} type="button" onClick={() => press(chip)}>
          <code>{withUnbrokenOptions(elideLongArguments(chip))}</code>
        </button>
      ))}
    </div>
  );
}
