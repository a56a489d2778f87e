// The collapsible sections of the Details panel that hold rarely used forms: link, workload, slots, cut and
// chaos. Shared runs store open sections by their `id`, so the ids must not change.
import { isNodeName, isClientName, isTrafficName } from '../../../engine/names.ts';
import { useStore } from '../../store/index.ts';
import { FoldableSection } from '../../ui/controls/FoldableSection.tsx';
import { useRunState } from '../../ui/run/runStores.tsx';
import { useWords } from '../../ui/words.tsx';
import { SlotsPanel } from '../slots/SlotsPanel.tsx';
import { ChaosForm } from './ChaosForm.tsx';
import { CutForm } from './CutForm.tsx';
import { LinkConditionsForm } from './LinkConditionsForm.tsx';
import { CurrentWorkloadForm } from './CurrentWorkloadForm.tsx';
import { detailsTextsOf } from '../../../i18n/lazy/details.ts';
import { networkTextsOf } from '../../../i18n/lazy/network.ts';

/**
 * The section with the form for a link's conditions. The first two of `names` are preselected as its ends.
 */
export function LinkFormSection({ names }: { readonly names: readonly string[] }) {
  const texts = networkTextsOf(useWords());
  const config = useRunState(({ run }) => run?.config);
  return (
    <FoldableSection id="network lines" name={texts.link.title}>
      {() => config && <LinkConditionsForm texts={texts} names={names} defaults={config} />}
    </FoldableSection>
  );
}

export function WorkloadFormSection() {
  const texts = networkTextsOf(useWords());
  const config = useRunState(({ run }) => run?.config);
  return (
    <FoldableSection id="network traffic" name={texts.traffic.title}>
      {() => config && <CurrentWorkloadForm texts={texts} usual={config} />}
    </FoldableSection>
  );
}

/**
 * Whether the settings list one of these former tools as open, as an old stored run may. The form for the
 * same purpose then starts expanded.
 */
const useIsFormerToolOpen = (...tools: readonly string[]): boolean =>
  useStore(({ settings }) => tools.some((tool) => settings.panels[tool]));

export function SlotsFormSection() {
  const startsOpen = useIsFormerToolOpen('slots');
  const { move } = detailsTextsOf(useWords()).slots;
  const isSlotted = useRunState(({ run }) => run?.config.deployment === 'cluster');
  return (
    isSlotted && (
      <FoldableSection id="inspect moves" name={move} open={startsOpen}>
        {() => <SlotsPanel />}
      </FoldableSection>
    )
  );
}

/**
 * All forms, for the details of the whole world. The link and workload forms are here too, because the stage
 * may not draw a link or client to select.
 */
export function WorldFormSections() {
  const texts = networkTextsOf(useWords());
  const startsOpen = useIsFormerToolOpen('network', 'steer');
  const processes = useRunState(({ run }) => run?.processes) ?? [];
  const names = processes.filter((name) => isNodeName(name) || isClientName(name) || isTrafficName(name));
  return (
    <>
      <FoldableSection id="network names" name={texts.cut.byName} open={startsOpen}>
        {() => <CutForm texts={texts.cut} names={names} />}
      </FoldableSection>
      <LinkFormSection names={names} />
      <WorkloadFormSection />
      <SlotsFormSection />
      <FoldableSection id="network chaos" name={texts.chaos.title}>
        {() => <ChaosForm texts={texts} />}
      </FoldableSection>
    </>
  );
}
