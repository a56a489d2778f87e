// Thirty links that a class has handed in: what each of them is, and that the command line and the page say the same.
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, describe, expect, test, vi } from 'vitest';
import { create } from '../../engine/index.ts';
import type { ClassTexts } from '../../i18n/index.ts';
import { classTexts } from '../../i18n/en/class.ts';
import { classTexts as korean } from '../../i18n/ko/class.ts';
import { wrongIn } from '../../i18n/testdata/wrong.ts';
import { OWN, handedInAddress } from '../class/handedIn.ts';
import type { Task } from '../class/handedIn.ts';
import { fingerprintOf } from '../class/fingerprint.ts';
import { parseLesson } from '../format/parse.ts';
import { linksIn } from '../class/pasted.ts';
import { engineOver } from '../play/replay.ts';
import { rubricOf } from '../rubric.ts';
import { cellsOf } from '../class/classTable.ts';
import { judge } from '../class/verdict.ts';
import type { Row } from '../class/verdict.ts';
import { printLessonLink } from '../../runs/share/codec.ts';
import { RULES } from '../../runs/share/rules.ts';
import { printLink } from '../../runs/share/codec.ts';
import type { SharedRun } from '../../runs/share/run.ts';
import { isMistake, parseTranscript, runTranscript } from '../../runs/transcript/index.ts';
import { createMainThreadEngine } from '../../worker/page/mainThreadEngine.ts';
import { check } from './check.ts';
import { argumentsOf } from '../../node/cli/command.ts';
import { commands } from '../../node/cli/commands.ts';

const folder = mkdtempSync(join(tmpdir(), 'hashslot-class-'));
afterAll(() => rmSync(folder, { recursive: true }));
afterEach(() => vi.restoreAllMocks());

const LESSON = `# Down (1 minute)

\`\`\`world
cluster masters=3 replicas=1 seed=7
run until=1s
\`\`\`

? n1 dies. What do the others know?
- all of it
- * nothing yet {n1 dead}

\`\`\`do
kill n1
run for=200ms
\`\`\`

## Get it back

\`\`\`do
kill n1
run for=200ms
\`\`\`

\`\`\`goal
n1 up, n2 up
\`\`\`

\`\`\`solution
restart n1
\`\`\`
`;
const PAGE = 'https://hashslot.example/class/';
const view = { playing: false, speed: 1, director: true, selection: null, panels: [] };
const BEGINNING = 'cluster masters=3 replicas=1\nrun until=1s\nkill n1\nrun for=200ms\n';

interface Student {
  readonly seed: number;
  readonly does?: string;
  readonly beginning?: string;
  readonly change?: (run: SharedRun) => SharedRun;
  readonly task?: Partial<Task> | null;
}

