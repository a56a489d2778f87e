// What is simulated and what is not, in English.
import { versionName, versions } from '../../engine/versions/index.ts';
import { list } from './format.ts';
import { explained, comparison, leftOutCommands, timed } from '../texts/panels/fidelity.ts';
import type { Fidelity } from '../texts/panels/fidelity.ts';

const { version, scenarios, replies, differing, awaited } = comparison;
const count = (n: number): string => n.toLocaleString('en-US');
const yetToLearn = awaited === 0 ? '' : ` ${awaited} more are recorded and not implemented yet.`;

export const fidelity: Fidelity = {
  sections: [
    [
      'A simulation, message by message',
      `${list(versions.map(versionName))}. Each node knows only what it has heard. Heartbeats, suspicion, failure reports, elections, votes, slot claims and redirects follow the rules of its version. Nothing is scripted: the same seed and the same actions give the same run to the bit.`,
    ],
    [
      'What is exact',
      'Replies and error texts; the order and the timing of the cluster bus; quorum, epochs and vote refusals; failover by hand, replica migration, MEET, FORGET and resharding key by key with ASK; replication with byte offsets, partial and full; Sentinel; what each kind of persistence keeps when a process is killed.',
    ],
    [
      'What is approximate',
      'Memory is estimated, so a cache evicts at another number of keys than a real one. Processor time is a model: a command takes 10 µs, and longer if it goes through many elements. Encodings are reported as a real server reports them, but data is not stored that way. A full copy travels at 100 MB a second. The order within hash tables differs. A node picks the peers that it PINGs evenly; a real server picks some a little more often. Instants after the year 287,396 are rounded. A string holds 256 MB instead of 512. A Lua script ends with an error after 20 million steps or 64 MiB, and no client sees BUSY. INFO commandstats and latencystats, SLOWLOG and LATENCY have exact counts, but their microseconds are those of the model: a command over few elements always takes 10, and percentiles are the ends of ranges that double. The only host names are localhost and those of the processes (n1, s1 …), and their addresses never change. TCP’s acknowledgements are not modelled: a lost segment is sent again after 200 ms, then twice that. A bus packet that you drop or double by hand is noted as tampered, because TCP never does that. So is a message that you delay, although a lost packet could delay it as well. The node timeout is 5 s here instead of 15 s, so that a failover fits into half a minute.',
    ],
    [
      'What is left out',
      `The commands ${leftOutCommands} (a name with @ stands for a whole category); users other than the default one, modules, TLS, Lua’s coroutines and debugger, the scripts of Sentinel with their events -script-error and -script-timeout, redis-cli --cluster backup, redis-cli’s options for samples, files and delimiters (--stat, --latency, --pipe, --rdb, --eval, -d …), and most subcommands of DEBUG. If you use one of them, the reply says so. Parameters that change nothing here, such as loglevel, tcp-keepalive and the lazyfree ones, are accepted and shown by CONFIG GET. A comment says that they have no effect. Values with which a run would be plainly wrong, such as another port, are refused as not simulated. The summaries of COMMAND DOCS are in our own words.`,
    ],
    [
      'How it is checked',
      `Real redis-server ${version} processes and this engine get the same requests, and the answers are compared. What differs between any two runs of a server (IDs, ports, clocks, processor time, memory) is left out. In the last run that was recorded, ${count(replies - differing)} of ${count(replies)} replies in ${scenarios} scenarios are equal; ${differing} differ. Commands that are left out do not count.${yetToLearn}`,
    ],
  ],
  times: {
    title: 'How long things take',
    text: 'Medians in milliseconds from the signal, with a node timeout and a down-after of 2 s. The fastest and the slowest tenth of the failovers by signal agree within 10 % as well. On a busy machine, real servers are later, because each tick waits for the one before.',
    head: ['what happens', 'real', 'simulated'],
    groups: timed({
      captions: {
        kill: (runs) => `SIGKILL, ${runs} real failovers`,
        freeze: (runs) => `SIGSTOP, ${runs} real failovers`,
        sentinel: (runs) => `Sentinel, ${runs} real failovers`,
        partition: (runs) => `A master cut off for 10 s, ${runs} real networks`,
      },
      cluster: {
        pfail: 'first PFAIL',
        fail: 'FAIL',
        election: 'election',
        promotion: 'promotion seen by all',
      },
      partition: {
        minority: 'the cut-off master stops serving',
        demoted: 'after the cut, it follows the new master',
        serving: 'its cluster is up',
        forgiven: 'all nodes have cleared FAIL',
        copied: 'it has copied the data',
      },
      rates: 'PINGs from one node to one other in two minutes',
      among: (nodes, seconds) => `${nodes} nodes, node timeout ${seconds} s`,
    }),
  },
  differ: {
    title: 'Which replies differ, and why',
    each: explained({
      writableReplica:
        'A key with an expiry that was written to a writable replica itself is hidden when it has expired, and not deleted.',
      farInstants:
        'An instant after the year 287,396 is a double in the model, which is wrong by milliseconds.',
      replayedStream:
        'After a restart from the append-only file, a consumer group is as it was. Redis 7.0 loses its entries-read and lag, the count of entries that were read again, and, without an RDB preamble, pending entries that were deleted.',
      publishedToOneself:
        'What a transaction publishes to its own RESP3 connection comes after the answer of EXEC; Redis 7.0 writes it into the middle of that answer.',
    }),
  },
};
