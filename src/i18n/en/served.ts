// What the page says while it shows the run of `hashslot serve`, and of real programs in any run.
import type { ServedTexts } from '../texts/panels/served.ts';
import { count, number } from './format.ts';

export const served: ServedTexts = {
  mark: { live: 'Live', behind: 'Behind', goLive: 'Go live', ended: 'Ended', tooLong: 'Not live' },
  catchingUp: {
    headline: 'Catching up with the servers',
    ofCopy: 'Catching up with this run',
    ofComparison: 'Opening the comparison',
    reading: (percent) =>
      `The file is read first: ${percent} % done. The picture is still that of the run before.`,
    line: (at, now) => `At ${at} of ${now}. What you see is still the past.`,
  },
  over: {
    ended: 'The servers have ended. You can still look back and share the run.',
    missed: 'The servers have ended. This run stops where you left it, so later commands are missing.',
    tooLong:
      'This session is too long to follow, or one of its commands has more than 16 MiB. The servers go on; start hashslot serve again to watch them.',
    absent: 'No servers run at this address. Start hashslot serve, and open the address that it prints.',
  },
  notSent: {
    past: 'Nothing was sent: you are looking back, and the servers have gone on.',
    behind: 'Nothing was sent: this tab was still catching up with the servers.',
    over: 'Nothing was sent: this page no longer follows the servers.',
  },
  repointed: (master) =>
    `Service is now measured at ${master}. This does not move your program: give it that address yourself.`,
  programs: {
    heading: 'Connected programs',
    waiting: 'No program has connected yet.',
    unnamed: 'without a name',
    connections: (n) => (n === 0 ? 'disconnected' : count(n, 'connection', 'connections')),
    counts: (commands, redirects, errors) =>
      [
        count(commands, 'command', 'commands'),
        ...(redirects > 0 ? [count(redirects, 'redirect', 'redirects')] : []),
        ...(errors > 0 ? [count(errors, 'error', 'errors')] : []),
      ].join(' · '),
    more: (n) => `and ${count(n, 'more name', 'more names')}`,
    stalled: (n, servers) =>
      `${n === 1 ? 'One connection still waits' : `${number(n)} connections still wait`} for ${servers.length > 1 ? `${servers.length} servers` : servers.join('')}.`,
    refused: (n, replicas) =>
      `${n === 1 ? 'One connection still uses' : `${number(n)} connections still use`} ${replicas.length > 1 ? `${replicas.length} replicas, which refuse` : `${replicas.join('')}, which refuses`} ${n === 1 ? 'its' : 'their'} writes.`,
    errorReplies: 'error replies',
    errorReply: 'error reply',
  },
  share: {
    copy: 'You share a copy; the servers go on.',
    data: 'The run has every command as it was sent, with its data.',
    names: 'It also has the names and addresses of the servers.',
    waiting: (at, now) =>
      `The copy is made when this tab has caught up with the servers. It is at ${at} of ${now}.`,
    earlier: (at, now) =>
      `This copy stands at ${at}, but the servers have reached ${now}. Later commands may be missing.`,
    present: 'Share the latest state',
    link: 'This link opens only on this computer, while hashslot serve runs. A file opens on any Hashslot page.',
    tooLarge: 'This file is too large for the page to open. hashslot run replays it.',
  },
};
