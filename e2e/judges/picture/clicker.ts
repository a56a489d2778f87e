// A scenario as a clicker goes through it: the real worker and store, and the page's choice of the next press.
import { parseConfig } from '../../../src/engine/index.ts';
import type { Config } from '../../../src/engine/index.ts';
import { catalogue as en } from '../../../src/i18n/en/index.ts';
import type { Preset } from '../../../src/runs/scenarios/presets.ts';
import { isSentinel, isServer } from '../../../src/story/state/servers.ts';
import { isRunGoingOn } from '../../../src/offers/suggestions/guideProgress.ts';
import { nextActions } from '../../../src/offers/suggestions/nextActions.ts';
import { offerContextOf } from '../../../src/offers/actions/context.ts';
import {
  failoverRedirectAt,
  runMetricsOf,
  firstBriefNoteNumber,
  firstRecentNoteNumber,
} from '../../../src/story/state/facts.ts';
import { sentenceOf } from '../../../src/story/sentence/index.ts';
import { openPage } from './page.ts';

const MAX_PRESSES = 30;

/**
 * Returns the picture at each stop, and its sentence with the seconds by which replicas lag, forwards and
 * backwards. The first is that of the opening.
 */
export function clickThrough({ name: preset, seed, timeline, from, ...given }: Preset) {
  const config = parseConfig(given.config) as Config;
  const page = openPage({ config, seed, timeline }, Math.max(from, 1000));
  const { state } = page.stores;
  state.setState({ run: { number: 1, preset, config, seed, processes: [], ...state.getState().run } });
  function look() {
    const seen = page.picture();
    const run = { number: 1, config, seed, processes: [], ...state.getState().run, preset };
    return { ...seen, ...runMetricsOf(seen.totals, seen.clients), run };
  }
  function sentence(): string {
    const seen = look();
    const { nodes, notes, at } = seen;
    const known = {
      ...seen,
      nodes: nodes.filter(isServer),
      sentinels: nodes.filter(isSentinel),
      justFrom: firstBriefNoteNumber(notes, at),
      recentFrom: firstRecentNoteNumber(notes, at),
      failoverRedirect: failoverRedirectAt(notes, at, config),
    };
    const { headline, line } = sentenceOf(known, en, { mode: 'figure' });
    const lags = known.nodes.flatMap(({ name, behind }) =>
      behind === null ? [] : `${name}: ${Math.ceil(behind / 1e6)} behind`,
    );
    return [headline, line, ...lags].join(' / ');
  }
  const forwards = [sentence()];
  const pictures = [page.picture()];
  while (forwards.length <= MAX_PRESSES) {
    const seen = look();
    const { isWaiting } = state.getState();
    const { notes, keyView } = seen;
    const context = offerContextOf(seen);
    const press = nextActions(
      { context, preset, notes, keyView, isWaiting, isServed: false, isOver: false },
      {
        place: 'clicker',
        isRunGoingOn: isRunGoingOn(seen.at, page.timeline(), { isWaiting, context }),
        mayAct: true,
        mayEnd: true,
      },
    );
    if (press === 'end') break;
    const actions = press === 'continue' ? [] : press.actions;
    page.press(...actions.map((action) => ({ type: 'act', action }) as const), { type: 'skip' });
    while (state.getState().playing) page.press();
    forwards.push(sentence());
    pictures.push(page.picture());
  }
  const backwards = forwards.slice(1).map(() => (page.press({ type: 'skip', back: true }), sentence()));
  return { forwards, backwards, pictures, hasEnded: forwards.length <= MAX_PRESSES };
}
