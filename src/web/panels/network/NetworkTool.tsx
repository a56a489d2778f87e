// The network tool: cuts first; then single links, traffic, chaos and nodes, all folded.
import { Fold } from '../../ui/Fold';
import { useRunState } from '../../ui/runStores';
import { Chaos } from './Chaos';
import { Cut } from './Cut';
import { Link } from './Link';
import { Machine } from './Machine';
import { Members } from './Members';
import { Traffic } from './Traffic';
import { hasSeat, isClientName, isTrafficName } from '../../../engine/names';
import { useWords } from '../../ui/words';

export function NetworkTool() {
  const texts = useWords().network;
  const nodes = useRunState((state) => state.nodes);
  const run = useRunState((state) => state.run);
  if (!run) return null;
  const { config, processes } = run;
  const names = processes.filter((name) => hasSeat(name) || isClientName(name) || isTrafficName(name));
  return (
    <div className="column">
      <Cut texts={texts.cut} nodes={nodes} names={names} />
      <Fold id="network lines" name={texts.link.title}>
        {() => <Link texts={texts} names={names} usual={config} />}
      </Fold>
      <Fold id="network traffic" name={texts.traffic.title}>
        {() => <Traffic texts={texts} usual={config} />}
      </Fold>
      <Fold id="network chaos" name={texts.chaos.title}>
        {() => <Chaos texts={texts} />}
      </Fold>
      <Fold id="network nodes" name={texts.nodes}>
        {() => (
          <>
            <Machine texts={texts.machine} nodes={nodes} />
            <Members texts={texts.members} />
          </>
        )}
      </Fold>
    </div>
  );
}