/** What the page gives to a student who has done this. */
async function linkOf({
  seed,
  does = 'restart n1',
  beginning = BEGINNING,
  ...more
}: Student): Promise<string> {
  const script = parseTranscript(beginning + does);
  if (isMistake(script)) throw new Error(script.message);
  const finished = runTranscript(script, {
    create: ({ config }, listener) => create(config, seed, { listener }),
    seed,
  });
  if (isMistake(finished)) throw new Error(finished.message);
  const { triple, hash } = finished;
  const run = { ...triple, rules: RULES, at: triple.end, hash, view };
  const task = { lesson: 'down', version: 1, part: 2, said: [1], number: seed, by: `b${seed}`, ...more.task };
  const link = handedInAddress(PAGE, task, (await printLink(more.change?.(run) ?? run)) ?? '');
  return more.task === null ? link.replace(/\?.*#/, '#') : link;
}

const careful = (ms: number): string => `restart n1\nrun for=${ms}ms\nnode n1 PING`;
const right = (seed: number): Student => ({ seed, does: careful(100 + seed) });

const handed: readonly (readonly [name: string, student: Student, cells: string, cut?: number])[] = [
  ...Array.from(
    { length: 12 },
    (_, i) => [`Student ${i + 1}`, right(i + 1), `reached|1 of 1|2|${i + 1}|`] as const,
  ),
  ['Ada, in one step', { seed: 13 }, 'reached|1 of 1|1|13|'],
  ['Grace, in one step, too', { seed: 14 }, 'reached|1 of 1|1|14|'],
  ['predicted wrong', { ...right(15), task: { said: [0] } }, 'reached|0 of 1|2|15|'],
  ['predicted nothing', { ...right(16), task: { said: [null] } }, 'reached|0 of 1|2|16|'],
  ['did nothing', { seed: 17, does: 'run for=1s' }, 'not reached|1 of 1|0|17|'],
  ['lost another', { seed: 18, does: 'restart n1\nkill n2' }, 'not reached|1 of 1|2|18|'],
  ['stopped too early', { seed: 19, does: 'run for=300ms\nkill n3' }, 'not reached|1 of 1|1|19|'],
  ['the link of row 3', right(3), 'reached|1 of 1|2|3|the same run as row 3'],
  ['row 4 with a new number', { seed: 20, does: careful(104) }, 'reached|1 of 1|2|20|the same run as row 4'],
  ['the number of row 5', { seed: 5, does: careful(333) }, 'reached|1 of 1|2|5|the same number as row 5'],
  ['an invented number', right(77), 'reached|1 of 1|2|77|this number was not given out'],
  ['cut short', right(21), '|||21|the link was cut short', 60],
  ['cut within its head', right(22), '|||22|the link was cut short', 5],
  ['another lesson', { ...right(23), task: { lesson: 'lost' } }, '|||23|another lesson: lost, part 2'],
  [
    'another part',
    { ...right(24), task: { part: 1 } },
    'no task|1 of 1|3|24|another lesson or part than the others (down)',
  ],
  ['shared, not handed in', { ...right(25), task: null }, '||||a run that belongs to no lesson'],
  [
    'an easier world',
    { ...right(26), beginning: BEGINNING.replace('masters=3', 'masters=4') },
    'not reached|1 of 1|2|26|begins in another world than the task',
  ],
  [
    'a changed link',
    { ...right(27), change: (run) => ({ ...run, at: run.at + 5000 }) },
    'reached|1 of 1|2|27|does not match its hash: the link was changed',
  ],
];

const lessonFile = join(folder, 'down.md');
writeFileSync(lessonFile, LESSON);

/** As a teacher has it: a form's table, some of it from a mail that breaks lines, or from a chat with the name above the link. */
async function collected(): Promise<string> {
  const lines = await Promise.all(
    handed.map(async ([name, student, , cut], i) => {
      const whole = await linkOf(student);
      const link = cut === undefined ? whole : whole.slice(0, whole.indexOf('#') + 1 + cut);
      if (i % 5 === 1 && cut === undefined) return `${name}:\n> ${link.replaceAll(/.{76}/g, '$&\n> ')}`;
      if (i % 5 === 2) return `${name}\n${link}`;
      if (i % 5 === 3) return `| ${name} | [my run](${link}) |`;
      if (i % 5 === 4) return `<li>${name} <a href="${link.replaceAll('&', '&amp;')}">here</a></li>`;
      return `${name}\t${link}`;
    }),
  );
  return `Number, link\n${lines.join('\n')}\n`;
}

function said(): { out: string } {
  const all = { out: '' };
  vi.spyOn(process.stdout, 'write').mockImplementation((words) => Boolean((all.out += String(words))));
  return all;
}

describe('thirty links of a class', async () => {
  const text = await collected();
  const file = join(folder, 'links.txt');
  writeFileSync(file, text);
  const argv = [file, '--lesson', lessonFile, '--numbers', '1..30'];
  const all = said();
  vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  const code = await check(argumentsOf(commands.check, [...argv, '--json']));
  const rows = all.out
    .trimEnd()
    .split('\n')
    .map((line) => JSON.parse(line) as Row);

  test('each has a row, with what stands beside it', () => {
    expect(code).toBe(0);
    expect(handed).toHaveLength(30);
    expect(rows).toHaveLength(30);
  });

  test.each(handed.map(([name, , cells], i) => [i + 1, name, cells] as const))(
    '%i: %s',
    (number, name, cells) => {
      const { beside, goal, predictions, actions, seed, remarks } = cellsOf(
        rows[number - 1] as Row,
        classTexts,
      );
      expect(beside).toContain(name.split(',')[0]);
      expect([goal, predictions, actions, seed, remarks].join('|')).toBe(cells);
    },
  );

  test('no remark has a hole or a wrong particle, in either language', () => {
    const remarks = (texts: ClassTexts): string[] =>
      rows.map((row) => cellsOf(row, texts).remarks).filter((text) => text !== '');
    expect(remarks(classTexts).flatMap((text) => wrongIn(text, 'en'))).toEqual([]);
    expect(remarks(korean).flatMap((text) => wrongIn(text, 'ko'))).toEqual([]);
    expect(new Set(remarks(korean)).size).toBe(new Set(remarks(classTexts)).size);
  });

  test('as a table for reading, and for a spreadsheet', async () => {
    const few = join(folder, 'few.txt'); // the second link is on several lines
    writeFileSync(few, text.split('\n').slice(0, 4).join('\n'));
    const table = said();
    await check(argumentsOf(commands.check, [few, '--lesson', lessonFile]));
    expect(table.out).toBe(
      'No.  Beside the link  Goal     Right predictions  Actions  Number  Remarks\n' +
        '1    Student 1        reached  1 of 1             2        1\n' +
        '2    Student 2                                             2       the link was cut short\n' +
        '\nDown\n' +
        'Question                           Right   No answer  Most chosen wrong answer\n' +
        'n1 dies. What do the others know?  1 of 1  0\n',
    );
    const csv = said();
    await check(argumentsOf(commands.check, [few, '--lesson', lessonFile, '--csv']));
    expect(csv.out.split('\n')[1]).toBe('1,Student 1,reached,1 of 1,2,1,');
  });

  test('the function that the page calls says the same', async () => {
    const lesson = parseLesson(LESSON);
    if (isMistake(lesson)) throw new Error(lesson.message);
    const found: Row[] = [];
    const course = {
      engine: engineOver(createMainThreadEngine()),
      versionsOf: (name: string) => (name === 'down' ? [rubricOf(lesson)] : []),
      numbers: { first: 1, last: 30 },
    };
    for await (const row of judge(linksIn(text), course)) found.push(row);
    expect(JSON.parse(JSON.stringify(found))).toEqual(rows);
  });
});

function fileOf(name: string, text: string): string {
  writeFileSync(join(folder, name), text);
  return join(folder, name);
}

/** What is printed for a list, on both streams. Columns are parted by |. */
async function checked(list: string, ...options: readonly string[]) {
  const all = said();
  const errors = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  await check(argumentsOf(commands.check, [fileOf('list.txt', list), ...options]));
  const lines = all.out.trimEnd().replaceAll(/ {2,}/g, '|').split('\n');
  return { lines, warnings: errors.mock.calls.join('') };
}

function fingerprintIn(text: string): string {
  const lesson = parseLesson(text);
  if (isMistake(lesson)) throw new Error(lesson.message);
  return fingerprintOf(lesson);
}

describe('a class with an own lesson', () => {
  const fingerprint = fingerprintIn(LESSON);
  const own = (seed: number, task: Partial<Task> = {}, does = careful(100 + seed)) =>
    linkOf({ seed, does, task: { lesson: OWN, fingerprint, ...task } });
  const OTHER = LESSON.replace('n1 up, n2 up', 'n2 up');

  test('who is missing, what the links note, and which answer was the most chosen wrong one', async () => {
    const list = [
      `Ada ${await own(1, { said: [0], leftAt: 1, part: 1 }, '')}`,
      `Ada ${await own(1, { said: [0], hasSeen: true })}`,
      `${await own(7, { said: [0], number: 2, formerNumber: 9, isAnew: true })} 10:40`,
      `Lin ${await own(4, { said: [null] })}`,
    ].join('\n');
    const names = fileOf('names.txt', 'No.,Name\n1,Ada\n2,Grace\n3,Lin\n4,Max\n');
    const options = ['--lesson', lessonFile, '--numbers', '1..8', '--names', names];
    expect((await checked(list.replace('\nhttps', '\n,https'), ...options)).lines.slice(1)).toEqual([
      '1|Ada|not reached|0 of 1|0|1|unfinished: handed in at step 1 of 2',
      '2|Ada|reached|0 of 1|2|1|looked at the solution; another link of the student in row 1',
      '3|10:40|reached|0 of 1|2|2|Grace, by the number; did the task without this number; began with number 9; ' +
        'began as a new student after earlier work in this browser',
      '4|Lin|reached|0 of 1|2|4|this number was given to Max',
      '|Max|4|nothing handed in',
      '|(number 5–8)|5–8|nothing handed in',
      '',
      'Down',
      'Question|Right|No answer|Most chosen wrong answer',
      'n1 dies. What do the others know?|0 of 3|1|all of it (2)',
    ]);
    const json = await checked(list, ...options, '--json');
    expect(json.lines.map((line) => JSON.parse(line) as Row)).toMatchObject(
      [false, true, false, false].map((solutionSeen) => ({ verdict: { solutionSeen } })),
    );
    expect(json.warnings).toContain('Max: nothing handed in');
    expect(JSON.parse((await checked(list, ...options, '--json', '--summary')).lines.join(''))).toMatchObject(
      {
        missing: { students: [{ name: 'Max', number: 4 }], numbers: [{ first: 5, last: 8 }] },
        lessons: [{ students: 3, questions: [{ right: 0, mostWrong: ['all of it'], mostWrongCount: 2 }] }],
      },
    );
  });

  test('a student without a number is not the student whose number is the seed of the lesson', async () => {
    const link = (await own(7)).replace('&no=7', '');
    const { lines } = await checked(link, '--lesson', lessonFile, '--names', fileOf('seven.txt', '7 Ada'));
    expect(lines.slice(1, 3)).toEqual([
      '1|reached|1 of 1|2|not found in your list of names; no number',
      '|Ada|7|no link found; see the rows whose student is unknown',
    ]);
  });

  test('a list that can be read in two ways gets a message, and no names', async () => {
    const list = `Week 3\n${await own(1)}\nAda\n${await own(2)}\nGrace`;
    const { lines, warnings } = await checked(list, '--lesson', lessonFile);
    expect(lines[2]).toBe('2|reached|1 of 1|2|2|unclear whose link this is (near Ada / Grace)');
    expect(warnings).toContain('Put each name on the same line as its link.');
  });

  test('work is marked by its own lesson only, as a file or as a link', async () => {
    const link = await own(1, {}, 'run for=1s');
    const other = fileOf('other.md', OTHER);
    expect((await checked(link, '--lesson', other)).lines[1]).toContain('not made with this lesson');
    expect((await checked(link)).lines[1]).toContain('cannot be judged without your own lesson');
    const given = `${PAGE}?numbered#${await printLessonLink(LESSON)}`;
    expect((await checked(link, '--lesson', other, '--lesson', given)).lines[1]).toBe(
      '1|not reached|1 of 1|0|1',
    );
  });

  test('where the number chooses the server, the goal is that of the student', async () => {
    const text = LESSON.replace('```world', 'rotate: n1 n2 n3\n\n```world');
    const task = { lesson: OWN, fingerprint: fingerprintIn(text) };
    const link = await linkOf({
      seed: 8,
      beginning: BEGINNING.replace('n1', 'n2'),
      does: 'restart n2',
      task,
    });
    expect((await checked(link, '--lesson', fileOf('case.md', text))).lines[1]).toBe('1|reached|1 of 1|1|8');
  });

  test('an older link is not marked by a lesson with another world, nor by one of two', async () => {
    const data = join(import.meta.dirname, '../testdata');
    const link = readFileSync(join(data, 'handed-own.link.txt'), 'utf8');
    const its = ['--lesson', join(data, 'own-lesson.txt')];
    expect((await checked(link, ...its)).lines[1]).toBe('1|reached|1 of 1|1|7');
    expect((await checked(link, '--lesson', lessonFile)).lines[1]).toContain('not made with this lesson');
    expect((await checked(link, ...its, '--lesson', lessonFile)).lines[1]).toContain(
      'not made with this lesson',
    );
  });

  test('the fingerprint in released links stays, whatever happens to prose and line ends', () => {
    expect(fingerprint).toBe('1w943et');
    expect(
      fingerprintIn(LESSON.replace('Get it back', 'Repair\n\nNew words.').replaceAll('\n', '\r\n')),
    ).toBe(fingerprint);
  });
});
