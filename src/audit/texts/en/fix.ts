// English: the commands after which no single server, host or zone stops a deployment, and the servers that are missing for that.
// The data is described in src/audit/fix/fix.ts.
import type { Domain, FixShortage, NewServerPlace } from '../../fix/index.ts';
import type { FixTexts } from '../findings.ts';
import { list, number } from '../../../i18n/en/format.ts';
import { adviceOnFix } from '../../advice/fix.ts';
import { say } from './advice.ts';
import { at, eachOf, names } from './grammar.ts';

const outsideOf = (domains: readonly Domain[]): string =>
  domains.length === 0 ? '' : ` outside ${list(domains.map(({ of, name }) => `${of} ${name}`))}`;
const some = (n: number, what: string): string => (n === 1 ? `a ${what}` : `${number(n)} ${what}s`);
const placeOf = (place: NewServerPlace): string =>
  `${at[place.of]} ${'name' in place ? `${place.of} ${place.name}` : `${place.isAnother ? 'another' : 'a'} new ${place.of}`}`;

const obstacles = {
  version: 'Give it that server’s version first: it may be unable to read the snapshot.',
  unknownVersion: 'The versions in this deployment differ, so add INFO server of both first.',
  masterauth: 'Set its masterauth first.',
  tls: 'Give both the same tls-replication first.',
  memory: 'Raise its maxmemory first: the data does not fit.',
};

function missing(what: FixShortage): string {
  switch (what.type) {
    case 'replica':
      return `Add ${some(what.count, 'replica')} for ${eachOf(what.masters)},${outsideOf(what.outside) || ' on a host that its shard does not use yet'}.`;
    case 'futureMaster':
      return `Add a replica for ${eachOf(what.masters)} ${placeOf(what.place)}, to become a master there.`;
    case 'failovers':
      return 'Then check again: the next fix spreads the masters with failovers.';
    case 'sentinel':
      return `Add ${some(what.count, 'sentinel')}${outsideOf(what.outside)}, ${what.count === 1 ? '' : 'each '}on a host of its own.${what.count > 1 && what.outside.length > 0 ? ' Fewer are enough if you move some there.' : ''}`;
    case 'spread':
      return `Move sentinels until each ${what.of} has ${what.total < 5 ? 'at most one' : 'fewer than half'} of the ${number(what.total)}, which takes ${what.total === 4 ? 'four' : 'at least three'} ${what.of}s. Otherwise no failover is possible while the ${what.of} with the most is down.`;
    case 'master': {
      const { of } = what.place;
      const replicas = `${some(what.replicas, 'replica')} ${what.replicas > 1 ? `that share no ${of} with it or each other` : `${at[of]} another ${of}`}`;
      return `Add a ${what.number === 2 ? 'second' : 'third'} master ${placeOf(what.place)}, with ${replicas}, and then give it slots.${what.number === 2 ? '' : ' A failover needs the votes of a majority of the masters.'}`;
    }
    case 'domain': {
      const { of, have, need, masters } = what;
      const more =
        need - have === 1 ? `a ${need === 3 ? 'third' : 'fourth'} ${of}` : `${need - have} more ${of}s`;
      const why =
        have === 1
          ? `all masters are lost with the one ${of}`
          : `of ${have} ${of}s, one always holds at least half of ${masters} masters`;
      return `It needs ${more}: ${why}.${need > 3 ? ` With five masters, three ${of}s are enough.` : ''}`;
    }
    case 'copy':
      return `${what.replica} would have to copy ${what.master}. ${obstacles[what.why]}`;
    case 'olderHeir':
      return `${what.heir} would be the one to replace ${what.master}. ${what.why === 'version' ? `It is older, so upgrade it first.` : obstacles[what.why]}`;
    case 'minReplicas':
      return `${what.heir} would replace ${what.master}, and min-replicas-to-write would drop from ${what.from} to ${what.to}. Give both the value that you want first.`;
    case 'reset':
      return `Bring back ${names(what.names)}: a sentinel that does not answer still counts when a majority is needed. For those that are gone for good, send SENTINEL RESET ${what.watched} to each running sentinel instead, 30 s apart.`;
    case 'masterless':
      return what.areDown
        ? say([['rejoinEmpty', what.names]])
        : `First send CLUSTER REPLICATE to ${names(what.names)}, with the id of a master that lacks a replica, which may be enough. That replaces the data there, so check DBSIZE and save what you need.`;
    case 'repair':
      return `Repair ${names(what.names)} first, as the findings say. That may be enough, because this plan counts only healthy servers.`;
  }
}

export const fix: FixTexts = {
  heading: 'The fix',
  find: 'Find a fix',
  before: 'Before',
  after: 'After',
  script: 'Share has these commands as a script.',
  summary: (planned) => say(adviceOnFix(planned)),
  step: (step) => {
    switch (step.type) {
      case 'failover':
        return `${step.on} takes over from ${step.master}. No write is lost.`;
      case 'replicate':
        return `${step.on} becomes a replica of ${step.master}. ${step.waits ? 'Wait until it has copied all data.' : 'Send the next command at once: a master has no replica until then.'}`;
      case 'allow':
        return `${step.on} may be promoted from now on.`;
      case 'prefer':
        return `The sentinels will choose ${step.to}. They read priorities every 10 s.`;
      case 'sentinelFailover':
        return step.mayLoseWrites
          ? `${step.to} takes over from ${step.master}. This may lose acknowledged writes: before Redis 6.2, ${step.master} goes on taking them for some seconds. Stop your writers first.`
          : `The sentinels follow, and name ${step.to} as the master. Until then, clients get READONLY. Skip this if they already name it.`;
      case 'readOnly':
        return `${step.on} will refuse writes as a replica. They would be lost.`;
      case 'downAfter':
        return step.isRestore
          ? 'The sentinels get their usual timeout back.'
          : 'The sentinels wait longer for an answer, so that they do not take the pause for a failure.';
      case 'handover':
        return `${step.on} pauses writes until ${step.to} has them all, and hands over. No acknowledged write is lost. Go on as soon as ROLE on ${step.to} says master, and only then.`;
      case 'disconnect':
        return `The clients of ${step.on} connect again, and ask the sentinels. Those with a fixed address need that of ${step.to}.`;
      case 'quorum':
        return `The quorum becomes ${step.quorum}, the majority.`;
    }
  },
  missing,
  migration:
    'Replica migration can undo a move. The script turns it off until all nodes agree; by hand, raise cluster-migration-barrier meanwhile.',
  byTrials:
    'Trials show a loss that stops it, although the rules allow a recovery. No commands are planned for that: see the findings.',
  stillFatal: 'These losses still stop it',
};
