// The judge of the sentences and chapters about the application: what its users see, and what became of its orders.
import type { Catalogue } from '../../../../src/i18n/index.ts';
import { catalogue as en } from '../../../../src/i18n/en/index.ts';
import { orderFates } from '../../../../src/i18n/texts/story/app.ts';
import type { AppNews, OverloadCause } from '../../../../src/i18n/texts/story/app.ts';
import { sentenceOf } from '../../../../src/story/sentence/index.ts';
import type { Screen } from '../../runs/screens.ts';
import { notesOf, since } from '../chapters/evidence.ts';
import type { Claim } from '../chapters/evidence.ts';
import type { ClaimJudge, Statement } from '../claim.ts';
import { firstFalse, isAllServed, processOf, serverOf, serviceOf } from '../headlines/truth.ts';
import type { Clauses } from '../headlines/truth.ts';
import { appOf, lately, orderClauses } from './truth.ts';

const SECOND = 1_000_000;
/** The longest time for which a request counts as recent, in seconds. */
const RECENT_S = 5;

const unreadableShare = (screen: Screen): number =>
  serviceOf(screen).reduce(
    (sum, { first, last, readBlocker }) => sum + (readBlocker ? last - first + 1 : 0),
    0,
  ) / 16_384;

function isCause(cause: OverloadCause, screen: Screen): boolean {
  const { rate, databaseRate } = appOf(screen).workload;
  switch (cause) {
    case 'backlog':
      return rate < databaseRate;
    case 'noReads':
      return unreadableShare(screen) > 0;
    case 'noWrites':
      return serviceOf(screen).some(({ blocker }) => blocker);
    case 'empty':
      return lately(screen, 2).hits <= lately(screen, 0).hits;
    case 'misses':
      return lately(screen, 2).queries > databaseRate / 4;
  }
}

const hasNoFailure = (screen: Screen): boolean =>
  appOf(screen).application.failing?.isOver !== false || lately(screen, 1).failed === 0;

function doAllFail(screen: Screen): boolean {
  const { succeeded, failed } = lately(screen, 1);
  return appOf(screen).workload.rate > 0 && succeeded === 0 && failed >= 3;
}

const claims: { readonly [K in AppNews['type']]: (said: AppNews & { type: K }, screen: Screen) => Clauses } =
  {
    healthy: ({ isCluster }, screen) => ({
      'it is a cluster': isCluster === (screen.run.simulation.config.deployment === 'cluster'),
      'no request fails': hasNoFailure(screen),
      'Redis serves': isAllServed(screen),
    }),
    unharmed: (_, screen) => ({ 'none has failed': appOf(screen).application.failed === 0 }),
    atLimit: (_, screen) => ({ 'it has stopped': notesOf(screen, 'ordersStopped').length > 0 }),
    waiting: (_, screen) => ({
      'a request has waited for a second': [...appOf(screen).client.exchanges.values()].some(
        ({ isForApp, askedAt }) => isForApp && screen.run.simulation.now - askedAt > SECOND,
      ),
    }),
    spared: ({ dead, share, isTooMuch }, screen) => ({
      'pages load': hasNoFailure(screen) && lately(screen, RECENT_S).succeeded > 0,
      'it is dead': dead === null || processOf(screen, dead).status === 'dead',
      'so many reads fail at Redis':
        share === 'some'
          ? unreadableShare(screen) > 0
          : unreadableShare(screen) > { all: 1, half: 1 / 2, third: 1 / 3 }[share] - 0.01,
      'the database gets too much': !isTooMuch || isCause('misses', screen),
    }),
    failing: ({ job, isDown, isBack, cause }, screen) => ({
      'requests fail': lately(screen, RECENT_S).failed > 0,
      'nearly all do': !isDown || lately(screen, 1).succeeded <= lately(screen, RECENT_S).failed / 9,
      'Redis was out, and is back':
        !isBack || (isAllServed(screen) && screen.run.simulation.survey().totals.unserved > 0),
      'the database has been late': job !== 'cache' || appOf(screen).application.database.overload !== null,
      'that is the cause': cause === null || isCause(cause, screen),
    }),
    leftBehind: ({ node, state, isDown }, screen) => ({
      'nearly all requests fail':
        !isDown ||
        (lately(screen, RECENT_S).failed > 0 &&
          lately(screen, 1).succeeded <= lately(screen, RECENT_S).failed / 9),
      'its address is fixed': screen.run.simulation.config['client-discovery'] === 'fixed',
      'another server was promoted': notesOf(screen, 'promoted', 'becameMaster').some(
        ({ process }) => process !== node,
      ),
      'its writes fail there': serviceOf(screen).some(({ blocker }) => blocker?.node === node),
      'it is dead': state !== 'dead' || processOf(screen, node).status === 'dead',
      'it is a replica': state !== 'replica' || serverOf(screen, node).master !== null,
    }),
    oldMaster: ({ node, heir }, screen) => ({
      'the other was promoted': notesOf(screen, 'becameMaster').some(({ process }) => process === heir),
      'both are masters': [node, heir].every((name) => serverOf(screen, name).master === null),
      'the app writes to the old one': screen.run.simulation
        .survey()
        .clients.some(({ app, master }) => app && master === node),
    }),
    recovered({ failed, lasted, lowered }, screen) {
      const { failing } = appOf(screen).application;
      const earlierRates = [
        screen.run.simulation.config.rate,
        ...screen.run.notes.map((note) => (note.type === 'workloadChanged' ? note.rate : undefined)),
      ];
      return {
        'the traffic was lowered so far':
          !lowered || (lowered.to === appOf(screen).workload.rate && earlierRates.includes(lowered.from)),
        'requests succeed': hasNoFailure(screen) && lately(screen, RECENT_S).succeeded > 0,
        'so many failed in that time': failing?.count === failed && failing.lastAt - failing.from === lasted,
      };
    },
  };

