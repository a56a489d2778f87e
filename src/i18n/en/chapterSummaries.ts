// What each chapter of the story says, in English. e2e/judges/claims/chapters checks every clause.
import { isBrokenOff } from '../formatting/format.ts';
import { growth } from './growth.ts';
import { added } from './lab.ts';
import { MAX_LISTED_NAMES } from '../texts/story/chapters.ts';
import { sentences } from '../formatting/sentences.ts';
import type { ChapterActor, ChapterTexts, ProcessEvent, SummaryOf } from '../texts/story/chapters.ts';
import type { Side } from '../texts/story/cut.ts';
import { isScriptError } from '../../runs/rediscli/scriptError.ts';
import { printable } from '../formatting/wire.ts';
import { appChapter } from './app.ts';
import { loadChapters } from './load.ts';
import { cleared } from './clearedChapter.ts';
import {
  abandoned,
  followed,
  lateLine,
  otherClientLine,
  redirected,
  resumption,
  unanswered,
} from './clientChapters.ts';
import { conditions } from './conditions.ts';
import { ended } from './endedChapter.ts';
import { some } from './clauses.ts';
import { failoverChapters } from './failoverChapters.ts';
import { follows } from './followsChapter.ts';
import { at, count, length, list, number } from './format.ts';
import { keysLost, loaded } from './initialKeys.ts';
import { lossLine } from './lostWrites.ts';
import { claimed, moveLine, moves } from './slotClaim.ts';
import { isClientName, isTerminalName } from '../../engine/names.ts';
import { migration } from './migration/story.ts';
import { whyChosen, whyUnfit } from './replicaChoice.ts';
import { resyncChapters } from './resync.ts';
import type { RoleNoun } from './roleNoun.ts';

const are = (names: readonly string[]): string => (names.length === 1 ? 'is' : 'are');
const s = (names: readonly string[]): string => (names.length === 1 ? 's' : '');

const done: Readonly<Record<ProcessEvent, string>> = {
  killed: 'killed',
  unplugged: 'cut the power to',
  frozen: 'froze',
  thawed: 'thawed',
  restarted: 'brought back',
  emptied: 'brought back',
};
const undergone: Readonly<Record<ProcessEvent, string>> = {
  killed: 'killed',
  unplugged: 'without power',
  frozen: 'frozen',
  thawed: 'thawed',
  restarted: 'back',
  emptied: 'back',
};
/** The line that explains an event, for one process and for several. */
const meaning: Partial<Record<ProcessEvent, readonly [string, string]>> = {
  frozen: [
    'Its connections stay open, but it does not answer.',
    'Their connections stay open, but they do not answer.',
  ],
  thawed: ['It reads all messages that have piled up.', 'They read all messages that have piled up.'],
  emptied: ['It starts with an empty disk.', 'They start with empty disks.'],
  unplugged: [
    'The others do not see its connections close. It keeps only what was on disk.',
    'The others do not see their connections close. They keep only what was on disk.',
  ],
};

/** Returns the title of an action: "You killed n1", "Chaos killed n1", "n1 is killed". */
function actionTitle(did: ProcessEvent, who: readonly string[], by: ChapterActor): string {
  if (by === 'world') return `${list(who)} ${are(who)} ${undergone[did]}`;
  return `${by === 'you' ? 'You' : 'Chaos'} ${done[did]} ${list(who)}`;
}

const inTurn = (names: readonly string[], first: string | null): string =>
  first === null ? some(names) : `First ${first}, then ${some(names.filter((name) => name !== first))}`;
const ending = (overAt?: number | null): string =>
  typeof overAt === 'number' ? `This ended at ${at(overAt)}.` : '';
const requests = (withReads: boolean): string => (withReads ? 'all reads and writes' : 'all writes');

function sideText({ nodes, isRest, clients }: Side, isFirst: boolean): string {
  const counted = isRest && !isFirst ? `the other ${number(nodes.length)}` : `${number(nodes.length)} nodes`;
  const parts = nodes.length > (isRest && !isFirst ? 3 : MAX_LISTED_NAMES) ? [counted] : nodes;
  if (clients === 0) return list(parts);
  const text = clients === 'all' ? 'the clients' : clients === 1 ? 'a client' : `${number(clients)} clients`;
  return list([
    ...parts,
    isFirst && parts.length === 0 ? text.charAt(0).toUpperCase() + text.slice(1) : text,
  ]);
}

const isOne = ({ nodes, clients }: Side): boolean => clients !== 'all' && nodes.length + clients === 1;

