import { isLessonLink } from './query.ts';

/** With this parameter in its address, a lesson begins only when the student has entered a number. */
export const NUMBERED = 'numbered';

/** The address of the page at which a class begins a lesson. `id` is its name, or its link. A language in `page` stays. */
export function lessonAddress(page: string, id: string, isNumbered: boolean): string {
  const isOwn = isLessonLink(id);
  const language = /(?<=[?&])lang=[\w-]+/.exec(page.split('#')[0] ?? '') ?? [];
  const query = [...(isOwn ? [] : [`lesson=${id}`]), ...language, ...(isNumbered ? [NUMBERED] : [])].join(
    '&',
  );
  return `${page.split(/[?#]/)[0]}${query && `?${query}`}${isOwn ? `#${id}` : ''}`;
}
