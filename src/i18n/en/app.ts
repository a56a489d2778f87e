// The application in English: what its users see, what became of its orders, and its settings.
import type { AppNews, AppSummary, AppTexts, OrderNews, OverloadCause } from '../texts/story/app.ts';
import type { HeadlineText } from '../texts/story/situation.ts';
import { count, length, number } from './format.ts';
import { whyLost } from './lostWrites.ts';
import type { RoleNoun } from './roleNoun.ts';

const causes: Readonly<Record<OverloadCause, string>> = {
  noReads: 'Reads that fail at Redis overload the database.',
  noWrites: 'Redis refuses to refill the cache, so the database is overloaded.',
  empty: 'The database answers too late, so nothing refills the empty cache.',
  misses: 'Too many reads miss, and the database answers too late to refill the cache.',
  backlog: 'The database can keep up now, but first has to work off its queue.',
};

const ALL_TOO_LATE = 'Every query waits so long in the database’s queue that your app gives up.';

const SAFE_TO_REPEAT = 'Make such a write safe to repeat, with an order ID.';

const shares = { all: 'All', half: 'Half of the', third: 'A third of the', some: 'Some' } as const;

function news(of: AppNews, roleNoun: RoleNoun): HeadlineText {
  const isCache = of.job === 'cache';
  const noun = isCache ? 'page' : 'order';
  switch (of.type) {
    case 'healthy':
      return isCache
        ? { headline: 'Your site works', line: 'Your app asks Redis first, and the database after a miss.' }
        : {
            headline: 'Your app takes orders',
            line: of.isCluster
              ? `It keeps one list on each ${roleNoun.master}, adds each order to one, and waits for the OK.`
              : 'It adds each to the list orders:1, and waits for the OK.',
          };
    case 'waiting':
      return { headline: `${isCache ? 'Pages' : 'Orders'} wait for Redis`, line: '' };
    case 'unharmed':
      return { headline: `No ${noun} failed`, line: '' };
    case 'atLimit':
      return { headline: 'Your app takes no more orders', line: 'The simulation has reached its limit.' };
    case 'spared':
      return {
        headline: of.dead ? `${of.dead} is dead, but pages still load` : 'Pages still load',
        line: `${shares[of.share]} reads go to the database${of.isTooMuch ? ', which falls behind' : ''}.`,
      };
    case 'failing': {
      if (!isCache) return { headline: of.isDown ? 'Orders fail' : 'Some orders fail', line: '' };
      const still = of.isDown ? 'your site is still down' : 'pages still fail';
      return {
        headline: of.isBack ? `Redis is back, but ${still}` : of.isDown ? 'Your site is down' : 'Pages fail',
        line:
          of.isDown && of.cause === 'noReads'
            ? ALL_TOO_LATE
            : of.cause
              ? causes[of.cause]
              : 'The database is overloaded.',
      };
    }
    case 'leftBehind': {
      const state = of.state && `, and ${of.node} is ${of.state === 'dead' ? 'dead' : 'a replica now'}`;
      const keeps = `keeps ${of.node}’s address${state ?? ''}.`;
      return isCache && of.isDown
        ? { headline: 'The failover worked, but your site is down', line: `Your app ${keeps}` }
        : {
            headline: 'The failover worked, but your app did not follow',
            line: `It ${keeps}${of.isDown ? ' Orders fail.' : ''}`,
          };
    }
    case 'oldMaster':
      return {
        headline: `Orders go to the old ${roleNoun.master}`,
        line: `${of.heir} has replaced ${of.node}, and does not get them.`,
      };
    case 'recovered': {
      const line = `${count(of.failed, noun, `${noun}s`)} failed${of.lasted > 0 ? ` in ${length(of.lasted)}` : ''}.`;
      if (!of.lowered) return { headline: isCache ? 'Pages load again' : 'Orders go through again', line };
      return {
        headline: 'With fewer visitors, pages load again',
        line: `The traffic was lowered from ${number(of.lowered.from)} to ${number(of.lowered.to)} a second. ${line}`,
      };
    }
  }
}

function orders({ fate, count: n, latest, reason }: OrderNews, roleNoun: RoleNoun): HeadlineText {
  const [who, is, was, it, its] =
    n === 1
      ? [`Order ${latest}`, 'is', 'was', 'it', 'Its OK']
      : [`${number(n)} orders`, 'are', 'were', 'them', 'Their OKs'];
  return {
    lost: {
      headline: `${who} ${is} lost`,
      line: reason ? whyLost(roleNoun, [reason], n) : `Redis confirmed ${it}, but no server has ${it} now.`,
    },
    doubled: {
      headline: `${who} ${was} placed twice`,
      line: `${its} never arrived, so your app sent ${it} again.`,
    },
    placedAnyway: {
      headline: n === 1 ? `${who} failed, but was placed` : `${number(n)} failed orders were placed anyway`,
      line: `${its} never arrived, but Redis has ${it}.`,
    },
  }[fate];
}

function chapter(event: AppSummary['event'], roleNoun: RoleNoun): HeadlineText {
  if ('fate' in event) {
    const { headline, line } = orders(event, roleNoun);
    return { headline, line: event.fate === 'doubled' ? `${line} ${SAFE_TO_REPEAT}` : line };
  }
  if (event.type === 'atLimit') return news(event, roleNoun);
  // The chapter is dated some seconds after the last failure, so a duration would not match the dates.
  if (event.type === 'recovered') return news({ ...event, lasted: 0 }, roleNoun);
  if (event.type === 'overloaded')
    return {
      headline: 'The database is overloaded',
      line: 'It gets more queries than it can answer in time.',
    };
  return event.job === 'cache'
    ? {
        headline: 'Pages begin to fail',
        line: 'Your app gives up on the database, and so has nothing to cache.',
      }
    : { headline: 'Orders begin to fail', line: '' };
}

const counter = (noun: string, what: string) => (n: number) => `${noun}${n === 1 ? '' : 's'} ${what}`;

export const appChapter = (roleNoun: RoleNoun) => ({
  title: ({ event }: AppSummary) => chapter(event, roleNoun).headline,
  line: ({ event }: AppSummary) => chapter(event, roleNoun).line,
});

export const app = (roleNoun: RoleNoun): AppTexts => ({
  news: (of) => news(of, roleNoun),
  orders: (of) => orders(of, roleNoun),
  changes: (note) =>
    [
      note.app &&
        {
          none: 'stopped the app',
          cache: 'made the app use Redis as a cache',
          orders: 'made the app take orders',
        }[note.app],
      note.clientTimeout && `set the client’s timeout to ${length(note.clientTimeout)}`,
      note.clientRetry !== undefined && `turned retries ${note.clientRetry ? 'on' : 'off'}`,
      note.clientDiscovery &&
        `made the client ${note.clientDiscovery === 'fixed' ? 'keep its address' : `follow a new ${roleNoun.master}`}`,
      note.cacheTtl && `set the cache’s TTL to ${length(note.cacheTtl)}`,
      note.databaseRate && `set the database to ${count(note.databaseRate, 'query', 'queries')} a second`,
      note.databaseTimeout && `set the database’s timeout to ${length(note.databaseTimeout)}`,
    ].filter((phrase) => typeof phrase === 'string'),
  counters: {
    pagesFailed: counter('page', 'failed'),
    ordersFailed: counter('order', 'failed'),
    ordersLost: counter('order', 'lost'),
    ordersDoubled: counter('order', 'doubled'),
    databaseLoad: 'database load',
    unserved: 'Redis outage',
  },
});
