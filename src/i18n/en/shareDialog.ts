// The dialogs for sharing, in English.
import type { ShareDialogTexts } from '../texts/panels/shareDialog.ts';
import { count, number } from './format.ts';

export const shareDialog: ShareDialogTexts = {
  title: 'Share this run',
  what: (clock, actions, seed) =>
    `This run at ${clock}: seed ${seed}, ${count(actions, 'action', 'actions')}. It is the same run, to the bit, wherever it is opened.`,
  computing: 'Making the link …',
  hash: (hash, rules) => `Hash ${hash}, rules ${rules}`,
  names: 'Share the names and addresses of my servers',
  keep: {
    names: 'Share the names and addresses of my servers, and their passwords',
    passwords: 'Share the passwords',
  },
  replaced: 'Otherwise they are replaced. One in a mistyped command may be missed.',
  composeKeeps: 'compose.yaml always has the real passwords.',
  verdict: {
    loss: 'The link plays the loss that stops your cluster. The verdict, the other losses and the fix are only in the report.',
    servers: 'The link has your servers, but not the verdict. That is in the report.',
  },
  local: 'This address only works on this computer. For others, use a published site.',
  figure: { make: 'Make a figure', hint: 'PNG, GIF, SVG or embed code, with your own headlines.' },
  link: {
    heading: 'Link',
    field: 'Link to this run',
    copy: 'Copy link',
    copied: 'The link is on the clipboard.',
    length: (characters) => `${number(characters)} characters`,
    long: 'Some programs cut links of more than 8,000 characters. A file is safer.',
    tooLong: 'This run has too many actions for a link. Save it as a file.',
    plays: 'Play when opened',
    oneBranch: (count) =>
      `A link has only what is on the screen. Save a file to keep all ${number(count)} branches.`,
  },
  lesson: {
    what: 'Link to',
    lesson: 'The lesson',
    run: 'This run, without the lesson',
    field: 'Link to this lesson',
    withoutRun: 'The link opens the lesson at its first step. It does not contain this run.',
    numbered: 'Students must enter their number first',
    long: 'Some programs cut links of more than 8,000 characters. The Markdown file is safer.',
  },
  file: {
    heading: 'File',
    save: 'Save as a file',
    saving: 'Saving the file',
    open: 'Open a file …',
    hint: 'A saved run or a transcript can also be dropped anywhere on the page, or pasted there as text.',
    oneBranch: 'The file has only the current branch. All branches together are too large for one file.',
  },
};
