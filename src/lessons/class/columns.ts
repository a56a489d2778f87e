// What a column of a class list holds, by its heading in English or Korean.
// Boundary: any other heading is unknown, and its column is ignored.

const OWNER = '(?:students?|learners?|pupils?|participants?|legal|official|학생|수강생|학습자|한글|국문)?';
const FIRST = '(?:first(?:names?)?|givennames?|forenames?)';
const LAST = '(?:last(?:names?)?|familyname|surname)';

/** The pattern of each column's heading, without spaces and signs. The first that fits counts. */
const headings = {
  first: `${OWNER}${FIRST}|name(?:first|given)|이름firstname`,
  last: `${OWNER}(?:${LAST}|성|성씨)|name(?:last|family)`,
  name: `${OWNER}(?:(?:full|display|sortable)?names?|${FIRST}(?:and)?${LAST}|${LAST}(?:and)?${FIRST}|이름|성명|성함|전체이름|명)?|nameof(?:the)?student`,
  seed: 'seed|시드',
  number: 'no|nr|num|number|#|(?:roll|seat|list)(?:no|number)?|번호|번|출석번호',
  serial: '순번|연번|순',
  studentNumber: '(?:student|pupil)(?:no|number|#)|학생번호',
  id: '(?:student|sis|sisuser|user|orgdefined)?id(?:number)?|학번|아이디',
  role: 'roles?|역할|구분|신분',
} as const;

export type Column = keyof typeof headings;

const patterns = Object.entries(headings).map(
  ([column, words]) => [column as Column, new RegExp(`^(?:${words})$`)] as const,
);

/**
 * Returns the column that a heading names, or null. It may be in two languages, or have a remark in brackets:
 * "성명(Name)", "Name (English)".
 */
export function columnOf(heading: string): Column | null {
  const text = heading.slice(0, 200).toLowerCase();
  const words = [text, ...text.split(/[(/[\n]/, 1)].map((each) => each.replaceAll(/[^\p{L}\d#]/gu, ''));
  const fitting = words.flatMap((word) => patterns.filter(([, pattern]) => word && pattern.test(word)));
  return fitting[0]?.[0] ?? null;
}
