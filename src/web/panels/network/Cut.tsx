// The form that cuts or heals the network between two groups of processes, in one direction or both.
import { useState } from 'react';
import type { NetworkTexts } from '../../../i18n/network';
import { useRunState } from '../../ui/runStores';
import { cutOf, filled, healOf } from './cuts';
import type { Sides } from './cuts';
import { Check, Pick, Send, toggled } from './parts';

type Texts = NetworkTexts['cut'];
const none: Sides = { a: [], b: [], way: 'both' };

interface SideProps {
  readonly name: string;
  readonly names: readonly string[];
  readonly members: readonly string[];
  readonly choose: (members: readonly string[]) => void;
}

function Side({ name, names, members, choose }: SideProps) {
  return (
    <fieldset className="network-names">
      <legend>{name}</legend>
      {names.map((each) => (
        <Check
          key={each}
          name={each}
          label={`${name}: ${each}`}
          checked={members.includes(each)}
          toggle={() => choose(toggled(members, each))}
        />
      ))}
    </fieldset>
  );
}

interface Props {
  readonly texts: Texts;
  /** All processes that can be cut off, including the clients. */
  readonly names: readonly string[];
}

export function Cut({ texts, names }: Props) {
  const [sides, setSides] = useState(none);
  const [sideBMode, setSideBMode] = useState<'others' | 'chosen'>('others');
  const hasCuts = useRunState(({ cuts }) => cuts.length > 0);
  const effectiveSides = sideBMode === 'others' ? { ...sides, b: [] } : sides.b.length > 0 ? sides : none;
  const cut = cutOf(effectiveSides);
  const heal = healOf(effectiveSides);
  return (
    <>
      <Side
        name={texts.sideA}
        names={names}
        members={sides.a}
        choose={(a) => setSides(filled(sides, 'a', a))}
      />
      <Pick
        name={texts.sideB}
        value={sideBMode}
        options={(['others', 'chosen'] as const).map((each) => [each, texts[each]])}
        choose={setSideBMode}
      />
      {sideBMode === 'chosen' && (
        <Side
          name={texts.sideB}
          names={names}
          members={sides.b}
          choose={(b) => setSides(filled(sides, 'b', b))}
        />
      )}
      <Pick
        name={texts.way}
        value={sides.way}
        options={(['both', 'to', 'from'] as const).map((way) => [way, texts.ways[way]])}
        choose={(way) => setSides({ ...sides, way })}
      />
      {!cut && sides.a.length > 0 && <p className="refused">{texts.cannot}</p>}
      <Send name={texts.cut} tone="primary" actions={cut ? [cut] : []} onSent={() => setSides(none)} />
      {hasCuts && <Send name={texts.heal} actions={heal ? [heal] : []} />}
    </>
  );
}
