// Cutting nodes off: by a line on the stage, a whole zone, or by name; in both directions or one.
import { useState } from 'react';
import type { NetworkTexts } from '../../../i18n';
import type { NodeView } from '../../store';
import { useRunState } from '../../ui/runStores';
import { Fold } from '../../ui/Fold';
import { arrowOf, cutOf, filled, healOf } from './cuts';
import type { Sides } from './cuts';
import { Check, Pick, Send, toggled } from './parts';
import { usePicking } from './usePicking';

type Texts = NetworkTexts['cut'];
const none: Sides = { a: [], b: [], way: 'both' };
const tools = ['lasso', 'wall'] as const;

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

interface ByNameProps {
  readonly texts: Texts;
  readonly names: readonly string[];
  readonly sides: Sides;
  readonly choose: (sides: Sides) => void;
  /** The other side is named as well; and the side to which a choice on the stage is added. */
  readonly onto: 'a' | 'b' | null;
  readonly fill: (onto: 'a' | 'b' | null) => void;
}

/** Both sides by name, for a cut between two groups. */
function ByName({ texts, names, sides, choose, onto, fill }: ByNameProps) {
  return (
    <>
      <Side
        name={texts.sideA}
        names={names}
        members={sides.a}
        choose={(a) => choose(filled(sides, 'a', a))}
      />
      <Pick
        name={texts.sideB}
        value={onto ? 'chosen' : 'others'}
        options={[
          ['others', texts.others],
          ['chosen', texts.chosen],
        ]}
        choose={(value) => {
          fill(value === 'chosen' ? 'b' : null);
          if (value === 'others') choose({ ...sides, b: [] });
        }}
      />
      {onto && (
        <>
          <Side
            name={texts.sideB}
            names={names}
            members={sides.b}
            choose={(b) => choose(filled(sides, 'b', b))}
          />
          <Pick
            name={texts.fills}
            value={onto}
            options={[
              ['a', texts.sideA],
              ['b', texts.sideB],
            ]}
            choose={fill}
          />
        </>
      )}
    </>
  );
}

interface DrawProps {
  readonly texts: Texts;
  readonly nodes: readonly NodeView[];
  readonly picking: ReturnType<typeof usePicking>;
  readonly fill: (members: readonly string[]) => void;
}

/** A choice on the stage, or a whole zone. */
function Draw({ texts, nodes, picking: { tool, setTool }, fill }: DrawProps) {
  const zones = [...new Set(nodes.flatMap(({ zone }) => zone ?? []))].toSorted();
  return (
    <div>
      <div className="network-row">
        {tools.map((each) => (
          <button
            key={each}
            type="button"
            aria-pressed={tool === each}
            onClick={() => setTool(tool === each ? null : each)}
          >
            {texts.tools[each]}
          </button>
        ))}
        {zones.map((zone) => (
          <button
            key={zone}
            type="button"
            onClick={() => fill(nodes.flatMap((node) => (node.zone === zone ? node.name : [])))}
          >
            {texts.zone(zone)}
          </button>
        ))}
      </div>
      <p className="muted" role="status">
        {tool && texts.toolHelp[tool]}
      </p>
    </div>
  );
}

interface Props {
  readonly texts: Texts;
  readonly nodes: readonly NodeView[];
  /** All processes that can be cut off, with the clients. */
  readonly names: readonly string[];
}

export function Cut({ texts, nodes, names }: Props) {
  const [sides, choose] = useState(none);
  const [onto, fill] = useState<'a' | 'b' | null>(null);
  const picking = usePicking({ sides, names, onto: onto ?? 'a', choose });
  const isApart = useRunState(({ cuts }) => cuts.length > 0);
  const isWhole = onto === null || sides.b.length > 0;
  const [cut, heal] = isWhole ? [cutOf(sides), healOf(sides)] : [null, null];
  return (
    <>
      <p>{texts.lead}</p>
      <Draw
        texts={texts}
        nodes={nodes}
        picking={picking}
        fill={(members) => choose(filled(sides, onto ?? 'a', members))}
      />
      {sides.a.length > 0 && (
        <div className="network-chosen">
          <p>
            <strong>{sides.a.join(', ')}</strong> {arrowOf(sides)}{' '}
            {sides.b.length > 0 ? sides.b.join(', ') : texts.others}{' '}
            <button type="button" className="term" onClick={() => choose(none)}>
              {texts.clear}
            </button>
          </p>
          <Pick
            name={texts.way}
            value={sides.way}
            options={(['both', 'to', 'from'] as const).map((way) => [way, texts.ways[way]])}
            choose={(way) => choose({ ...sides, way })}
          />
          {!cut && <p className="refused">{texts.cannot}</p>}
          <Send
            name={texts.cut}
            tone="primary"
            actions={cut ? [cut] : []}
            onSent={() => {
              picking.setTool(null);
              choose(none);
            }}
          />
          {isApart && <Send name={texts.heal} actions={heal ? [heal] : []} />}
        </div>
      )}
      {isApart && <Send name={texts.healAll} actions={[{ type: 'heal' }]} />}
      <Fold id="network names" name={texts.byName}>
        {() => <ByName texts={texts} names={names} sides={sides} choose={choose} onto={onto} fill={fill} />}
      </Fold>
    </>
  );
}
