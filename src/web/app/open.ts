// The first steps of both pages: read the address, choose language and colours, connect the engine, open the first run.
// Boundary: mounts nothing.
import { runToReturnTo } from '../panels/time/keeping';
import { english, languageFor, loadCatalogue } from '../../i18n';
import type { Catalogue } from '../../i18n';
import type { ShareRefusal } from '../../runs/share/refusal';
import { parseQuery } from '../../runs/share/query';
import type { Query, QueryProblem } from '../../runs/share/query';
import { atNextTry, controls, sayMissing, useStore, whenMissing } from '../store';
import { takeHandedOver } from '../store/handOver';
import { reviveWhenLost } from '../store/reviving';
import { presentEntry, wasYours } from '../store/yoursEntry';
import { buffered } from '../../worker/page/remote';
import { startEngine } from '../../worker/page/start';
import { follow as followAddress } from '../panels/share/address';
import { arrive } from '../panels/share/opening';
import type { Arrival } from '../panels/share/opening';
import { dress, isLink, isOtherAddress, problemsOf, startOf } from '../ui/address';
import type { FirstRun } from '../ui/address';
import { lessons } from '../ui/lessons';
import { resume } from './resume';

export interface Opened {
  readonly first: Catalogue;
  /** Invalid values in the address, which count as not given. */
  readonly fallen: readonly QueryProblem[];
  /** Why the run in the address was refused. Then no run is opened. */
  readonly refusal: ShareRefusal | null;
  readonly query: Query;
}

/** Makes a run of the hash of an address, without its #. */
export type Arrive = (hash: string, query: Query) => Promise<Arrival | ShareRefusal>;

const engine = startEngine();
engine.catch(() => undefined); // `begin` reports it

/** Resolves as soon as there are texts to show; the engine follows. */
export async function openFrom(
  { search, hash }: Pick<Location, 'search' | 'hash'>,
  panes: 'one' | 'two' = 'two',
  arriveAt: Arrive = arrive,
): Promise<Opened> {
  const query = parseQuery(search);
  isOtherAddress(); // it is known from now on
  addEventListener('popstate', () => {
    // Without their names, two pasted clusters may have the same address.
    if (isOtherAddress() || presentEntry()) void followAddress(panes);
  });
  const handed = takeHandedOver() ?? (panes === 'two' ? runToReturnTo() : null);
  let isResumed = false;
  const beginOrResume = (named: FirstRun): void => {
    isResumed = handed !== null && resume(handed, named, begin);
    if (!isResumed) begin(named);
  };
  const arrival = isLink(hash) ? arriveAt(hash.slice(1), query) : null;
  const started = arrival
    ? null
    : startOf(query, panes)
        .then(beginOrResume)
        .then(() => showLessons(query));
  dress(query);
  followTheme();
  const { lang } = useStore.getState().settings;
  const first = await loadCatalogue(languageFor(lang, navigator.languages)).catch(() => english);
  document.documentElement.lang = first.language;
  const arrived = await arrival;
  if (arrived && 'why' in arrived) return { first, fallen: [], refusal: arrived, query };
  if (arrived) {
    const { start, follow } = arrived;
    beginOrResume(panes === 'one' ? { ...start, beside: null } : start);
    if (!isResumed) follow();
  }
  if (panes === 'two' && wasYours())
    await Promise.resolve(started)
      .then(() => showYours(isResumed))
      .catch(whenMissing('yours'));
  if (query.version && query.lesson !== null) await started?.catch(() => undefined); // a missing lesson is reported elsewhere
  return { first, fallen: problemsOf(query, hash), refusal: null, query };
}

/** After a reload. The address has neither the names of a person's own cluster nor its verdict. */
async function showYours(isInRun: boolean): Promise<void> {
  const { recall, showVerdict } = await import('../panels/yourCluster/controls');
  if (!recall() || isInRun) return;
  showVerdict();
  controls.show('yours');
}

/** The list of lessons says that the address names none of them. */
function showLessons({ lesson }: Query): void {
  if (lesson !== null && lessons.load && !useStore.getState().opened?.world.lesson) controls.show('learn');
}

/** A page without a run has nothing to lose: its next try is a reload. */
function beginAgain(): void {
  sayMissing('engine');
  atNextTry(() => location.reload());
}

/** Sets [data-theme] on the root for the stylesheets. It must be set before the stage reads its colours. */
function followTheme(): void {
  const show = () => (document.documentElement.dataset['theme'] = useStore.getState().settings.theme);
  show();
  useStore.subscribe(show);
}

/** Opens the first run at once, so that what a person does while the engine is loading counts. */
export function begin(first: FirstRun): void {
  controls.start({ remote: buffered(engine), ...first });
  engine.then((remote) => reviveWhenLost(remote, startEngine), noEngine);
}

function noEngine(reason: unknown): void {
  const isMissing = reason instanceof TypeError; // what browsers say of a script that did not arrive
  const text = reason instanceof Error ? reason.message : String(reason);
  if (isMissing) beginAgain();
  else useStore.setState({ problem: { kind: 'engine', text } });
}
