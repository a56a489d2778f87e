// English: the result of a comparison.
import type { Measure } from '../../runs/comparison/result.ts';
import { isDecrease, secondsOf, tradeIn } from '../texts/story/result.ts';
import type { Difference, Job, ResultTexts, Step } from '../texts/story/result.ts';
import { count, length, list, number } from './format.ts';
import type { RoleNoun } from './roleNoun.ts';
import { causeOf } from './summaries.ts';

const units = { none: 'request', cache: 'page', orders: 'order' } as const;
const capital = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);

/** Begins a sentence about a side. A setting or a deployment fits into it, and any other name is quoted. */
function withSide(name: string): string {
  if (/^with(?:out)? /i.test(name)) return capital(name);
  const fits = /^(?:[a-z]|(?:Sentinel|Cluster|Replication|[AB])$|(?:Redis|Valkey) [\d.]+$)/.test(name);
  return `With ${fits ? name.replace(', ', ' and ') : `“${name}”`}`;
}

function differenceText({ measure, change }: Difference, job: Job): string {
  if (measure === 'ownKeys') return `${change === 'fewer' ? 'more' : 'fewer'} of your keys are kept`;
  if (measure === 'outage') {
    const how = { none: 'there is no outage', only: 'there is an outage' } as const;
    return change === 'none' || change === 'only'
      ? how[change]
      : `the outage is ${change === 'more' ? 'longer' : 'shorter'}`;
  }
  const noun = measure === 'writesLost' ? 'write' : measure === 'keysLost' ? 'initial key' : units[job];
  const fate = measure === 'ordersDoubled' ? 'placed twice' : 'lost';
  if (change === 'none') return `no ${noun} ${measure === 'failed' ? 'fails' : `is ${fate}`}`;
  return `${change === 'only' ? '' : `${change} `}${noun}s ${measure === 'failed' ? 'fail' : `are ${fate}`}`;
}

function differencesText(differences: readonly Difference[], job: Job): string {
  const trade = tradeIn(differences);
  if (trade)
    return trade === 'failed' ? 'orders fail instead of getting lost' : 'orders get lost instead of failing';
  return differences
    .map((difference, at) => {
      const before = differences[at - 1];
      const joint = before && (isDecrease(before) === isDecrease(difference) ? ', and ' : ', but ');
      return (joint ?? '') + differenceText(difference, job);
    })
    .join('');
}

const amount = (measure: Measure, value: number): string =>
  measure === 'outage' ? length(value) : number(value);

/** Returns the words after a number. */
function fateText(measure: Measure, isOne: boolean): string {
  const plural = isOne ? '' : 's';
  const fates: Readonly<Partial<Record<Measure, string>>> = {
    failed: 'failed',
    outage: 'without service',
    writesLost: `write${plural} lost`,
    writesAtRisk: `write${plural} at risk`,
    keysLost: `initial key${plural} lost`,
    ordersDoubled: 'placed twice',
  };
  return fates[measure] ?? 'lost';
}

const deeds = {
  kill: 'is killed',
  unplug: 'loses power',
  freeze: 'is frozen',
  thaw: 'resumes',
  restart: 'restarts',
  wipe: 'restarts with an empty disk',
  isolate: 'is cut off',
  isolateWithApp: 'is cut off with the clients',
} as const;

/** Returns a step as a clause. Its first word is capitalised with `begin`, unless it is a name. */
function stepText(
  { master }: RoleNoun,
  step: Step,
  begin: (text: string) => string,
  isAlone: boolean,
): string {
  switch (step.type) {
    case 'heal':
      return begin('the network is repaired');
    case 'workload':
      return begin('the workload changes');
    case 'command':
      return `${step.name} is sent`;
    case 'cut':
      return begin(`a network cut separates ${step.name} from ${step.other ?? 'the rest'}`);
    case 'cutOneWay':
      return begin(`the network is cut from ${step.name} to ${step.other ?? 'the rest'}`);
    case 'link':
      return begin(`the link from ${step.name} to ${step.other} changes`);
    default: {
      const role = step.role === 'master' ? master : step.role;
      const who = role ? begin(isAlone ? `a ${role}` : `the ${role} ${step.name}`) : step.name;
      return `${who} ${deeds[step.type]}`;
    }
  }
}

