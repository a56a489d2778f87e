// Shows another address in the same document, for a page that drives the scene in its frame.
// Boundary: open.ts opens the first address.
import { leadIn } from '../../runs/share/figureScript';
import { presetNamed } from '../../runs/share/presets';
import { parseQuery } from '../../runs/share/query';
import type { Query } from '../../runs/share/query';
import { controls, useStore } from '../store';
import { dress, isLink, problemsOf, startOf } from '../ui/address';
import type { FirstRun } from '../ui/address';
import { begin } from './open';
import type { Arrive, Opened } from './open';

type Address = Pick<Location, 'search' | 'hash'>;

/** A change of time, speed or colours keeps the run. */
export async function reopen(
  { search, hash }: Address,
  { first, refusal }: Opened,
  arrive: Arrive,
): Promise<Opened> {
  const marks = useStore.getState().opened?.world.marks;
  const before = parseQuery(location.search, marks);
  const query = parseQuery(search, marks);
  const isSame = !refusal && runIn({ search, hash }) === runIn(location) && isSameWorld(before, query);
  history.replaceState(null, '', location.pathname + search + hash);
  dress(query);
  if (isSame) keep(before, query);
  else {
    const arrived = isLink(hash) ? await arrive(hash.slice(1), query) : null;
    if (arrived && 'why' in arrived) return { first, fallen: [], refusal: arrived, query };
    show(arrived?.start ?? (await startOf(query, 'one')));
    arrived?.follow();
  }
  return { first, fallen: problemsOf(query, hash), refusal: null, query };
}

/** A slider's setting changes the transcript. */
const runIn = ({ search, hash }: Address): string =>
  JSON.stringify([hash.slice(1), new URLSearchParams(search).getAll('setting')]);

const isSameWorld = (a: Query, b: Query): boolean =>
  (['scenario', 'deployment', 'version', 'seed', 'preload'] as const).every((field) => a[field] === b[field]);

function keep(before: Query, { t, speed }: Query): void {
  if (speed !== before.speed) {
    if (speed === null) controls.director(true);
    else controls.speed(speed);
  }
  if (t !== before.t) controls.seek(t ?? usualStart());
}

function usualStart(): number {
  const { opened, run } = useStore.getState();
  if (opened?.world.isScheduled) return leadIn(opened.world.timeline);
  return presetNamed(run?.preset ?? '')?.from ?? 0;
}

/** The engine has no run yet if the first address was refused. */
function show({ opening, ...pace }: FirstRun): void {
  const { opened, speed, director } = useStore.getState();
  if (opened === null) begin({ opening, ...pace, beside: null });
  else controls.openAt({ playing: true, speed, director, ...pace }, opening);
}