function cutTitle({ from, to, oneWay }: SummaryOf<'cut'>): string {
  if (oneWay) return `${sideText(from, true)} cannot send to ${sideText(to, false)}`;
  if (isOne(from) && isOne(to))
    return `The link between ${sideText(from, false)} and ${sideText(to, false)} is cut`;
  return `${sideText(from, true)} ${isOne(from) ? 'is' : 'are'} cut off from ${sideText(to, false)}`;
}

function programsAt({ programsLose, oneWay, from, to }: SummaryOf<'cut'>): string {
  if (programsLose === undefined) return '';
  if (programsLose === 'none') return 'This cut leaves the connections of your program alone.';
  const side = sideText(programsLose === 'from' ? from : to, false);
  return `Your program is cut off from ${side}${oneWay ? ' in that direction' : ''}.`;
}

function inherits({ inherited }: SummaryOf<'promoted'>): string {
  if (!inherited) return '';
  const { count: slots, slot, how, other } = inherited;
  if (slots > 1) return `It inherits the unfinished moves of ${slots} slots.`;
  const move = other === '' ? '' : ` ${how === 'migrating' ? 'to' : 'from'} ${other}`;
  return `It inherits the unfinished move of slot ${slot}${move}.`;
}

const keyIsBack = ({
  node,
  undeleted,
}: {
  readonly node: string;
  readonly undeleted: string | null;
}): string =>
  undeleted === null
    ? ''
    : `The deleted key ${printable(undeleted)} is back: ${node} has not carried out the DEL.`;

