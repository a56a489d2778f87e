// Combines scanned logs into one story: its processes, its events in order of time, and its outcomes.
// Boundary: clock skew is detected and reported, but never corrected.
import { countsSlots, isOpen, scenarioOf } from './kinds';
import { namesOf } from './names';
import { outcomesOf } from './outcomes';
import { identify } from './processes';
import type { Someone } from './processes';
import { firstMastersOf } from './roles';
import { hasEnded, isAddress, isFailedStart, MOST_QUOTED, NO_TIME, WRITER } from './run';
import type { Ref, Run } from './run';
import { MOST_UNKNOWN } from './scan';
import type { Scanned } from './scan';
import { keyOf, questionsTo, toldOf } from './seen';
import type { Life, Seen } from './seen';
import type { Outcome, Process, Skew, Story, StoryEvent } from './types';
import { clusterAddressesOf, watchedAddressesOf, watchedNodesInLogs, withWatchedNodes } from './watchedNodes';

/** The same fact in several logs becomes one event if the times are this close. */
const TOGETHER_MS = 3000;
/** A smaller difference between clocks is ignored, since it cannot change the story. */
const EARLY_MS = 100;
/** A vote that is logged later than this after its request reveals clock skew. Time zones differ by more. */
const LATE_MS = 10 * 60_000;
const DAY_MS = 86_400_000;

export function storyOf(logs: readonly Scanned[]): Story {
  const { all, byRef } = identify(logs.flatMap(({ runs }) => runs));
  const names = namesOf(all);
  const nameOf = (one: Someone | undefined): string | null => (one && names.get(one)) ?? null;
  const processes = [...names].map(([{ role, runs, port, refs }, name]): Process => {
    return { name, role, hasLog: runs.length > 0, port, refs };
  });
  const facts = [...names]
    .flatMap(([one, name]) => seenBy(one, name, (ref) => nameOf(byRef.get(ref))))
    .toSorted((a, b) => a.at - b.at);
  const isCluster = all.some(({ runs }) => runs.some((run) => run.isCluster));
  const hasSentinel = all.some(({ role }) => role === 'sentinel');
  const deployment = isCluster ? 'cluster' : hasSentinel ? 'sentinel' : 'replication';
  const lives = new Map(
    [...names].map(([one, name]) => [name, lifeOf(one, name, (ref) => nameOf(byRef.get(ref)))]),
  );
  const doubles = doublesIn(processes);
  const span = spanOf(logs.flatMap(({ runs }) => runs));
  const life = (name: string): Life => lives.get(name) as Life;
  const questions = questionsTo({
    facts,
    processes,
    life,
    span,
    mayHaveLog: (name) => doubles.named.has(name),
  });
  const events = eventsOf(facts, deployment, doubles);
  const lineCount = logs.reduce((sum, log) => sum + log.lineCount, 0);
  const [first, ...others] = outcomesOf(questions, lineCount, events.length);
  const isDated = Math.floor(span.from / DAY_MS) !== Math.floor(span.to / DAY_MS);
  const dated = (one: Outcome): Outcome => ({ ...one, isDated });
  const story: Story = {
    deployment,
    processes: processes.toSorted(inOrder),
    firstMasters: firstMastersOf(processes, facts),
    events,
    outcomes: [dated(first), ...others.map(dated)],
    isOpen: isOpen(first),
    skew: skewOf(names),
    unplaced: [...doubles.writers],
    missing: processes
      .toSorted(inOrder)
      .flatMap(({ name, hasLog }) => (hasLog || doubles.named.has(name) ? [] : name)),
    lineCount,
    unknownCount: logs.reduce((sum, { unknownCount }) => sum + unknownCount, 0),
    unknown: logs.flatMap(({ unknown }) => unknown).slice(0, MOST_UNKNOWN),
    flaws: logs.flatMap(({ flaws }) => flaws),
    watchedAddresses: watchedAddressesOf(all),
    clusterAddresses: [...clusterAddressesOf(all).keys()],
  };
  return withWatchedNodes(story, watchedNodesInLogs(all));
}

const collator = new Intl.Collator('en', { numeric: true });
const inOrder = (a: Process, b: Process): number =>
  Number(a.role === 'sentinel') - Number(b.role === 'sentinel') || collator.compare(a.name, b.name);

/**
 * Finds processes that may appear twice: as the writer of an unidentified log (`writers`), and as an id or
 * address in other logs (`named`). A single log gives none, since it is the one that names the others.
 */
function doublesIn(processes: readonly Process[]) {
  const writers = new Set<string>();
  const named = new Set<string>();
  const logged = processes.filter(({ hasLog }) => hasLog);
  for (const other of logged.length > 1 ? processes.filter(({ hasLog }) => !hasLog) : [])
    for (const one of logged.filter((each) => mayBe(each, other))) {
      writers.add(one.name);
      named.add(other.name);
    }
  return { writers, named };
}

const mayBe = (one: Process, { role, port, refs }: Process): boolean =>
  (role === null || (role === 'sentinel') === (one.role === 'sentinel')) &&
  (port === null || one.port === null || port === one.port) &&
  refs.every((ref) => !one.refs.some((own) => isAddress(own) === isAddress(ref)));

function spanOf(runs: readonly Run[]) {
  const to = runs.reduce((most, { last }) => Math.max(most, last), NO_TIME);
  return {
    from: runs.reduce((least, { first }) => (first === NO_TIME ? least : Math.min(least, first)), to),
    to,
  };
}