export const result = (roleNoun: RoleNoun): ResultTexts => ({
  sentence: (differences, name, job) => `${withSide(name)}, ${differencesText(differences, job)}`,
  noDifference(job, hasWorkload) {
    const service = hasWorkload ? `failed ${units[job]}s` : 'downtime';
    const measured = { none: `${service} or lost data`, cache: service, orders: 'failed or lost orders' };
    return `No clear difference in ${measured[job]}`;
  },
  unrecovered: (name) => `${withSide(name)}, service has not recovered by the end`,
  neitherRecovers: 'Neither side has recovered by the end',
  steps: (steps) =>
    steps
      .map((step, index) => {
        const when =
          step.after > 0 ? `${length(step.after).replace('.0 ', ' ')} later, ` : 'At the same time, ';
        return `${index > 0 ? when : ''}${stepText(roleNoun, step, index > 0 ? String : capital, steps.length === 1)}.`;
      })
      .join(' '),
  earlierHarm: 'The numbers include earlier faults.',
  clients: 'the clients',
  legend: (job) => ({
    name: `${capital(units[job])}s`,
    served: 'served',
    failed: 'failed',
    lost: 'confirmed, then lost',
    waiting: 'waiting',
  }),
  amount,
  count: (measure, value) =>
    value === 0 && measure === 'failed'
      ? 'none failed'
      : `${amount(measure, value)} ${fateText(measure, value === 1)}`,
  range: (measure, range) => {
    const [low, high] = range.map((value) => amount(measure, value));
    return `other runs: ${low === high ? low : `${low} to ${high}`} ${fateText(measure, range[1] === 1)}`;
  },
  timeout: (field, value) => `${field === 'client-timeout' ? 'client ' : ''}timeout ${value}`,
  cause: (blocker) => causeOf(roleNoun, blocker),
  databaseBehind: 'Redis works, but the database is overloaded',
  stillAtRisk: 'those writes can still be lost',
  atEnd: (cause) => `at the end, ${cause}`,
  limit: (limit, most) =>
    limit === 'queue'
      ? `at most ${number(most)} commands can wait`
      : `the client gives up after ${most} attempts`,
  keeps: (keys) => `keeps ${keys}`,
  loses: (keys) => `loses ${keys}`,
  labels: (job) => ({
    outage: job === 'none' ? 'Time without full service' : 'Redis outage',
    ordersPlacedAnyway: 'Orders that failed but were placed',
    databaseQueries: 'Database queries',
    processes: 'What it takes',
  }),
  processes: (servers, sentinels) =>
    `${count(servers, 'server', 'servers')}${sentinels > 0 ? ` + ${count(sentinels, 'sentinel', 'sentinels')}` : ''}`,
  drawbacks: {
    refusesWrites: (name) =>
      `With ${name}, a ${roleNoun.master} refuses writes while it has too few replicas.`,
    lagCountsAsGood: (name) =>
      `With ${name}, a ${roleNoun.master} refuses writes only when its replicas fall silent. A replica that is behind but still answers counts as good.`,
    noSpareReplica: (name) =>
      `With ${name}, a ${roleNoun.master} refuses writes after a failover, until it has another replica.`,
    appendOnly: (name) =>
      `With ${name}, a power cut can still lose about a second of writes. The time for writing is not simulated.`,
    fsyncAlways: (name) => `With ${name}, every write also waits for the disk. That delay is not simulated.`,
    shorterTimeout: (name) =>
      `With ${name}, a brief pause or a slow network is more likely to cause a needless failover.`,
    noRetry: (name) =>
      `With ${name}, an order that fails may still have been placed. Better: make the write safe to repeat, with an order ID.`,
    longerTimeout: (name) =>
      `With ${name}, users wait longer, and a write that is sent again may be applied twice.`,
    lessTraffic: (name) => `${name} gets fewer requests. Those that are turned away do not count as failed.`,
    replica: (name) => `With ${name}, a failover can lose the latest writes.`,
  },
  has: (name, settings) => `${name ? `${name} has` : 'Both have'} ${settings}.`,
  moreMasters: (name, n) =>
    `This counts one failure, but ${name} has ${n} ${roleNoun.masters} that can fail.`,
  settingLabels: {
    rate: 'requests a second',
    'client-timeout': 'client timeout',
    'client-retry': 'retries',
    'client-discovery': 'server address',
    'database-rate': 'database capacity',
    'database-timeout': 'database timeout',
    'cache-ttl': 'TTL',
  },
  settingValue: (premise) => {
    const { value } = premise;
    if (typeof value === 'boolean') return value ? 'on' : 'off';
    if (typeof value === 'string') return value === 'fixed' ? 'fixed' : 'discovered';
    const seconds = secondsOf(premise);
    return seconds === null ? number(value) : `${seconds} s`;
  },
  timeouts: (values, field, defaults) => {
    const isAre = field ? 'default is' : 'defaults are';
    const areDefaults = field ? ', which is Redis’s default.' : ', which are Redis’s defaults.';
    const end = defaults.length > 0 ? `. Redis’s ${isAre} ${list(defaults)}.` : areDefaults;
    return [`This rests on ${field ?? 'the timeouts'}: `, ...values, end];
  },
  valueFor: (value, name) => [...value, ` for ${name}`],
  deploymentOf: { 'down-after-milliseconds': 'Sentinel', 'cluster-node-timeout': 'Cluster' },
  and: ' and ',
  phrases: {
    rate: ['a rate of ', ' a second'],
    'client-timeout': ['a client timeout of ', ''],
    'client-retry': ['retries ', ''],
    'client-discovery': ['a server address that is ', ''],
    'database-rate': ['a database that answers ', ' a second'],
    'database-timeout': ['a database timeout of ', ''],
    'cache-ttl': ['a TTL of ', ''],
  },
  assumes: (others, last) => ['It assumes ', ...others, ' and ', ...last, '.'],
});
