// Taking a run or a comparison along, in English.
import type { TakeAlongTexts } from '../texts/panels/takeAlong.ts';
import type { RoleNoun } from './roleNoun.ts';

export const takeAlong = (roleNoun: RoleNoun): TakeAlongTexts => ({
  exports: {
    format: 'Format',
    formats: {
      picture: ['Picture', 'A PNG of what is on the screen.'],
      report: ['Report', 'The verdict, what each loss would do, the fix and the findings, as a web page.'],
      markdown: ['Report as Markdown', 'The verdict, what each loss would do, the fix and the findings.'],
      script: ['Script of the fix', 'It sends the commands to your servers. Read it before you run it.'],
      loss: ['Transcript of the first loss', 'npx hashslot run FILE plays that loss.'],
      transcript: ['Transcript', 'npx hashslot run FILE replays it to the same hash.'],
      settings: ['Settings', 'The lines for redis.conf, and for sentinel.conf if there are sentinels.'],
      compose: ['compose.yaml', 'The same deployment with real servers, for docker compose.'],
      commands: ['Commands and replies', 'What you and the buttons have sent, as a terminal shows it.'],
      ledger: ['Writes as CSV', 'A row for each write, with what became of it.'],
      notes: ['Notes as text', 'Every event of the run, with its time.'],
      notesJson: ['Notes as JSON', 'Every event of the run, one JSON object a line.'],
    },
    copy: 'Copy',
    copied: 'The text is on the clipboard.',
    save: 'Download',
    needsNames: 'It needs their real addresses, so tick the box above first.',
  },
  copyPicture: 'Copy picture',
  drawing: 'Making the picture …',
  pictureCopied: 'The picture is on the clipboard.',
  pictureSaved: (file) => `This browser does not copy pictures, so it was saved as ${file}.`,
  titlePlaceholder: 'Your title',
  titleField: (maxLength) => `Your title, up to ${maxLength} characters`,
  copySettings: (letter) => `Copy ${letter}’s settings`,
  settingsCopied: (letter, files) =>
    `The lines of ${letter} for ${files.join(' and ')} are on the clipboard.`,
  comments: {
    only: (names) => `Only on ${names.join(', ')}:`,
    defaults: 'All other settings have their default values.',
    incomplete: 'Passwords are replaced, and settings that name your servers are left out. Keep your own.',
    replicas: `On each replica, with the address of your ${roleNoun.master}:`,
    address: `Replace 127.0.0.1 6379 with the address of your ${roleNoun.master}.`,
    clients: 'Set the timeouts and retries of clients in your client library.',
  },
  whichSide: 'A figure or a text has one side:',
  ofSide: (label, letter) => `${label} (side ${letter})`,
  oneSide: 'The file has only side A. Both sides together are too large for one file.',
  identity: 'Seed and hash',
  seconds: (seconds) => `${seconds} s`,
  worldsAt: (clock) => `One run of each world, at ${clock}`,
  source: (versions) => `A simulation of ${versions} · hashslot`,
});
