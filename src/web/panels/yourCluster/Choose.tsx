// Checkboxes with which the user picks servers that fail together. That loss becomes the first row of the
// list.
import type { Audit } from '../../../audit/verdict';
import { ask } from './controls';
import { useYours } from './state';
import { Fold } from '../../ui/Fold';
import { useAuditWords } from './words';

interface TicksProps {
  readonly names: readonly string[];
  readonly ticked: readonly string[];
  readonly onChange: (ticked: readonly string[]) => void;
}

export function Ticks({ names, ticked, onChange }: TicksProps) {
  return (
    <div className="yours-choose">
      {names.map((name) => (
        <label key={name} className="check">
          <input
            type="checkbox"
            checked={ticked.includes(name)}
            onChange={({ target }) =>
              onChange(names.filter((one) => (one === name ? target.checked : ticked.includes(one))))
            }
          />
          {name}
        </label>
      ))}
    </div>
  );
}

export function Choose({ audit: { model } }: { readonly audit: Audit }) {
  const texts = useAuditWords().yours;
  const ticked = useYours(({ question }) => question.chosen);
  const running = model.config.servers.map(({ name }) => name).filter((name) => !model.dead.includes(name));
  return (
    <Fold id="yours choose" name={texts.choose}>
      {() => <Ticks names={running} ticked={ticked} onChange={(chosen) => ask({ chosen })} />}
    </Fold>
  );
}
