// English: what is said where somebody looks into a node.
import type { DetailsTexts, MessageSummary, NodeSummary } from '../details';
import { count, number, namedSlots } from './format';

function node(summary: NodeSummary): string {
  const { name } = summary;
  switch (summary.type) {
    case 'dead':
      if (summary.successor !== null) return `${name} is dead, and ${summary.successor} has taken its place`;
      return summary.slots === ''
        ? `${name} is dead`
        : `${name} is dead: ${namedSlots(summary.slots)} ${/\D/.test(summary.slots) ? 'are' : 'is'} not served`;
    case 'frozen':
      return `${name} is frozen: it answers nothing`;
    case 'apart':
      return `${name} is cut off from others`;
    case 'willAsk':
      return `${name} is about to ask for votes`;
    case 'chosen':
      return `${name} is chosen to take over`;
    case 'asksVotes':
      return `${name} asks for votes: it has ${summary.votes} of ${summary.needed}`;
    case 'copies':
      return `${name} copies everything from ${summary.master}`;
    case 'follows':
      return `${name} follows ${summary.master}`;
    case 'lostMaster':
      return `${name} has lost its master ${summary.master}`;
    case 'watches':
      return summary.master === null ? `${name} watches no master` : `${name} watches ${summary.master}`;
    case 'refuses':
      return `${name} refuses writes: too few replicas keep up`;
    case 'master':
      return `${name} is the master`;
    case 'serves':
      return `${name} serves ${namedSlots(summary.slots)}`;
    case 'empty':
      return `${name} owns no slots`;
    case 'stranger':
      return `${name} knows no other node`;
  }
}

const messages: Readonly<Record<string, (summary: MessageSummary) => string>> = {
  ping: ({ from, to }) => `${from} asks ${to} whether it is there`,
  pong: ({ from, to }) => `${from} tells ${to} that it is there`,
  meet: ({ from, to }) => `${from} introduces itself to ${to}`,
  fail: ({ from, to, about }) => `${from} tells ${to} that ${about} has failed`,
  authRequest: ({ from, to }) => `${from} asks ${to} for its vote`,
  authAck: ({ from, to }) => `${from} votes for ${to}`,
  mfstart: ({ from, to }) => `${from} asks ${to} to hand over`,
  update: ({ from, to, about }) => `${from} tells ${to} that its slots are on ${about} now`,
  request: ({ from, to, about }) => `${from} sends ${about} to ${to}`,
  reply: ({ from, to }) => `${from} answers ${to}`,
  stream: ({ from, to }) => `${from} passes its writes on to ${to}`,
  snapshot: ({ from, to }) => `${from} sends ${to} a copy of all its data`,
};

