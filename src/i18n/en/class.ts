// English: handing in a run, and the table of a class.
import type { ClassTexts } from '../class';

export const classTexts: ClassTexts = {
  handIn: {
    heading: 'Hand it in',
    copy: 'Copy link for your teacher',
    copied: 'The link is on the clipboard. It contains your run and your predictions, but no name.',
    tooLong: 'This run has too many actions for a link. Start the task again.',
    number: 'Your number',
    numberHelp: 'If your teacher has given you a number, start the task again with it.',
    wrongNumber: (most) => `Enter a whole number, 0 to ${most}.`,
    begin: 'Start again',
  },
  handed: {
    title: 'What your class has handed in',
    lead: 'Paste all links, with names beside them if you like. Each run is replayed here, in your browser.',
    links: 'Links',
    numbers: 'Numbers that you gave out',
    numbersHelp: 'Such as 1-30. Empty: any number.',
    wrongNumbers: 'Expected two numbers, such as 1-30.',
    none: 'There is no link in this text.',
    progress: (done, all) => `${done} of ${all} checked`,
    copy: 'Copy as table',
    copied: 'The table is on the clipboard. You can paste it into a spreadsheet.',
    open: 'Open this run',
    failed: 'The runs could not be replayed. Reload the page and try again.',
  },
  columns: {
    row: 'No.',
    beside: 'Beside the link',
    goal: 'Goal',
    predictions: 'Right predictions',
    actions: 'Actions',
    seed: 'Number',
    remarks: 'Remarks',
  },
  goal: { reached: 'reached', missed: 'not reached', unknown: 'cannot be judged', none: 'no task' },
  predictions: (right, all) => `${right} of ${all}`,
  unjudged: (verdict) => {
    switch (verdict.kind) {
      case 'refused':
        return verdict.refusal.why === 'cutShort' ? 'the link was cut short' : 'the link is damaged';
      case 'noLesson':
        return 'a run that belongs to no lesson';
      case 'unknownLesson':
        return `another lesson: ${verdict.lesson}, part ${verdict.part}`;
      case 'unknownVersion':
        return `cannot be judged without version ${verdict.version} of the lesson`;
      case 'tooLong':
        return 'longer than an hour';
      case 'broken':
        return 'cannot be replayed';
    }
  },
  remark: (remark) => {
    switch (remark.kind) {
      case 'copied':
        return `the same run as row ${remark.row}`;
      case 'sameSeed':
        return `the same number as row ${remark.row}`;
      case 'notOnList':
        return 'this number was not given out';
      case 'otherTask':
        return 'another lesson or part than the others';
      case 'otherWorld':
        return 'begins in another world than the task';
      case 'otherBeginning':
        return 'does not begin like the task';
      case 'otherHash':
        return 'does not match its hash: the link was changed';
      case 'otherMeaning':
        return 'made with a version of Hashslot that measured the goal differently';
      case 'otherRules':
        return 'made with another version of Hashslot, and may differ';
    }
  },
};
