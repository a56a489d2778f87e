// The details of a client: its counts of requests, redirects and errors, and its own slot table.
import { shownName } from '../../../engine/names.ts';
import { WorkloadFormSection } from '../network/formSections.tsx';
import { rangesText, slotTableOf } from '../../../story/state/details.ts';
import { useQuery } from '../../ui/run/useQuery.ts';
import { useRunState, useRunLive } from '../../ui/run/runStores.tsx';
import { useWords } from '../../ui/words.tsx';
import { LinksSection } from './LinkDetails.tsx';
import { FoldedDetailsSection } from './FoldedDetailsSection.tsx';
import { SeeAsButton } from './SeeAsButton.tsx';
import { WireSection } from './WireSection.tsx';
import { detailsTextsOf } from '../../../i18n/lazy/details.ts';
import { FactList } from './FactList.tsx';

function SlotTable({ name }: { readonly name: string }) {
  const { client: texts } = detailsTextsOf(useWords());
  const ring = useQuery({ kind: 'beliefs', as: name })?.ring ?? [];
  return (
    <section>
      <h3>{texts.slotTable}</h3>
      <FactList
        facts={[...slotTableOf(ring)].map(([owner, ranges]) => [owner ?? texts.unknown, rangesText(ranges)])}
      />
    </section>
  );
}

export function SelectedClientDetails({ name }: { readonly name: string }) {
  const words = useWords();
  const { says, client: texts } = detailsTextsOf(words);
  const slotted = useRunState((state) => state.run?.config.deployment === 'cluster');
  const client = useRunLive(({ clients }) => clients.find((each) => each.name === name));
  if (!client) return null;
  const { requests, redirects, errors, errorsBy, master } = client;
  const facts: readonly (readonly [string, string])[] = [
    slotted
      ? [words.labels.counters.redirects, words.number(redirects)]
      : [texts.writesTo, master ?? texts.unknown],
    ...Object.entries(errorsBy).map(([error, count]) => [error, words.number(count)] as const),
  ];
  return (
    <>
      <h2>{says.client(shownName(name), requests, errors)}</h2>
      <FactList facts={facts} />
      {slotted && <SlotTable name={name} />}
      {slotted && <SeeAsButton name={name} />}
      <div>
        <WorkloadFormSection />
        <FoldedDetailsSection name="links">{() => <LinksSection name={name} />}</FoldedDetailsSection>
        <FoldedDetailsSection name="wire">{() => <WireSection of={[name]} />}</FoldedDetailsSection>
      </div>
    </>
  );
}
