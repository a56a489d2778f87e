// The subject of the headline that is shown for each world. Whoever shows the headline sets it, and the stage reads it.
import { useLayoutEffect } from 'react';
import { createStore } from 'zustand';
import { wholeWorld } from '../../../story/headline/subject';
import type { Subject } from '../../../story/headline/subject';
import type { RunStores } from '../../store';

export const subjects = createStore<ReadonlyMap<RunStores, Subject>>()(() => new Map());

/** The same object, as long as the subject is the same. */
export const subjectIn = (stores: RunStores): Subject => subjects.getState().get(stores) ?? wholeWorld;

function setSubject(stores: RunStores, subject: Subject): void {
  if (JSON.stringify(subject) !== JSON.stringify(subjectIn(stores)))
    subjects.setState(new Map(subjects.getState()).set(stores, subject), true);
}

/** The stage has it before the headline is painted. Null keeps the last one. */
export function useSubject(stores: RunStores, subject: Subject | null): void {
  useLayoutEffect(() => void (subject && setSubject(stores, subject)), [stores, subject]);
  useLayoutEffect(() => () => setSubject(stores, wholeWorld), [stores]);
}

/** For the judge of screens, which checks that the picture shows all of it. */
export const subjectAttributes = ({ nodes, link, key, message }: Subject) => ({
  'data-subject': nodes.join(' '),
  'data-subject-link': link?.join(' '),
  'data-subject-key': key,
  'data-subject-message': message,
});
