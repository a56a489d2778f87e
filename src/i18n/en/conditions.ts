// The title and the line of the chapter on a server's condition, in English.
export const conditions = {
  busy: ['is busy with a long task', 'It answers nothing else meanwhile.'],
  loading: ['loads its data', 'It takes no reads or writes meanwhile.'],
  diskStalled: ['is held up by its stalled disk', 'It acknowledges no write meanwhile.'],
  overloaded: ['is overloaded', 'Requests queue up.'],
  outOfMemory: ['is out of memory', 'It has reached maxmemory, and refuses writes that need more.'],
  noReplicas: ['refuses writes', 'Fewer replicas keep up than min-replicas-to-write asks for.'],
  paused: ['pauses its clients', 'CLIENT PAUSE holds back their commands.'],
  writesPaused: ['pauses writes', 'CLIENT PAUSE holds back writes. Reads on other connections can go on.'],
  awaitsReplicas: [
    'waits for its replicas before it shuts down',
    'It holds back writes until they have confirmed everything, at most for shutdown-timeout.',
  ],
} as const;

/** The title and the line for a server whose process is about to end. */
export const endings = {
  saves: ['is shutting down', 'It saves its data first, and answers no more requests.'],
  exits: ['is shutting down', 'It answers no more requests.'],
  crashes: ['is crashing', 'It answers no more requests.'],
} as const;
