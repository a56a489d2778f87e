// What each action and each of its values means, with an example. The compiler asks for all rows of the engine's table.
import type { actionTable } from '../../src/engine/actions/fields.ts';

type Table = typeof actionTable;

export interface ActionText<Field extends PropertyKey = string> {
  readonly meaning: string;
  /** Lines of a transcript. The last one is the action itself. */
  readonly example: readonly string[];
  readonly fields: Readonly<Record<Field, string>>;
}

const member = { id: 'a server, a sentinel or a zone' };
const terminal = { id: 'a terminal' };
const connection = { socket: 'the number of the connection' };
const cli = 'terminal t1 redis-cli -p 7001';
const socketOpen = 'socket 1 open n3';
const busOpen = ['bus begin', 'bus 1 open n1 127.0.0.1'];
const busSought = ['bus begin', 'node n1 CLUSTER MEET 127.0.0.1 7100', 'run until=busSought'];

export const actionTexts: { readonly [A in keyof Table]: ActionText<keyof Table[A]['takes']> } = {
  kill: {
    meaning:
      'Ends a process, like SIGKILL. Its connections close, its memory is lost, and its disk stays. `kill op` interrupts the [operator](#operate).',
    example: ['kill n1'],
    fields: member,
  },
  unplug: {
    meaning:
      'Cuts the power of a machine. Its peers do not see the connections close, and data that was not synced to disk is lost.',
    example: ['unplug z1'],
    fields: member,
  },
  restart: {
    meaning:
      'Starts a dead process again from its disk. If its address changes, the others have to learn the new one.',
    example: ['kill n1', 'restart n1 port=7009'],
    fields: {
      id: 'a server, a sentinel, or a zone if no address changes',
      disk: 'starts without its data. A cluster node also loses nodes.conf, and so its identity. redis.conf stays, and sentinel.conf is as it was first written',
      ip: 'its new address',
      port: 'its new port',
      bus: 'its new bus port',
      version: 'starts another version on the same files',
    },
  },
  freeze: {
    meaning: 'Suspends a process, like SIGSTOP. Its connections stay open, but it does not answer.',
    example: ['freeze n1'],
    fields: member,
  },
  thaw: {
    meaning: 'Resumes a frozen process. It first reads all messages that have piled up.',
    example: ['freeze n1', 'thaw n1'],
    fields: member,
  },
  cut: {
    meaning:
      'Blocks all messages between two groups, without closing a connection. `*` means all processes that the other side does not name, clients included.',
    example: ['cut z3 | *', 'cut n2 -> n5', 'cut n1 | n2 n4'],
    fields: {
      from: 'processes or zones on one side',
      to: 'those on the other side',
      oneWay: 'blocks only this direction, and is false if left out; in a line, write `->` instead of `|`',
    },
  },
  heal: {
    meaning:
      'Removes the cut between two groups, in both directions. `heal` alone removes all cuts. Without such a cut, its note says `idle=yes`.',
    example: ['cut n1 | n2 n3', 'heal n1 | n2'],
    fields: { from: 'processes or zones on one side', to: 'those on the other side' },
  },
  link: {
    meaning:
      'Changes the [network settings](settings.md#network) of the link between two processes, in both directions.',
    example: ['link n1 n2 latency=5ms jitter=1ms loss=10% duplicate=1%'],
    fields: {
      from: 'one end',
      to: 'the other end',
      latency: 'one-way delay',
      jitter: 'longest further random delay',
      loss: 'share of segments that are lost and sent again',
      duplicate: 'share of segments that arrive twice',
    },
  },
  cpu: {
    meaning: "Changes the speed of a server's processor.",
    example: ['cpu n1 command-time=20us elements-per-ms=1000'],
    fields: {
      id: 'a server, or `*` for all, also those that are added later',
      commandTime: 'time that every command takes',
      elementsPerMs: 'elements that a slow command handles in a millisecond',
    },
  },
  disk: {
    meaning: "Keeps a server's disk from syncing for a while.",
    example: ['disk n1 stall=3s'],
    fields: { id: 'a server', stall: 'for how long' },
  },
  erase: {
    meaning: "Deletes a server's dump.rdb, and an append-only file that it does not write to.",
    example: ['erase n1'],
    fields: { id: 'a server, or `*` for all' },
  },
  repoint: {
    meaning:
      'Gives all clients the address of another master. Only for standalone servers and plain replication, where nothing else tells them.',
    example: ['replication', 'node n2 REPLICAOF NO ONE', 'repoint n2'],
    fields: { id: 'a server' },
  },
  tamper: {
    meaning:
      'Changes one message in flight. Any message can be delayed; only packets of the cluster bus can be dropped or duplicated. To get the number, tamper with the message on the page, then copy the transcript from **Share**.',
    example: ['client c1 GET foo', 'client c1 GET foo wait=no', 'tamper delay 91 by=1s'],
    fields: { how: 'what happens to it', message: 'its number', by: 'the delay; required for `delay`' },
  },
  chaos: {
    meaning: 'Causes random faults and repairs from now on. The seed decides which.',
    example: ['chaos rate=6 may=kill,restart'],
    fields: {
      rate: 'actions a minute, on average; 0 stops chaos and leaves its faults',
      may: 'what it may do; by default, everything',
    },
  },
  add: {
    meaning:
      'Starts an empty server under the next free name. The others do not know it until a command such as CLUSTER MEET or REPLICAOF connects them.',
    example: ['add'],
    fields: {
      version: 'its version, if it is not that of the world',
      sentinels: 'starts so many sentinels instead, which the clients then ask for the master',
    },
  },
  workload: {
    meaning: 'Changes the [workload](settings.md#clients), or starts one.',
    example: ['workload rate=100 keys=1000 reads=80% distribution=zipf', 'workload read-from=replica'],
    fields: {
      rate: 'requests a second; 0 stops it',
      keys: 'number of keys',
      reads: 'share of reads',
      distribution: 'how keys are chosen',
      readFrom: 'where its reads go; it then looks for new replicas each second',
      connections: 'size of its pool for each server; 0 removes the pool',
      valueSize: 'bytes to which written values are padded',
      clientTimeout: 'how long every client waits for a reply',
      clientRetry: 'whether it sends a request again after an error',
      clientDiscovery: 'whether it looks for a new master',
      app: 'its job',
      cacheTtl: 'time to live of a cached key',
      databaseRate: 'queries a second that the database answers',
      databaseTimeout: 'how long it waits for the database',
    },
  },
  command: {
    meaning:
      'Sends a Redis command. `client` uses a client that follows redirects. In a cluster it sends a command without a key to any master, and WAIT to the node of its last write. `node` sends it straight to a server or sentinel. The answer is the note `reply`. In the CLUSTER commands of a transcript, `<n2>` means the node ID of n2. `node` keeps its connection, like an open redis-cli, so a command right after a power cut and a restart is lost. The page avoids that with `reuse=no`.',
    example: ['node n4 CLUSTER REPLICATE <n2>', 'node n1#2 PING wait=no', 'client c1 SET foo bar'],
    fields: {
      id: 'a client, a server or a sentinel; `n1#2` is a second connection to n1; `node *` sends it to all running servers, and a SENTINEL command to all running sentinels',
      argv: 'the command and its arguments',
      wait: 'the command has no timeout, and a transcript continues without the reply',
      reuse: '`node` opens a new connection for the command',
      once: '`client` repeats AUTH or SELECT on each connection, and SCRIPT LOAD on each master; after READONLY it reads from replicas',
    },
  },
  operate: {
    meaning:
      'Runs `redis-cli --cluster` as the process `op`. A transcript waits until it ends. Its output is in the notes `operatorSaid`.\n\nFour more programs are Hashslot’s own, and unknown in a terminal:\n\n- `move-slots` moves the slots that you name.\n- `scale-out n4` joins an empty master to the cluster, and gives it an equal share of the slots: atomically where the versions can, otherwise key by key. `scale-out n4 n5` first makes n5 its replica. Without a name, it takes the last empty master.\n- `scale-in n4` moves a master’s slots to the others, and removes it with its replicas.\n- `make-cluster` [turns a master and its replicas into a cluster](../load.md#from-one-server-to-a-cluster), and takes `--cluster-replicas`. It refuses a world with a cut, a stopped server, mixed versions, a password, or keys outside database 0, and it does not run in the lab or under `serve`. If a server is killed on the way, bring it back and repeat the line.\n\nThe action can also repair the slots first, as in `fix n1 && scale-out n4`.',
    example: ['operator check n1'],
    fields: {
      argv: 'the words after `--cluster`, or one of these programs with its words',
      answers: 'answers to its questions, in order, such as `answers=yes`',
    },
  },
  type: {
    meaning:
      'Types a line in a terminal. A new terminal starts with a [shell](../lab.md#the-shell). `$ LINE` and `> LINE` are short for `terminal t1 LINE`.',
    example: [cli],
    fields: {
      ...terminal,
      line: 'what is typed',
    },
  },
  save: {
    meaning: 'Saves the file that `vi` or `nano` has open in a terminal of the lab, and closes the editor.',
    example: ['lab seed=7', '$ vi redis.conf', 'save t1 "port 7000\\ndaemonize yes\\n"'],
    fields: { ...terminal, text: 'the whole text of the file' },
  },
  interrupt: {
    meaning: 'Presses Ctrl-C in a terminal, or cancels a client’s unanswered commands.',
    example: [cli, 'interrupt t1'],
    fields: { id: 'a terminal, or the `id` of a command' },
  },
  hangup: { meaning: 'Closes a terminal.', example: [cli, 'hangup t1'], fields: terminal },
  'socket open': {
    meaning: 'A real client connects.',
    example: [socketOpen],
    fields: {
      ...connection,
      to: 'a server or a sentinel',
      early: 'has no effect',
    },
  },
  'socket say': {
    meaning: 'A real client sends a command. The answer is the note `socketReply`.',
    example: [socketOpen, 'socket 1 say SET foo bar'],
    fields: { ...connection, argv: 'the command and its arguments' },
  },
  'socket garble': {
    meaning: 'A real client sends bytes that are not a command.',
    example: [socketOpen, 'socket 1 garble "ERR Protocol error: invalid bulk length"'],
    fields: { ...connection, error: 'the error that the server answers with' },
  },
  'socket close': {
    meaning: 'A real client disconnects.',
    example: [socketOpen, 'socket 1 close'],
    fields: connection,
  },
  'bus begin': {
    meaning: 'From now on, every bus port that no simulated node uses belongs to real servers.',
    example: ['bus begin'],
    fields: {},
  },
  'bus open': {
    meaning: 'A real server connects to the bus port of a node. Such connections have odd numbers.',
    example: busOpen,
    fields: { ...connection, to: 'the node', from: 'the address of the real server' },
  },
  'bus accept': {
    meaning:
      "A real server accepts a node's connection. The note `busSought` gives its number, which is even.",
    example: [...busSought, 'bus 2 accept'],
    fields: connection,
  },
  'bus refuse': {
    meaning: "A real server refuses a node's connection.",
    example: [...busSought, 'bus 2 refuse'],
    fields: connection,
  },
  'bus say': {
    meaning:
      'A real server sends a packet. The example has only the first four bytes of one, so it leads to the note `busRefused`.',
    example: [...busOpen, 'bus 1 say UkNtYg=='],
    fields: { ...connection, packet: 'the packet; in a line, run-length encoded and in base64' },
  },
  'bus close': {
    meaning: 'A real server closes a connection.',
    example: [...busOpen, 'bus 1 close'],
    fields: connection,
  },
};
