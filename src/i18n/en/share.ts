// Handing a run on, in English.
import { PICTURE } from '../../runs/transcript/fileKinds.ts';
import type { ShareTexts } from '../texts/panels/share.ts';
import type { LineHint, NotTextReason } from '../../runs/share/refusal.ts';
import { count, number } from './format.ts';

function notText(reason: NotTextReason): string {
  switch (reason.why) {
    case 'encoding':
      return `It is not ${reason.name}. Save it as UTF-8, or a spreadsheet as “CSV UTF-8”.`;
    case 'notText':
      return reason.likely === PICTURE
        ? 'It is a picture, which holds no transcript. Use the link, code or text that it was made from.'
        : `It is ${reason.likely}. Save it as plain text.`;
  }
}

function hint({ line, why, what, more, within, instead }: LineHint): string {
  const neverRan = `Line ${line}${more ? ` and ${more} more` : ''} never ran`;
  switch (why) {
    case 'command':
      return `The command in line ${line} failed: “${what}”.`;
    case 'operator':
      return `The operator of line ${line} stopped: “${what}”.`;
    case 'mark':
      return `The mark in line ${line} already shows the action of line ${what}. Let time pass between them, as with run for=500ms.`;
    case 'missed':
      return `Line ${line} waited ${within} for “${what}”, which did not happen.${instead ? ` Here, write until=${instead}.` : ''}`;
    case 'behind':
      return `${neverRan} within the transcript: line ${what} still held the terminal.`;
    case 'unclosed':
      return `${neverRan}: a quote, block or here-document is not closed.`;
    case 'late':
      return `${neverRan}: the transcript ends at ${what}.`;
    case 'outputBuffer':
      return 'Messages pile up for a subscriber. Unlike on a real server, they count towards neither maxmemory nor client-output-buffer-limit.';
    case 'outputLimit':
      return `client-output-buffer-limit for ${what} has no effect on simulated clients.`;
    case 'remark':
      return `Line ${line} sends “${what}” as a part of the command. A comment needs a line of its own.`;
    case 'show':
      return `Line ${line} sends ${what} as a part of the command, because it is not the last word.`;
    case 'quote':
      return `Line ${line} sends ${what} as it is. Only " and ' hold words together.`;
    case 'dash':
      return `Line ${line} sends ${what} as it is. Options begin with -.`;
    case 'ignored':
      return `${what} in line ${line} changes nothing in this world.`;
    case 'masterauth':
      return `${what} does not match requirepass. Real replicas would never sync. These start in sync, but cannot reconnect.`;
    case 'blank':
      return `Line ${line} sends an invisible character, ${what}.`;
  }
}

export const share: ShareTexts = {
  file: {
    drop: 'Drop the file to open its run',
    refused: (name) => `${name || 'The pasted text'} cannot be opened. Your run has not changed.`,
  },
  assumed: 'Assumed, because the pasted text does not say:',
  copyThis: 'The browser did not allow copying. Here is the text:',
  banner: {
    withoutVerdict:
      'This link has the servers of a pasted cluster, but not the verdict on them. That is in its report.',
    rules: (made, today) =>
      `This run was made under rules ${made} of Hashslot and is computed under rules ${today}.`,
    differs: 'Its hash differs: this may not be the run that was saved.',
    otherTranscript:
      'This transcript does not match the hash in its first line. It was changed, or made with another version of Hashslot.',
    idle: ({ number: place, text, missing }) =>
      `Action ${number(place)} of this run does nothing: “${text}”, but there is no ${missing}.`,
    changed: 'This run does not match its saved hash: it was changed after it was shared.',
  },
  refused: {
    title: 'This link cannot be opened',
    nothingRan: 'Its run was not started.',
    instead: 'Open this instead',
    usual: 'The default cluster',
  },
  why: (refusal) => {
    switch (refusal.why) {
      case 'cutShort':
        return refusal.need > 0
          ? `Its end is missing: ${number(refusal.have)} of ${number(refusal.need)} characters arrived. Ask for the whole link, or for the run as a file.`
          : 'Its end is missing. Ask for the whole link, or for the run as a file.';
      case 'damaged':
        return 'It is damaged: its checksum does not match. Ask for it again.';
      case 'unknownCodec':
        return `This page does not know its format (${refusal.codec}). It may come from a newer Hashslot.`;
      case 'noUnpacking':
        return 'It is compressed, and this browser cannot unpack it. A newer browser can.';
      case 'noTranscript':
        return 'This code holds no transcript. Open the scenario or the file that it names.';
      case 'severalFigures':
        return `It has ${refusal.count} figures. Open one at a time.`;
      case 'notARun':
        return 'It is not a Hashslot run. Such a file ends in .hashslot.json, or is a transcript that begins like this: cluster masters=3.';
      case 'notText':
        return notText(refusal.reason);
      case 'unreadable':
        return 'The browser could not read it. Folders cannot be opened.';
      case 'wrongJson':
        return `It stops being JSON at line ${refusal.line}, column ${refusal.column}.`;
      case 'wrongLine':
        return `Line ${refusal.line}, column ${refusal.column}, “${refusal.text}”: ${refusal.expected}.`;
      case 'tooLarge':
        return `It has more than ${number(refusal.limit / 1024)} kB, which is the limit.`;
      case 'tooManyActions':
        return `It has ${number(refusal.count)} actions. The limit is ${number(refusal.limit)}.`;
      case 'tooManyNodes':
        return `It has ${number(refusal.count)} nodes. The limit is ${number(refusal.limit)}.`;
      case 'wrongValue':
        return `It says ${refusal.field} = ${refusal.value || 'nothing'}. Allowed: ${refusal.allowed}.`;
      case 'wrongAction':
        return `Its action ${number(refusal.number)} is not valid: “${refusal.text}”, ${refusal.expected}.`;
    }
  },
  transcript: {
    computing: 'Carrying out the transcript …',
    hint,
    more: (rest) => `${count(rest, 'more line is', 'more lines are')} like that.`,
  },
};
