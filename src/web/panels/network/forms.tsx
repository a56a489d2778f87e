// The rare forms, each folded in the Details of its thing. Shared runs remember open folds by their ids.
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

/** The first two of `names` are chosen at first. */
export function LinkForm({ names }: { readonly names: readonly string[] }) {
  const texts = useWords().network;
  const config = useRunState(({ run }) => run?.config);
  return (
    <Fold id="network lines" name={texts.link.title}>
      {() => config && <Link texts={texts} names={names} usual={config} />}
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

/** A stored run may name the tool that a form once was. Then the form is open. */
const useIsNamed = (...tools: readonly string[]): boolean =>
  useStore(({ settings }) => tools.some((tool) => settings.panels[tool]));

export function SlotsForm() {
  const isNamed = useIsNamed('slots');
  const { move } = useWords().details.slots;
  const isSlotted = useRunState(({ run }) => run?.config.deployment === 'cluster');
  return (
    isSlotted && (
      <Fold id="inspect moves" name={move} open={isNamed}>
        {() => <Slots />}
      </Fold>
    )
  );
}

/** The whole world has them all, since a link or a client need not be drawn. */
export function WorldForms() {
  const texts = useWords().network;
  const isNamed = useIsNamed('network', 'steer');
  const processes = useRunState(({ run }) => run?.processes) ?? [];
  const names = processes.filter((name) => hasSeat(name) || isClientName(name) || isTrafficName(name));
  return (
    <>
      <Fold id="network names" name={texts.cut.byName} open={isNamed}>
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
