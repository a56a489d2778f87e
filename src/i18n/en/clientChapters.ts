// What chapters say of a client that finds the new master, or gets no answer.
import type { SummaryOf } from '../chapters';

export const followed = {
  title: ({ to, isBarred, isWaiting }: SummaryOf<'followed'>) =>
    isBarred
      ? `A cut keeps a client from following to ${to}`
      : isWaiting
        ? `A client is sent to ${to}`
        : 'Clients follow',
  line: ({ by, to, isRedirect }: SummaryOf<'followed'>) =>
    isRedirect
      ? `${by} redirected a client to ${to}.`
      : `A client learned from ${by} that ${by === to ? 'it' : to} is the master now.`,
};

export const unanswered = {
  timeout: 'The client gave up waiting for an answer.',
  closed: 'The connection closed without an answer.',
  refused: 'The connection was refused.',
  unreachable: 'The client got no answer and gave up.',
};
