// Glossary terms in a lesson, and how far a student got, as the browser keeps it.
import { expect, test } from 'vitest';
import { readProgress } from '../student/progress.ts';
import { readPredictions } from '../navigation/stepState.ts';
import { markTerms, buildTermMatcher } from './glossaryTerms.ts';
import { glossaryOf } from '../../../i18n/glossary/glossaries.ts';

test('a word is explained at its first place, also in the plural; a sign in capitals only as it is written', () => {
  const terms = buildTermMatcher(glossaryOf({ language: 'en', terms: 'master' }));
  expect(markTerms('Two Replicas fail. A replica may fail: FAIL.', terms, new Set())).toEqual([
    'Two ',
    { term: 'replica', word: 'Replica' },
    's fail. A replica may fail: ',
    { term: 'fail', word: 'FAIL' },
    '.',
  ]);
});

test('Korean words are explained in front of their particles', () => {
  const terms = buildTermMatcher(glossaryOf({ language: 'ko', terms: 'master' }));
  expect(markTerms('n4가 마스터가 됐습니다.', terms, new Set())).toContainEqual({
    term: 'master',
    word: '마스터',
  });
});

test('anything else in the storage counts as no progress', () => {
  expect(readProgress('{"lost":3,"slots":"many"}')).toEqual({ lost: 3 });
  for (const text of [null, '', '[', 'null', '7']) expect(readProgress(text)).toEqual({});
});

test('predictions are kept by step, and whatever else is in the storage is ignored', () => {
  const kept = readPredictions('{"lost 2 7":1,"lost 3 7":"none"}');
  expect([...kept].map(([step, { chosen, phase }]) => [step, chosen, phase])).toEqual([
    ['lost 2 7', 1, 'asked'],
  ]);
  for (const text of [null, '', '[', 'null', '7']) expect(readPredictions(text).size).toBe(0);
});
