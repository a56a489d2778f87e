// Tells one's own lessons apart in handed-in links, where they have no name. Source: docs/class.md.
// Boundary: released links contain the result, so what goes into it must not change.
import { crc32 } from '../../runs/share/crc32.ts';
import type { Lesson } from '../lesson.ts';

/**
 * Returns a checksum of a lesson's worlds, events, questions, answers and goals. Other text, and all white
 * space, may change. Pass the lesson as written, not rotated.
 */
export function fingerprintOf({ parts, rotation = [] }: Lesson): string {
  const texts = parts.flatMap(({ world, steps }) => [
    world.lines.join(''),
    ...steps.flatMap(({ does, question, challenge, level }) => [
      does?.lines.join('') ?? '',
      question?.text ?? '',
      ...(question?.answers.map(({ text, isRight }) => `${isRight ? '*' : '-'}${text}`) ?? []),
      (challenge ?? level)?.goal.map(({ text }) => text).join(',') ?? '',
    ]),
  ]);
  const text = [...texts, ...rotation.map(String)].join('|').normalize('NFC').replaceAll(/\s+/g, '');
  return crc32(new TextEncoder().encode(text)).toString(36);
}