export const details: DetailsTexts = {
  says: {
    node,
    message: (summary) =>
      messages[summary.what]?.(summary) ?? `${summary.from} sends ${summary.to} a message (${summary.what})`,
    link: (a, b, cut) =>
      cut === 'none'
        ? `${a} and ${b} can reach each other`
        : cut === 'both'
          ? `${a} and ${b} cannot reach each other`
          : `Messages between ${a} and ${b} arrive in one direction only`,
    client: (name, requests, errors) =>
      `${name} has sent ${count(requests, 'request', 'requests')}${errors > 0 ? `, and ${number(errors)} failed` : ''}`,
    slots: (range, owner, served) =>
      owner === null
        ? `No node owns ${namedSlots(range)}`
        : served
          ? `${owner} serves ${namedSlots(range)}`
          : `${owner} owns ${namedSlots(range)}, but does not serve now`,
  },
  facts: {
    address: 'Address',
    id: 'Node id',
    process: 'Process',
    state: 'State',
    role: 'Role',
    slots: 'Slots',
    claims: 'Still claims',
    configEpoch: 'Config epoch',
    currentEpoch: 'Current epoch',
    offset: 'Offset',
    lag: 'Lag',
    follows: 'Follows',
    link: 'Link to master',
    linkUp: 'up',
    linkDown: 'down',
    copying: (percent) => `copying, ${percent}`,
    keys: 'Keys',
    clusterState: 'Cluster state',
    suspectedBy: 'Suspected by',
    election: 'Election',
    waitsUntil: (clock, rank) => `rank ${rank}, asks for votes at ${clock}`,
    votes: (votes, needed, epoch) => `${votes} of ${needed} votes in epoch ${epoch}`,
    bytes: (bytes) => `${bytes} B`,
    behind: (seconds) => `${seconds} s`,
  },
  table: { caption: 'All nodes in the picture', name: 'Node' },
  all: 'All nodes',
  clients: 'Clients',
  raw: 'What the packet says',
  change: 'Change it by hand',
  sections: {
    offers: 'What can be done',
    beliefs: 'Who suspects whom',
    links: 'Connections',
    wire: 'On the wire',
    keys: 'Keys',
    settings: 'Configuration',
    nodes: 'CLUSTER NODES',
    info: 'INFO',
    stream: 'Replication stream',
    disk: 'Disk',
    watched: 'Watched servers',
    facts: 'More facts',
    conf: 'sentinel.conf',
  },
  was: (before) => `was ${before}`,
  changed: 'changed since the previous note',
  notRunning: (node) => `${node} does not run, so it cannot answer.`,
  keys: {
    match: 'Keys that match',
    database: 'Database',
    none: 'No key matches.',
    columns: { key: 'key', type: 'type', slot: 'slot', ttl: 'TTL', value: 'value' },
    count: (keys) => `${keys} ${keys === '1' ? 'key' : 'keys'}`,
    page: (page, pages) => `page ${page} of ${pages}`,
    before: 'Previous page',
    next: 'Next page',
    elements: (n) => `${n} ${n === '1' ? 'element' : 'elements'}`,
    forever: 'none',
    over: 'expired, not removed yet',
  },
  settings: {
    find: 'Find a parameter',
    onlyChanged: 'Only what differs from the default',
    none: 'No parameter matches.',
    fixed: 'cannot be changed at run time',
    usual: (value) => `default ${value}`,
    inFile: (value) => `redis.conf says ${value}`,
    set: (parameter) => `Set ${parameter}`,
    sent: (command) => `${command} was sent. It runs when you press Play.`,
    empty: '(empty)',
  },
  beliefs: {
    see: (name) => `See as ${name}`,
    asSeen: (name) => `As ${name} sees it`,
    leave: 'Leave',
    differ: (n) => (n === 1 ? '1 disagreement' : `${n} disagreements`),
    matrix: 'Who suspects whom',
    who: 'who',
    nobodySuspects: 'No node is suspected.',
    held: {
      ok: '·',
      pfail: 'PFAIL',
      fail: 'FAIL',
      none: 'unknown',
      myself: '–',
      sdown: 'sdown',
      odown: 'odown',
    },
    disputes: 'Disagreements',
    agree: 'All running nodes agree.',
    nobody: 'no node',
    replicaOf: (replica, master) => (master === '' ? replica : `${replica} of ${master}`),
    topics: {
      slots: (range) => `Who has slots ${range}?`,
      state: (about) => `What is the state of ${about}?`,
      role: (about) => (about === 'master' ? 'Who is the master?' : `What is the role of ${about}?`),
      clusterState: () => 'Is the cluster up?',
      epoch: () => 'Which epoch is it?',
    },
    states: {
      ok: 'up',
      pfail: 'suspected (PFAIL)',
      fail: 'failed (FAIL)',
      none: 'not known',
      myself: 'itself',
      sdown: 'down (sdown)',
      odown: 'down, agreed (odown)',
    },
  },
  wire: {
    none: 'No message is under way. Click one in the picture to go back to when it was.',
    hint: (all) => `${all} under way. Pause to look at one, or click one in the picture.`,
    arrived: 'This message has arrived, or was changed.',
    arrives: (wait) => `arrives in ${wait}`,
    ways: { drop: 'Drop it', duplicate: 'Send it twice' },
    by: 'Delay, ms',
    delay: 'Delay it',
    wrongDelay: (least, most) => `From ${least} to ${most} ms.`,
    byHand: 'TCP never drops or doubles a message. The story notes that you did it.',
    tcp: 'TCP resends lost data and drops duplicates, so this message can only be late. Later messages wait for it.',
    message: 'message',
    notYet: (at) => `Not sent yet: it arrives at ${at}.`,
    there: (at) => `It arrived at ${at}, or was changed.`,
    back: 'Back to when it was under way',
    gossip: 'gossip about',
    flags: 'flags',
  },
  link: {
    link: 'link',
    open: (a, b) => `Link ${a} ↔ ${b}`,
    ways: 'Each way',
    cut: 'Network',
    isCut: 'cut',
    isOpen: 'open',
    latency: 'Latency',
    jitter: 'Jitter, at most',
    loss: 'Lost',
    duplicate: 'Sent twice',
    underWay: 'Under way now',
    held: 'Waiting behind a cut',
    doCut: 'Cut it',
    heal: 'Heal it',
    connections: 'Connections',
    nothing: 'No connection is open.',
    nobody: 'It has no connections.',
    known: 'What they know of each other',
    what: {
      bus: 'bus',
      replication: 'replication',
      migrate: 'migration of keys',
      command: 'commands of a sentinel',
      pubsub: 'hello messages',
      client: 'client',
    },
    state: { connecting: 'connecting', open: 'open', closing: 'closing' },
    knows: (name, of) => `What ${name} knows of ${of}`,
    flags: 'Flags',
    own: 'Its own bus connection',
    connected: 'connected',
    disconnected: 'disconnected',
    pingSent: 'Ping without an answer',
    answered: 'none',
    pongReceived: 'Last answer to a ping',
    never: 'never',
    ago: (length) => `${length} ago`,
    replica: 'Replica, as its master has it',
    acknowledged: 'Acknowledged offset',
    master: 'Its link to its master',
    heard: 'Last heard',
    verdict: 'Verdict',
    up: 'up',
  },
  watched: {
    caption: (name) => `The servers that ${name} watches, and its verdicts`,
    who: 'who',
    holds: 'verdict',
    okPing: (ago) => `answered a ping ${ago}`,
    well: 'up',
    replica: (linkUp, offset, priority) =>
      `link ${linkUp ? 'up' : 'down'} · offset ${offset} · priority ${priority}`,
    vote: (leader, epoch) => `voted for ${leader} in epoch ${epoch}`,
  },
  client: {
    client: 'client',
    slotTable: 'Its slot table',
    unknown: 'no node known',
    writesTo: 'Writes to',
  },
  slots: {
    owner: 'Master',
    replicas: 'Replicas',
    keys: 'Keys',
    share: 'Of all slots',
    map: 'Open the slot map',
  },
  stream: {
    history: 'History',
    kept: (first, last) => `bytes ${first} to ${last} are kept`,
    nothing: 'It has no backlog, because it never had a replica.',
    replica: (name, state, offset) => `${name}, ${state}, has acknowledged ${offset}`,
    caption: 'The latest commands of the replication stream, newest first',
    columns: { offset: 'offset', command: 'command' },
  },
  disk: {
    memory: 'In memory',
    afterKill: 'Left after a kill',
    afterOutage: 'Left after a power cut',
    keys: (n) => `${n} ${n === '1' ? 'key' : 'keys'}`,
    rdb: 'dump.rdb',
    aof: 'appendonlydir',
    file: (keys, bytes) => `${keys} ${keys === '1' ? 'key' : 'keys'}, ${bytes} B`,
    appended: (bytes, changes) => `${bytes} B appended, ${changes} ${changes === '1' ? 'change' : 'changes'}`,
    none: 'none',
    child: 'Child process',
    writes: (type, until) => `writes ${type}, done at ${until}`,
    nodesConf: 'nodes.conf',
  },
};