const isBlocked = (run: Run): boolean =>
  isFailedStart(run) && run.facts.some(({ cause }) => cause === 'port' || cause === 'inUse');

function lifeOf({ runs }: Someone, name: string, nameOf: (ref: Ref) => string | null): Life {
  const served = runs.filter((run) => !isFailedStart(run) && (run.hasStart || run.role !== null));
  const holder = runs.findLast((run) => !isBlocked(run));
  return {
    wroteAt: served.reduce((last, { wroteAt }) => Math.max(last, wroteAt), NO_TIME),
    isStartedTwice: holder !== undefined && holder !== runs.at(-1) && !hasEnded(holder),
    restarts: new Set(
      served.slice(1).flatMap(({ facts }) => facts.find(({ kind }) => kind === 'started')?.at ?? []),
    ),
    warnings: runs.flatMap(({ warnings }) => warnings.map((one) => ({ ...one, name }))),
    keyCounts: served.flatMap(({ keyCounts }, index) => {
      const wasMaster = index === 0 ? null : served[index - 1]?.role === 'master';
      return keyCounts.map((one) => ({ ...one, name, wasMaster, master: one.master && nameOf(one.master) }));
    }),
  };
}

function seenBy({ runs }: Someone, writer: string, nameOf: (ref: Ref) => string | null): Seen[] {
  const named = (ref: Ref | null | undefined): string | null =>
    ref === WRITER ? writer : ref ? nameOf(ref) : null;
  return runs.flatMap((run, index) => {
    const before = runs[index - 1];
    const isSudden = before?.role && !hasEnded(before);
    // A start that fails because its port or file is in use changes nothing for the server that uses it.
    const facts = isBlocked(run) ? run.facts.filter(({ kind }) => kind !== 'started') : run.facts;
    return facts.flatMap((fact): Seen[] => {
      const { at, until, order, count, lines, votes, clusterVotes, cause = null, detail = '' } = fact;
      const by = fact.actor ? named(fact.actor) : writer;
      if (by === null) return [];
      const other = fact.actor && !fact.about ? writer : named(fact.about);
      if (other === by && (fact.kind === 'votes' || fact.kind === 'namesMaster')) return [];
      const kind = fact.kind === 'started' && isSudden ? 'restarted' : fact.kind;
      const others = { about: other === by ? null : other, old: named(fact.old), chosen: named(fact.chosen) };
      return [
        { kind, writer, by, ...others, cause, detail, at, until, order, count, lines, votes, clusterVotes },
      ];
    });
  });
}

type Doubles = ReturnType<typeof doublesIn>;

/**
 * Removes what one log reports about other processes, if those may be the writers that report the same thing
 * themselves.
 */
function withoutDoubles(group: readonly Seen[], { writers, named }: Doubles): readonly Seen[] {
  const countIn = (names: ReadonlySet<string>): number =>
    new Set(group.map(({ by }) => by).filter((by) => names.has(by))).size;
  return countIn(named) > countIn(writers) ? group : group.filter(({ by }) => !named.has(by));
}

function eventsOf(facts: readonly Seen[], deployment: Story['deployment'], doubles: Doubles): StoryEvent[] {
  const groups: [Seen, ...Seen[]][] = [];
  const open = new Map<string, [Seen, ...Seen[]]>();
  for (const fact of facts) {
    // Each node has its own number of slots, so such facts are not merged across nodes.
    const key = keyOf(fact) + (countsSlots(fact.kind) ? fact.by : '');
    const known = open.get(key);
    const isNew = ({ writer, by }: Seen): boolean => writer !== fact.writer || by !== fact.by;
    if (known && fact.at - known[0].at < TOGETHER_MS && known.every(isNew)) known.push(fact);
    else {
      const group: [Seen, ...Seen[]] = [fact];
      groups.push(group);
      open.set(key, group);
    }
  }
  return groups.map((group) => ({
    ...toldOf(withoutDoubles(group, doubles)),
    at: group[0].at,
    until: group.reduce((last, { until }) => Math.max(last, until), group[0].at),
    lines: group.flatMap(({ lines }) => lines).slice(0, 3 * MOST_QUOTED),
    scenario: scenarioOf(group[0].kind, group[0].cause, deployment),
  }));
}

/**
 * Returns the largest clock skew between two processes that causes and effects in their logs reveal, or null.
 */
function skewOf(names: ReadonlyMap<Someone, string>): Skew | null {
  const marks = [...names].flatMap(([{ runs }, name]) =>
    runs.flatMap((run) => [...run.marks].map(([key, mark]) => ({ ...mark, key, name }))),
  );
  const causes = new Map(marks.filter(({ isCause }) => isCause).map((mark) => [mark.key, mark]));
  const skews = marks.flatMap(({ key, name, at }): Skew[] => {
    const cause = causes.get(key);
    if (!cause || cause.name === name) return [];
    if (cause.at - at > EARLY_MS) return [{ ahead: cause.name, behind: name, ms: cause.at - at }];
    const isLate = key.startsWith('vote') && at - cause.at > LATE_MS;
    return isLate ? [{ ahead: name, behind: cause.name, ms: at - cause.at }] : [];
  });
  return skews.toSorted((a, b) => b.ms - a.ms)[0] ?? null;
}
