// The whole value of a key, at the top of its menu: a string, or one row for each element.
import { keySlot } from '../../../engine/server/keyspace/slot.ts';
import { targetMenuTextsOf } from '../../../i18n/lazy/targetMenu.ts';
import { printable } from '../../../runs/rediscli/printable.ts';
import { useQuery } from '../../ui/run/useQuery.ts';
import { useWords } from '../../ui/words.tsx';

export function KeyValue({ name, hasSlots }: { readonly name: string; readonly hasSlots: boolean }) {
  const texts = targetMenuTextsOf(useWords()).value;
  const answer = useQuery({ kind: 'value', key: name });
  if (!answer) return <div className="key-value" aria-busy="true" />;
  const { found } = answer;
  if (!found) return <p className="key-value menu-hint">{texts.missing}</p>;
  return (
    <div className="key-value">
      <p className="menu-hint">{texts.place(found.type, hasSlots ? keySlot(name) : null, found.server)}</p>
      {/* oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- the keyboard scrolls what has the focus */}
      <ul aria-label={texts.label} tabIndex={0}>
        {found.elements.map(([first = '', ...rest], index) => (
          <li key={index}>
            <span>{first === '' ? '""' : printable(first)}</span>
            {rest.length > 0 && <span>{rest.map(printable).join(' ')}</span>}
          </li>
        ))}
      </ul>
      {found.isShortened && <p className="menu-hint">{texts.shortened}</p>}
    </div>
  );
}
