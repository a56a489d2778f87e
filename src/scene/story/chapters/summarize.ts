// What a chapter says, with its figures, computed from its notes. Pure; i18n/chapters has the shape of the words.
import { keySlot } from '../../../engine';
import type { By, ChapterSummary, SummaryOf, SummaryType } from '../../../i18n/chapters';
import { commandText, replyText } from '../../../i18n/wire';
import type { Note, NoteType } from '../../run';
import type { Gathered, ChapterContext } from './chapter';
import { inOrder, isClientName } from '../../../engine/names';

type NoteOf<K extends NoteType> = Extract<Note, { readonly type: K }>;

const all = <K extends NoteType>({ notes }: Gathered, ...types: readonly K[]): NoteOf<K>[] =>
  notes.filter((note): note is NoteOf<K> => types.some((type) => type === note.type));
const has = ({ notes }: Gathered, type: NoteType): boolean => notes.some((note) => note.type === type);
/** Each name once, n2 before n10. */
const distinct = (names: readonly string[]): string[] => [...new Set(names)].toSorted(inOrder);
const first = ({ notes }: Gathered): Note => notes[0] as Note;

const byWhom = (note: Note, { scripted }: ChapterContext): By =>
  'by' in note && note.by === 'chaos' ? 'chaos' : scripted.has(note.at) ? 'world' : 'you';

type Summarize<K extends SummaryType> = (
  chapter: Gathered,
  world: ChapterContext,
) => Omit<SummaryOf<K>, 'type'> | null;

const action: Summarize<'action'> = (chapter, world) => {
  const [note] = all(chapter, 'killed', 'unplugged', 'frozen', 'thawed', 'restarted');
  if (!note) return null;
  const did = note.type === 'restarted' && note.disk === 'empty' ? 'emptied' : note.type;
  return { did, who: distinct(chapter.notes.map(({ process }) => process)), by: byWhom(note, world) };
};

/** The masters that suspect it, by their own notes and by the reports of others. */
const suspected: Summarize<'suspected'> = (chapter) => {
  const held = all(chapter, 'pfail');
  const back = new Set(all(chapter, 'pfailCleared').map(({ process }) => process));
  const reported = all(chapter, 'failureReported').map(({ by }) => by);
  const named = distinct([...held.map(({ process }) => process), ...reported]);
  return {
    node: chapter.about,
    by: named.filter((name) => chapter.masters.has(name) && !back.has(name)),
    silence: held[0]?.silence ?? 0,
  };
};

const failed: Summarize<'failed'> = (chapter) => ({
  node: chapter.about,
  have: Math.floor(chapter.masters.size / 2) + 1,
  masters: chapter.masters.size,
});

const election: Summarize<'election'> = (chapter) => {
  const started = all(chapter, 'electionStarted').at(-1);
  const scheduled = all(chapter, 'electionScheduled').toSorted((a, b) => a.delay - b.delay)[0];
  const node = (started ?? scheduled)?.process ?? chapter.about;
  const counted = all(chapter, 'voteCounted');
  const yes = distinct(counted.map(({ from }) => from));
  const refused = all(chapter, 'voteRefused').map(({ process }) => process);
  const need = started?.needed ?? 0;
  const answered = new Set([...yes, ...refused, node, chapter.about]); // the failed master is not asked
  return {
    node,
    step: !started
      ? 'waits'
      : has(chapter, 'electionExpired')
        ? 'expired'
        : yes.length >= need
          ? 'won'
          : 'asks',
    delay: scheduled?.delay ?? 0,
    yes,
    need,
    unanswered: [...chapter.masters].filter((name) => !answered.has(name)),
  };
};

const lead: Summarize<'lead'> = (chapter) => {
  const heard = all(chapter, 'leaderVoteReceived');
  const voters = all(chapter, '+vote-for-leader').filter((vote) => vote.for === chapter.about);
  const yes = distinct([...voters.map(({ process }) => process), ...heard.map(({ from }) => from)]);
  return {
    node: chapter.about,
    yes,
    need: heard[0]?.needed ?? 0,
    step: has(chapter, '+elected-leader')
      ? 'won'
      : has(chapter, '-failover-abort-not-elected')
        ? 'expired'
        : 'asks',
  };
};

/** The page gets only some notes of a reshard, so the slots cannot be counted here. */
const moved: Summarize<'moved'> = (chapter) => {
  const opened = all(chapter, 'slotOpened');
  const assigned = all(chapter, 'slotsAssigned').map(({ owner }) => owner);
  const from = opened.filter(({ how }) => how === 'migrating').map(({ process }) => process);
  const to = opened.filter(({ how }) => how === 'importing').map(({ process }) => process);
  return {
    from: distinct(from),
    to: distinct(to.length > 0 ? to : assigned),
    done: has(chapter, 'operatorDone') || has(chapter, 'slotClosed'),
  };
};

const asked: Summarize<'asked'> = (chapter) => {
  const note = first(chapter);
  if (note.type !== 'command') return null;
  const [verb = '', key] = note.argv;
  const isClient = isClientName(note.process);
  const reply = all(chapter, 'reply').at(-1);
  return {
    who: note.process,
    command: commandText(note.argv),
    slot: isClient && key !== undefined && !/^(?:PING|CLUSTER|INFO)$/i.test(verb) ? keySlot(key) : null,
    reply: reply ? replyText(reply.reply) : null,
  };
};

