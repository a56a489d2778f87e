// One node and its machine: the selected one, or another that is chosen here.
import { useState } from 'react';
import type { NetworkTexts } from '../../../i18n';
import { useStore } from '../../store';
import type { NodeView } from '../../store';
import { Offers } from '../act/OfferList';
import { Card, Pick } from './parts';

interface Props {
  readonly texts: NetworkTexts['machine'];
  readonly nodes: readonly NodeView[];
}

export function Machine({ texts, nodes }: Props) {
  const selected = useStore((state) => state.selection);
  const [chosen, choose] = useState<string | null>(null);
  const [seen, see] = useState(selected);
  if (seen !== selected) {
    see(selected);
    choose(null);
  }
  const named = (name: string | null) => nodes.find((node) => node.name === name);
  const node = named(chosen) ?? named(selected) ?? nodes[0];
  if (!node) return null;
  return (
    <Card name={texts.title}>
      <div className="fields">
        <Pick
          name={texts.who}
          value={node.name}
          options={nodes.map(({ name }) => [name, name])}
          choose={choose}
        />
      </div>
      <Offers node={node} />
    </Card>
  );
}
