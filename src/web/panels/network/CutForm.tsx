// The form that cuts or heals the network between two groups of processes, in one direction or both.
import { useState } from 'react';
import type { NetworkTexts } from '../../../i18n/texts/panels/network.ts';
import { useRunState } from '../../ui/run/runStores.tsx';
import { toCutAction, withSideMembers, toHealAction } from './cuts.ts';
import type { CutSides } from './cuts.ts';
import { SelectField, ActionButton, toggleInList } from './formControls.tsx';
import { Checkbox } from '../../ui/controls/inputs.tsx';

type Texts = NetworkTexts['cut'];
const noSides: CutSides = { a: [], b: [], way: 'both' };

interface SideProps {
  readonly name: string;
  readonly names: readonly string[];
  readonly members: readonly string[];
  readonly choose: (members: readonly string[]) => void;
}

function SideCheckboxes({ name, names, members, choose }: SideProps) {
  return (
    <fieldset className="network-names">
      <legend>{name}</legend>
      {names.map((each) => (
        <Checkbox
          key={each}
          label={each}
          aria-label={`${name}: ${each}`}
          checked={members.includes(each)}
          onChange={() => choose(toggleInList(members, each))}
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

export function CutForm({ texts, names }: Props) {
  const [sides, setSides] = useState(noSides);
  const [sideBMode, setSideBMode] = useState<'others' | 'chosen'>('others');
  const hasCuts = useRunState(({ cuts }) => cuts.length > 0);
  const effectiveSides = sideBMode === 'others' ? { ...sides, b: [] } : sides.b.length > 0 ? sides : noSides;
  const cut = toCutAction(effectiveSides);
  const heal = toHealAction(effectiveSides);
  return (
    <>
      <SideCheckboxes
        name={texts.sideA}
        names={names}
        members={sides.a}
        choose={(a) => setSides(withSideMembers(sides, 'a', a))}
      />
      <SelectField
        name={texts.sideB}
        value={sideBMode}
        options={(['others', 'chosen'] as const).map((each) => [each, texts[each]])}
        choose={setSideBMode}
      />
      {sideBMode === 'chosen' && (
        <SideCheckboxes
          name={texts.sideB}
          names={names}
          members={sides.b}
          choose={(b) => setSides(withSideMembers(sides, 'b', b))}
        />
      )}
      <SelectField
        name={texts.way}
        value={sides.way}
        options={(['both', 'to', 'from'] as const).map((way) => [way, texts.ways[way]])}
        choose={(way) => setSides({ ...sides, way })}
      />
      {!cut && sides.a.length > 0 && <p className="refused">{texts.cannot}</p>}
      <ActionButton
        name={texts.cut}
        tone="primary"
        actions={cut ? [cut] : []}
        onSent={() => setSides(noSides)}
      />
      {hasCuts && <ActionButton name={texts.heal} actions={heal ? [heal] : []} />}
    </>
  );
}