const redirected: Summarize<'redirected'> = (chapter) => {
  const note = all(chapter, 'redirected')[0];
  return note ? { by: note.process, to: note.to, how: note.how, slot: note.slot } : null;
};

const followed: Summarize<'followed'> = (chapter) => {
  const found = all(chapter, 'foundMaster')[0];
  const told = all(chapter, 'redirected')[0];
  const went = all(chapter, 'redirectFollowed')[0];
  const client = (found ?? went ?? all(chapter, 'slotTableUpdated')[0])?.process ?? '';
  return { client, by: found?.from ?? told?.process ?? null, to: chapter.about };
};

const summarizers: { readonly [K in SummaryType]: Summarize<K> } = {
  action,
  suspected,
  failed,
  election,
  lead,
  moved,
  asked,
  redirected,
  followed,
  did: () => ({}),
  loaded: (chapter) => {
    const note = all(chapter, 'loaded')[0];
    return note && note.keys > 0 ? { node: note.process, from: note.from, keys: note.keys } : null;
  },
  ended: (chapter) => {
    const note = all(chapter, 'exited')[0];
    return note ? { node: note.process, how: note.how } : null;
  },
  cut: (chapter, world) => {
    const note = all(chapter, 'cut')[0];
    if (!note) return null;
    const { from, to, oneWay } = note;
    return { from, to, oneWay, by: byWhom(note, world) };
  },
  healed: (chapter, world) => ({ by: byWhom(first(chapter), world) }),
  heardAgain: ({ about }) => ({ node: about }),
  standsNot: (chapter) => {
    const note = all(chapter, 'electionRefused')[0];
    return note ? { node: note.process, why: note.why } : null;
  },
  promoted: ({ about }) => ({ node: about }),
  replaced: (chapter) => {
    const note = all(chapter, 'demoted', 'becameReplica')[0];
    return { node: chapter.about, master: note?.master ?? null };
  },
  minority: (chapter) => ({
    nodes: distinct(all(chapter, 'pfail', 'clusterDown').map(({ process }) => process)),
    refuses: has(chapter, 'clusterDown'),
  }),
  uncovered: (chapter) => ({ nodes: distinct(all(chapter, 'clusterDown').map(({ process }) => process)) }),
  ordered: (chapter) => {
    const note = all(chapter, 'manualFailoverStarted')[0];
    return note
      ? {
          node: note.process,
          master: note.master,
          how: note.how,
          timedOut: has(chapter, 'manualFailoverTimedOut'),
        }
      : null;
  },
  missed: (chapter) => ({
    node: chapter.about,
    by: distinct([
      ...all(chapter, '+sdown').map(({ process }) => process),
      ...all(chapter, 'downReported').map(({ by }) => by),
    ]),
  }),
  down: (chapter) => {
    const note = all(chapter, '+odown').at(-1);
    return note ? { node: note.about, have: note.count, quorum: note.quorum } : null;
  },
  chosen: (chapter) => {
    const note = all(chapter, '+selected-slave')[0];
    return note
      ? {
          by: note.process,
          node: note.about,
          done: has(chapter, '+promoted-slave') || has(chapter, 'becameMaster'),
        }
      : null;
  },
  noneChosen: ({ about }) => ({ by: about }),
  told: (chapter) => {
    const note = all(chapter, '+switch-master')[0];
    return note ? { from: note.from, to: note.to } : null;
  },
  tilt: ({ about }) => ({ node: about }),
  master: ({ about }) => ({ node: about }),
  follows: (chapter) => {
    const note = all(chapter, 'becameReplica', 'replicates', 'replicaMigrated')[0];
    return note
      ? { node: note.process, from: note.type === 'replicaMigrated' ? note.from : null, master: note.master }
      : null;
  },
  copied: (chapter) => {
    const note = all(chapter, 'fullResync')[0];
    return note
      ? { node: note.process, master: note.master, bytes: note.bytes, done: has(chapter, 'replicaLinkUp') }
      : null;
  },
  lost: (chapter) => {
    const note = all(chapter, 'writeLost')[0];
    return note ? { by: note.by, why: note.why } : null;
  },
  joined: (chapter) => ({ node: chapter.about, done: has(chapter, 'met') }),
  forgotten: ({ about }) => ({ node: about }),
  reset: (chapter) => {
    const note = all(chapter, 'nodeReset')[0];
    return note ? { node: note.process, how: note.how } : null;
  },
  answered: (chapter) => {
    const note = all(chapter, 'reply')[0];
    return note
      ? { from: note.from, text: replyText(note.reply), isError: note.reply.type === 'error' }
      : null;
  },
  stale: (chapter) => {
    const note = all(chapter, 'staleRead')[0];
    return note ? { from: note.from, key: note.key, behind: note.behind } : null;
  },
  refused: (chapter) => {
    const note = all(chapter, 'clientError')[0];
    return note ? { from: note.from, error: note.error } : null;
  },
  fault: ({ about }) => ({ rule: about }),
};

/** The table has a function for each type, but the compiler cannot follow that. */
export function summarize(chapter: Gathered, world: ChapterContext): ChapterSummary | null {
  const { type } = chapter;
  const told = (summarizers[type] as Summarize<typeof type>)(chapter, world);
  return told && ({ type, ...told } as ChapterSummary);
}