export const appChapterClaim: Claim<'app'> = ({ event }, at) => {
  if ('fate' in event) {
    const notes = since(at, event.fate === 'lost' ? 'ordersLost' : 'ordersDoubled');
    return {
      'so many were found': notes.reduce((sum, { orders }) => sum + orders, 0) === event.count,
      ...orderClauses(event, at),
    };
  }
  const { failing, database } = appOf(at).application;
  if (event.type === 'recovered')
    return { 'so many failed': failing?.isOver === true && failing.count === event.failed };
  if (event.type === 'atLimit') return claims.atLimit(event, at);
  return {
    'it began then': (event.type === 'failing' ? failing : database.overload)?.from === at.chapter.at,
  };
};

function statements(screen: Screen): Statement[] {
  const { app: job } = screen.run.simulation.config;
  if (job === 'none') return [];
  const say = (words: Catalogue) => sentenceOf(screen.look, words, { mode: 'playground' });
  const text = (words: Catalogue) => `${say(words).headline} / ${say(words).line}`;
  const statement = (kind: string, clauses: () => Clauses): Statement => ({
    kind,
    text,
    check: () => firstFalse(clauses()),
  });
  const { lead, details } = say(en);
  const facts = [lead, ...details];
  const { ordersLost = 0, ordersDoubled = 0 } = screen.run.simulation.survey().totals.app ?? {};
  return [
    statement('rank', () => ({
      'failing requests lead':
        hasNoFailure(screen) || appOf(screen).workload.rate === 0 || ['app', 'limit'].includes(lead.kind),
      'the headline says that the site is down':
        job !== 'cache' || !doAllFail(screen) || /site is (?:still )?down/.test(say(en).headline),
      'lost and doubled orders are told':
        job === 'cache' || ordersLost + ordersDoubled === 0 || facts.some(({ kind }) => kind === 'orders'),
      'no lost write is told beside them': !/writes? (?:is|are|was|were) lost/.test(text(en)),
    })),
    ...facts.flatMap(({ kind, data }) => {
      if (kind === 'orders')
        return data.map((news) => statement(news.fate, () => orderClauses(news, screen)));
      if (kind !== 'app') return [];
      const claim = claims[data.type] as (said: AppNews, screen: Screen) => Clauses;
      return statement(data.type, () => ({ 'that is its job': data.job === job, ...claim(data, screen) }));
    }),
  ];
}

export const appJudge: ClaimJudge = {
  name: 'app',
  deployments: ['standalone', 'replication', 'sentinel', 'cluster'],
  kinds: ['rank', ...Object.keys(claims), ...orderFates],
  statements,
};
