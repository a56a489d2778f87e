// Chooses a display name for each process: a short one that the user will recognise, and that fits no other
// process.
import { countEach } from '../../runs/lists.ts';
import { NO_PID } from './parseLine.ts';
import type { ProcessIdentity } from './identifyProcesses.ts';
import { hostOfRef, isAddress } from './processRun.ts';

const USUAL_PORTS = new Set([6379, 26_379]);
/** An address that is longer is named by the first label of its host, as pods are. */
const MAX_ADDRESS_LENGTH = 60;
const MAX_NAME_LENGTH = 100;

/** Returns the names for an address, the shortest first. */
function namesOfAddress(address = ''): readonly string[] {
  if (address.length <= MAX_ADDRESS_LENGTH) return [address];
  const host = hostOfRef(address);
  const label = host.split('.', 1)[0] ?? '';
  return [label, label + address.slice(host.length), address];
}

const withMarkedCut = (name: string): string =>
  name.length > MAX_NAME_LENGTH ? `${name.slice(0, MAX_NAME_LENGTH - 1)}…` : name;

function candidateNamesOf({ runs, refs, port, role }: ProcessIdentity, isOneHost: boolean): string[] {
  const label = runs[0]?.label ?? '';
  const pid = runs[0]?.pid;
  const [path = ''] = label.split(' ');
  const stem = path.replace(/^.*[/\\]|\.(?:log|txt|json|out)$/g, '');
  const ownPort = port === null || USUAL_PORTS.has(port) ? '' : String(port);
  const all = [
    stem.includes(ownPort) ? ownPort : '',
    stem,
    isOneHost ? ownPort : '',
    label,
    ...namesOfAddress(refs.find(isAddress)),
    ownPort,
    refs.find((ref) => !isAddress(ref))?.slice(0, 8) ?? '',
    role === 'sentinel' ? role : '',
    pid === undefined ? '' : pid === NO_PID ? 'redis-server' : `pid ${pid}`,
  ];
  return [...new Set(all.map(withMarkedCut))].filter((name) => name !== '');
}

export function chooseProcessNames(all: readonly ProcessIdentity[]): ReadonlyMap<ProcessIdentity, string> {
  const isOneHost = new Set(all.flatMap(({ refs }) => refs.filter(isAddress).map(hostOfRef))).size <= 1;
  const candidates = new Map(all.map((one) => [one, candidateNamesOf(one, isOneHost)]));
  const uses = countEach([...candidates.values()].flat());
  return new Map(
    [...candidates].map(([one, names], index) => [
      one,
      names.find((name) => uses.get(name) === 1) ?? `${names[0] ?? '?'} #${index + 1}`,
    ]),
  );
}