export const summaries = (roleNoun: RoleNoun): ChapterTexts['summaries'] => ({
  action: {
    title: ({ did, who, by, version, wasRunning }) =>
      (wasRunning ? `You restarted ${list(who)}` : actionTitle(did, who, by)) +
      (version ? ` as ${version}` : ''),
    line: ({ did, who, hasMoved, isAlone }) =>
      sentences(
        isAlone
          ? 'Clients do not see its connections close. It keeps only what was on disk.'
          : meaning[did]?.[who.length === 1 ? 0 : 1],
        hasMoved && (who.length === 1 ? 'It has a new address.' : 'They have new addresses.'),
      ),
  },
  loaded: loaded(roleNoun),
  ended,
  cut: {
    title: cutTitle,
    line: (cut) =>
      sentences(
        programsAt(cut),
        cut.oneWay && 'Here, open connections still deliver the other way. Real TCP would soon stall.',
      ),
  },
  healed: {
    title: ({ by, isWhole }) =>
      by === 'you'
        ? `You healed ${isWhole ? '' : 'part of '}the network`
        : isWhole
          ? 'The network is whole again'
          : 'Part of the network is healed',
  },
  repointed: { title: ({ node }) => `The clients are pointed at ${node}` },
  condition: {
    title: ({ node, condition, command }) =>
      `${node} ${command === null ? conditions[condition][0] : `is busy with ${printable(command)}`}`,
    line: ({ condition, overAt }) => sentences(conditions[condition][1], ending(overAt)),
  },
  ...failoverChapters(roleNoun),
  ...loadChapters(roleNoun),
  app: appChapter(roleNoun),
  growth: {
    title: (of) => growth(roleNoun).steps(of).headline,
    line: (of) => growth(roleNoun).steps(of).line,
  },
  cleared: cleared(roleNoun),
  oldAddress: {
    title: ({ by }) => `${some(by)} tried an old address`,
    line: ({ by }) =>
      `The node that ${by.length === 1 ? 'it' : 'each'} looked for had come back at another one.`,
  },
  standsNot: {
    title: ({ node }) => `${node} was not allowed to take over`,
    line: ({ why }) =>
      ({
        dataTooOld: 'Its data was too old.',
        neverSynced: `It had not synced since it started or changed ${roleNoun.masters}.`,
        noSlots: `Its ${roleNoun.master} had no slots.`,
        forbidden: 'cluster-replica-no-failover forbade it.',
      })[why],
  },
  promoted: {
    title: ({ node }) => `${node} becomes ${roleNoun.master}`,
    line: (said) => sentences(whyChosen(said), keyIsBack(said), inherits(said)),
  },
  stranded: {
    title: ({ node, count: slots }) => `${count(slots, 'slot', 'slots')} stayed with the failed ${node}`,
    line: ({ node, heir, count: slots, down }) =>
      sentences(
        `${heir} had not heard that ${node} owns ${slots === 1 ? 'it' : 'them'}, and took over only the rest.`,
        down.length > 0 && `So ${some(down)} went on answering CLUSTERDOWN.`,
      ),
  },
  followed: followed(roleNoun),
  replaced: {
    title: ({ node, master, how }) =>
      how === 'converted'
        ? `A sentinel makes ${node} a replica of ${master}`
        : `${node} ${{ failed: 'learns that it was replaced', planned: 'hands over as planned', drained: 'has given away its last slot' }[how]}`,
    line: ({ node, master, how }) =>
      how === 'converted'
        ? `${node} was replaced, but still acted as a ${roleNoun.master}.`
        : `It becomes a replica of ${master}.`,
  },
  minority: {
    title: ({ nodes, first, overAt }) =>
      `${inTurn(nodes, first)} ${overAt === undefined ? `see${s(nodes)}` : 'saw'} no majority of working ${roleNoun.masters}`,
    line: ({ nodes, refusesReads, overAt }) =>
      sentences(
        `${nodes.length === 1 ? 'It' : 'They'} refuse${overAt === undefined ? s(nodes) : 'd'} ${requests(refusesReads)}.`,
        ending(overAt),
      ),
  },
  uncovered: {
    title: ({ nodes, first, refusesReads, overAt }) =>
      `${inTurn(nodes, first)} refuse${overAt === undefined ? s(nodes) : 'd'} ${requests(refusesReads)}`,
    line: ({ nodes, overAt }) =>
      `As far as ${nodes.length === 1 ? 'it' : 'they'} ${overAt === undefined ? `know${s(nodes)}, not every slot has` : 'knew, not every slot had'} a working ${roleNoun.master}.`,
  },
  resumed: {
    title: ({ nodes }) => `${some(nodes)} no longer answer${s(nodes)} CLUSTERDOWN`,
    line: ({ why }) => resumption(roleNoun, why),
  },
  missed: {
    title: ({ node, by, symptom }) =>
      symptom === 'isReplica'
        ? `${some(by)} count${s(by)} ${node} as down`
        : `${some(by)} get${s(by)} ${symptom === 'error' ? 'only errors' : 'no answer'} from ${node}`,
    line({ node, by, symptom, needsOthers }) {
      if (symptom === 'isReplica')
        return `${node} should be the ${roleNoun.master}, but says that it is a replica.`;
      if (symptom === 'error')
        return `${node} answers PING with an error. A sentinel counts that as down, too.`;
      if (symptom === 'pausedAll') return `${node} has paused all commands, also PING.`;
      if (symptom === 'pausedWrites')
        return `${node} has paused writes. That holds back a sentinel's PUBLISH, and its PINGs wait behind it.`;
      return needsOthers
        ? 'One sentinel alone cannot decide.'
        : `${by.length === 1 ? 'It' : 'Each'} has waited too long for a PONG.`;
    },
  },
  unreached: {
    title: ({ by, nodes }) =>
      `${some(by)} get${s(by)} no answer ${nodes.length === 1 ? `from ${list(nodes)}` : 'across the cut'}`,
    line: ({ nodes }) =>
      nodes.length === 1 ? 'The cut is between them.' : 'A sentinel counts those beyond the cut as down.',
  },
  down: {
    title: ({ node, have }) =>
      have === 1 ? `${node} counts as down` : `The sentinels agree: ${node} is down`,
    line: ({ have, quorum, whose }) =>
      `${have === 1 ? 'One sentinel says' : `${number(have)} say`} so, and the quorum ${whose ? `of ${whose} ` : ''}is ${number(quorum)}.`,
  },
  lead: {
    title: ({ node, step }) =>
      step === 'expired' || step === 'asked'
        ? `${node} asked to lead, without success`
        : `${node} asks to lead the failover`,
    line: ({ step, yes }) =>
      ({
        asks: '',
        won: `${count(yes.length, 'sentinel', 'sentinels')} voted for it.`,
        asked: 'The attempt ended before it was elected.',
        expired: 'It did not get enough votes in time.',
      })[step],
  },
  forced: {
    title: ({ by, master }) => `${by} is told to replace ${master}`,
    line: () => 'A forced failover needs no agreement and no votes.',
  },
  chosen: {
    title: ({ by, node, step }) =>
      step === 'done' ? `${by} makes ${node} the ${roleNoun.master}` : `${by} chooses ${node}`,
    line: (chosen) =>
      ({
        chosen: 'Among the suitable replicas, priority decides, then the most data.',
        aborted: 'The promotion was not confirmed in time, so it gives up.',
        done: sentences(whyChosen(chosen), keyIsBack(chosen)),
      })[chosen.step],
  },
  noneChosen: { title: ({ by }) => `${by} found no replica to promote`, line: whyUnfit(roleNoun) },
  told: {
    title: ({ to, by, isAll }) =>
      `${isAll ? 'The sentinels' : some(by)} name${s(by)} ${to} as the ${roleNoun.master}`,
    line: ({ to, by }) => `Clients that ask ${by.length === 1 ? 'it' : 'them'} are sent to ${to}.`,
  },
  converted: {
    title: ({ node, master }) => `A sentinel makes ${node} a replica of ${master}`,
    line: ({ node }) => `It does not accept ${node} as the ${roleNoun.master}.`,
  },
  tilt: {
    title: ({ node }) => `${node} enters TILT mode`,
    line: ({ overAt }) =>
      sentences(
        'It paused too long between two checks. For a while it only',
        overAt === undefined ? 'watches.' : 'watched.',
        ending(overAt),
      ),
  },
  master: { title: ({ node }) => `${node} becomes ${roleNoun.master}`, line: keyIsBack },
  follows,
  ...resyncChapters,
  keysLost,
  lost: {
    title({ writes, before, recovered }) {
      if (writes === 0 && recovered)
        return `${count(recovered, 'acknowledged write survives', 'acknowledged writes survive')} after all`;
      if (writes === 0) return 'Acknowledged writes are lost';
      const write = `${before > 0 ? 'more ' : ''}acknowledged write`;
      return `${count(writes, `${write} is`, `${write}s are`)} lost`;
    },
    line(lost) {
      const { writes, recovered } = lost;
      const whose =
        writes === 1 ? 'It was a background client’s write.' : 'They were background clients’ writes.';
      if (!recovered) return sentences(lossLine(roleNoun, lost, at), lost.isBackground === true && whose);
      return writes === 0
        ? `Another copy had ${recovered === 1 ? 'it' : 'them'}. The counter keeps the earlier loss.`
        : sentences(
            lossLine(roleNoun, lost, at),
            `The counter also includes ${number(recovered)} that another copy had.`,
          );
    },
  },
  moved: {
    title: ({ from, to, step, ...end }) =>
      from.length === 0
        ? `${some(to)} get${s(to)} slots`
        : `${isBrokenOff(end) && step === 'done' ? 'Some slots have moved' : moves[step]} from ${some(from)} to ${some(to)}`,
    line: moveLine(roleNoun),
  },
  claimed,
  migration,
  added,
  joined: { title: ({ node }) => `${node} joins the cluster`, line: () => 'It owns no slots yet.' },
  forgotten: { title: ({ node, by }) => `${some(by)} forget${s(by)} ${node}` },
  leftShard: {
    title: ({ node, master }) => `${node} stops following ${master}`,
    line: () => `It drops its data and becomes a ${roleNoun.master} of its own.`,
  },
  reset: {
    title: ({ node, how }) =>
      how === 'hard' ? `${node} starts over as a new node` : `${node} forgets the cluster`,
    line: ({ how }) =>
      how === 'hard' ? 'It has a new ID and knows no other node.' : 'It knows no other node.',
  },
  asked: {
    title: ({ who, command, by, newClient }) =>
      newClient !== undefined
        ? `You added the client ${newClient}`
        : `${by === 'chaos' ? 'Chaos' : by === 'you' ? 'You' : isClientName(who) ? 'A client' : 'An operator'} sent ${command}${isClientName(who) || isTerminalName(who) ? '' : ` to ${who}`}`,
    line: ({ who, isLocal, slot, reply, gaveUp, otherClient, answeredBy, late, newClient }) =>
      newClient !== undefined
        ? ''
        : sentences(
            otherClient !== undefined && otherClientLine(otherClient),
            isLocal && `It came from redis-cli on ${who}’s machine, so it crossed no cut.`,
            slot !== null && `The key belongs to slot ${slot}.`,
            reply !== null && late !== undefined && lateLine(late),
            reply !== null && `Answer${answeredBy === undefined ? '' : ` from ${answeredBy}`}: ${reply}`,
            gaveUp !== null && unanswered[gaveUp],
          ),
  },
  redirected,
  abandoned,
  answered: {
    title: ({ from, isError }) => (isError ? `${from} answers with an error` : `${from} answers`),
    line: ({ text }) => text,
  },
  stale: {
    title: () => 'A client reads old data',
    line: ({ from, key, behind }) =>
      `${from} did not have the last write to ${printable(key)}. The client had made it ${length(behind)} earlier.`,
  },
  refused: {
    title: ({ from, error, mayHaveRun }) =>
      isScriptError(error)
        ? `A script fails on ${from}`
        : `${from} ${mayHaveRun ? 'answers with an error' : 'refuses a request'}`,
    line: ({ error }) => printable(error),
  },
  fault: { title: () => 'A fault in Hashslot', line: ({ rule }) => `The rule ${rule} does not hold.` },
});
