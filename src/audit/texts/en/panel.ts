// English: the audit's panel, which judges the stage or pasted output.
import { ruleVersionsOf } from '../../verdict/index.ts';
import type { Loss } from '../../verdict/index.ts';
import type { AuditPanelTexts } from '../panel.ts';
import { assumptions } from './assumptions.ts';
import { list, number } from '../../../i18n/en/format.ts';
import { auditedMasterAmongOthers, unlistedAddressesIn } from '../../advice/caveats.ts';
import { sentences } from '../../../i18n/formatting/sentences.ts';
import { counted, shortList } from './grammar.ts';
import { losses } from './losses.ts';
import { twoDeployments } from './twoDeployments.ts';
import { otherFormat } from './unmodelled.ts';
import { verdict } from './verdict.ts';

const isOne = ({ of, roles }: Loss): boolean => of === 'zone' || of === 'host' || roles.length === 1;
/**
 * Names a loss briefly. Several servers are only counted, since a list of names does not fit into the ring.
 */
const shortLossName = (loss: Loss): string =>
  isOne(loss) ? verdict.lost(loss) : counted(loss.roles.length, 'server');

export const yours: AuditPanelTexts = {
  ...verdict,
  ...losses,
  ...assumptions,
  name: 'Your cluster',
  stage: {
    unjudged: {
      pending: 'Reading the stage …',
      cut: 'The network is cut. Heal it to see what each loss would do.',
      empty: 'No server holds keys yet, so there is nothing to lose.',
      moving: 'Slots are being moved. The losses are judged when the move has ended.',
      unsupported: 'This mix of servers cannot be judged.',
    },
    present: { title: 'now', line: 'as it is' },
    paste: 'Paste your own cluster or logs',
    judge: 'Judge the stage now',
    back: 'Back to your run',
    playFix: 'Play the fix',
    addServers: 'Start anew with these servers',
    migration:
      'Replica migration can undo a move. So the servers first get CONFIG SET cluster-allow-replica-migration no, and at the end it is set to yes again.',
    step: (step, count) => `Step ${step} of ${count}:`,
  },
  lead: 'Paste what your own servers say, and see what each loss would do. Nothing leaves this page.',
  field: 'Output of your servers',
  understood:
    'CLUSTER NODES, SHARDS or SLOTS, redis-cli --cluster check, INFO, SENTINEL masters, replicas or sentinels, CONFIG GET, the .conf files, kubectl get pods -o wide and get nodes, or logs. Several at once make one picture.',
  read: 'Show my cluster',
  example: 'Try an example',
  file: 'Open a file …',
  nothing(refusal) {
    if (refusal.why === 'tooLarge') return `That is more than ${number(refusal.limit / 1_048_576)} MiB.`;
    if (refusal.why === 'tooLong') return `That is more than ${number(refusal.limit)} lines.`;
    if (refusal.why === 'log')
      return 'This log is in a form that cannot be read. Paste whole lines with their pid and time, or the output of CLUSTER NODES, or of SENTINEL masters, replicas and sentinels, or of INFO.';
    if (refusal.why === 'denied')
      return 'The server refused the command: it wants a password, or a user who may run it. Run redis-cli again with --askpass, and with --user if you have one.';
    if (refusal.why === 'twoClusters')
      return `These are two clusters, with no node in common. The second begins at line ${refusal.line}. Paste one at a time.`;
    if (refusal.why === 'otherFormat') return otherFormat(refusal);
    if (refusal.why === 'twoDeployments') return twoDeployments(refusal);
    if (refusal.why === 'tooMany')
      return `${number(refusal.count)} servers are more than the ${number(refusal.limit)} that fit on this page.`;
    const nothing = 'Nothing here is an output of Redis.';
    return refusal.first
      ? `${nothing} Line ${refusal.first.line} reads: ${refusal.first.text.slice(0, 60)}`
      : nothing;
  },
  from(servers, { config, topology }) {
    if (topology.isSimulated)
      return `${counted(servers, 'server')} on the stage, judged by the rules of ${ruleVersionsOf({ config })}.`;
    const judged = auditedMasterAmongOthers(topology);
    const strangers = unlistedAddressesIn(topology);
    return sentences(
      strangers.length > 0 && `Left out, since the cluster does not list them: ${shortList(strangers)}.`,
      judged !== null && `Only the master ${judged.name} is judged, not ${shortList(judged.others)}.`,
      `${counted(servers, 'server')} from your ${list(topology.read)}, judged by the rules of ${ruleVersionsOf({ config })}.`,
    );
  },
  whichVersion: 'Which version do you run?',
  notKept:
    'The browser cannot keep this text: it is too large, or storage is off. A reload loses the verdict.',
  another: 'Change the text',
  unread: (count) => `${counted(count, 'line')} not understood`,
  why: {
    unknown: 'no known output',
    log: 'a line of a log',
    error: 'an error reply',
    cut: 'the line ends too early',
    slots: 'expected slots such as 0-5460',
    address: 'expected an address such as 10.0.0.1:6379',
    id: 'expected an id of 40 hexadecimal digits',
    twice: 'contradicts an earlier line',
  },
  line: (line) => `Line ${line}`,
  tabs: {
    name: 'What if',
    losses: 'What if',
    findings: 'Findings',
    logs: 'Logs',
  },
  centre: (loss, fault) => ({
    title: 'what if',
    line: `${shortLossName(loss)} ${isOne(loss) ? 'is' : 'are'} ${fault === 'partition' ? 'cut off' : 'lost'}`,
  }),
  present: { title: 'now', line: 'as pasted' },
  symptoms: { silent: 'no answer', unlinked: 'no link' },
  back: 'Back to the verdict',
  now: 'Now',
  noRows: 'Further losses are judged once it serves again.',
  how: 'Lost by',
  faults: { crash: 'a crash', power: 'a power cut', partition: 'a partition' },
  faultHelp: {
    crash: '',
    power: 'The machines fall silent, and replicas miss the last writes.',
    partition: 'The servers run on inside the cut, with clients on both sides.',
  },
  cases: (count) => `and ${number(count)} more`,
  restartHelp: (failoverFirst) =>
    `One server after the other is shut down and started again, replicas first.${failoverFirst ? ' Each master hands over to a replica before, if it has one.' : ''}`,
  watchLoss: (loss) =>
    shortLossName(loss).length <= 7 ? `Watch ${shortLossName(loss)} fail` : 'Watch that loss',
  inside: 'Watch from inside',
  preparing: 'Preparing the run …',
  failed: (error) => `A run failed, so some results are missing: ${error}`,
  resume: 'Run more',
  runs: (count) => counted(count, 'run'),
  watch: 'Watch it',
  typical: 'Watch the typical run',
  worst: 'Watch the worst run',
  both: 'Watch both side by side',
  running: (done, wanted) => `${number(done)} of ${number(wanted)} runs`,
  stop: 'Stop',
  outages: 'Seconds without service. Each dot is a run; click one to watch it.',
  never: 'never',
  choose: 'Lose other servers together',
  change: 'Try another timeout or version',
  changeHelp: 'Each measured loss then shows both results.',
  timeout: (setting) => `${setting} (ms)`,
  then: 'With that timeout',
  assumed: 'Assumed:',
  guessed: 'Guessed:',
  toBeSure: 'To be sure, add the output of',
  more: 'Paste more',
  moreLead: 'This is added to what you have pasted. A prompt line above it says whose output it is.',
  add: 'Add it',
  pasted: {
    effects: {
      added: 'Added to what you pasted before.',
      updated: 'This replaced the older output. The rest is kept.',
      edited: 'The text is changed.',
      replaced: 'This is another deployment. It replaced the one before.',
      alone: 'Only the last text is shown.',
    },
    add: 'Add it instead',
    alone: 'Show it alone',
    undo: 'Undo',
  },
  cancel: 'Cancel',
  assumptions: (count) => counted(count, 'assumption'),
  notUsed: 'Not used',
  ticked: {
    suspected: 'Choose the dead',
    down: 'Choose the dead',
    stuck: 'Choose those that cannot take over',
    unsynced: 'Choose those not in sync',
    'no-failover': 'Choose those that may not be promoted',
    'not-counting': 'Choose those that do not count the dead',
    'not-watching': 'Choose those that no longer watch it',
  },
  yes: 'yes',
  no: 'no',
  between: (min, max) => `Expected a whole number from ${number(min)} to ${number(max)}.`,
  places: 'Hosts and zones',
  server: 'Server',
  host: 'Host',
  zone: 'Zone',
  pattern: 'Pattern for zones',
  patternHelp: 'Write a name or an address with * for the part that names the zone: cache-*-0, 10.0.*.0.',
  wrongPattern: 'This pattern cannot be read. It needs one * or one group in brackets.',
  placeOf: (what, server) => `${what === 'host' ? 'Host' : 'Zone'} of ${server}`,
};
