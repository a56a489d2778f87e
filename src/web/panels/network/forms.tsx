// The collapsible sections of the Details panel that hold rarely used forms: link, workload, slots, cut and
// chaos. Shared runs store open sections by their `id`, so the ids must not change.
import { hasSeat, isClientName, isTrafficName } from '../../../engine/names';
import { useStore } from '../../store';
import { Fold } from '../../ui/Fold';
import { useRunState } from '../../ui/runStores';
import { useWords } from '../../ui/words';
import { Slots } from '../slots/Slots';
import { Chaos } from './Chaos';
import { Cut } from './Cut';
import { Link } from './Link';
import { Traffic } from './Traffic';

/**
 * The section with the form for a link's conditions. The first two of `names` are preselected as its ends.
 */
export function LinkForm({ names }: { readonly names: readonly string[] }) {
  const texts = useWords().network;
  const config = useRunState(({ run }) => run?.config);
  return (
    <Fold id="network lines" name={texts.link.title}>
      {() => config && <Link texts={texts} names={names} defaults={config} />}
    </Fold>
  );
}

export function WorkloadForm() {
  const texts = useWords().network;
  const config = useRunState(({ run }) => run?.config);
  return (
    <Fold id="network traffic" name={texts.traffic.title}>
      {() => config && <Traffic texts={texts} usual={config} />}
    </Fold>
  );
}

/**
 * Whether the settings list one of these former tools as open, as an old stored run may. The form that
 * replaced the tool then starts expanded.
 */
const useIsNamed = (...tools: readonly string[]): boolean =>
  useStore(({ settings }) => tools.some((tool) => settings.panels[tool]));

export function SlotsForm() {
  const startsOpen = useIsNamed('slots');
  const { move } = useWords().details.slots;
  const isSlotted = useRunState(({ run }) => run?.config.deployment === 'cluster');
  return (
    isSlotted && (
      <Fold id="inspect moves" name={move} open={startsOpen}>
        {() => <Slots />}
      </Fold>
    )
  );
}

/**
 * All forms, for the details of the whole world. The link and workload forms are here too, because the stage
 * may not draw a link or client to select.
 */
export function WorldForms() {
  const texts = useWords().network;
  const startsOpen = useIsNamed('network', 'steer');
  const processes = useRunState(({ run }) => run?.processes) ?? [];
  const names = processes.filter((name) => hasSeat(name) || isClientName(name) || isTrafficName(name));
  return (
    <>
      <Fold id="network names" name={texts.cut.byName} open={startsOpen}>
        {() => <Cut texts={texts.cut} names={names} />}
      </Fold>
      <LinkForm names={names} />
      <WorkloadForm />
      <SlotsForm />
      <Fold id="network chaos" name={texts.chaos.title}>
        {() => <Chaos texts={texts} />}
      </Fold>
    </>
  );
}
