// The commands of `hashslot` and their options. These tables drive the parser, the help and the reference.
import type { Command } from './command.ts';

const encoding = {
  value: 'NAME',
  help: 'reads a file without a byte order mark as cp949, latin1 or another encoding (utf-8)',
};
const csv = { help: 'prints a table for a spreadsheet' };
const assume = {
  value: 'KEY=VALUE',
  repeats: true,
  help: 'fills in what the output of your servers leaves open',
};

const CHOOSE_VERSION = "the version is a setting of the transcript's first line, such as version=valkey-9.1";

/** The options for reading a real deployment. */
const reported = {
  assume,
  zones: { value: 'PATTERN', help: 'finds the zone in host names or addresses, such as "az-*"' },
  user: { value: 'NAME', help: 'user name for redis://' },
  pass: { value: 'PASSWORD', help: 'password for redis:// (REDISCLI_AUTH)' },
  tls: { help: 'encrypts the connection, as rediss:// does' },
  cacert: { value: 'FILE', help: 'trusts this certificate authority' },
  cert: { value: 'FILE', help: 'logs in with this client certificate' },
  key: { value: 'FILE', help: 'the private key of that certificate' },
  sni: { value: 'NAME', help: "the name in the server's certificate (the host)" },
  insecure: { help: 'accepts any certificate' },
};

export const commands = {
  run: {
    usage: ['FILE [options]'],
    help: 'Runs a transcript, a saved run or a link, and prints it with its results. FILE may be - for standard input.',
    files: 1,
    options: {
      seed: { value: 'N', help: "uses this seed instead of the transcript's" },
      seeds: { value: 'A..B', help: 'runs it once for each of these seeds' },
      json: { help: 'prints a JSON object for each note, and one with the hash at the end' },
      ledger: {
        value: 'CSV',
        help: 'saves the latest 20,000 writes and older lost ones, with what became of them',
      },
      encoding,
    },
    instead: { version: CHOOSE_VERSION },
  },
  figure: {
    usage: ['FILE --out NAME.svg [options]'],
    help: 'Draws a transcript, a saved run or a link as an SVG, still or moving. FILE may be - for standard input, or the link itself. Logs, in one file or many, become a sequence diagram.',
    files: 'any',
    options: {
      out: {
        value: 'NAME.svg',
        help: 'the file to write; NAME.mmd gets the sequence diagram as Mermaid text',
      },
      at: {
        value: 'TIME',
        help: 'the moment to show, such as 7.5s or a mark; a moving figure ends there (the end of the run)',
      },
      animate: { help: 'writes an SVG that moves without scripts, and loops' },
      from: {
        value: 'TIME',
        help: 'where a moving figure or a sequence diagram starts (a second before the first action)',
      },
      view: {
        value: 'NAME',
        help: 'ring, shards, flow, or sequence for a sequence diagram (that of a link, else ring)',
      },
      follow: {
        value: 'KEYS',
        help: 'shows the value of a key at each server, or the slots of several keys',
      },
      only: {
        value: 'NAMES',
        help: 'draws only these servers, such as n1,n4, and takes no clients; the ring dims the others',
      },
      headline: { value: 'TEXT', help: 'your own headline, or none' },
      mesh: { help: 'draws a line between nodes that know each other, on a ring of up to 12' },
      bare: { help: 'leaves out background and footer, and fits the height to the picture' },
      width: {
        value: 'PX',
        help: '320 to 1600; at 350 its text can be read on a phone (760, with --bare 350)',
      },
      lang: { value: 'CODE', help: 'en or ko (en)' },
      terms: { value: 'WORD', help: 'master or primary, in labels and generated headlines (master)' },
      theme: { value: 'NAME', help: "light, dark, or auto for the reader's choice (light)" },
      site: { value: 'URL', help: 'prints the link, Markdown and the element for the site at this address' },
      names: { help: 'with --site, keeps passwords, and the names and addresses of a pasted deployment' },
      encoding,
    },
    instead: { version: CHOOSE_VERSION },
  },
  lesson: {
    usage: ['FILE [options]'],
    help: 'Runs a lesson, and prints each wrong answer and goal with its line.',
    files: 1,
    options: { seeds: { value: 'A..B', help: 'uses these seeds (1..40)' }, encoding },
  },
  check: {
    usage: ['FILE [options]'],
    help: 'Replays the runs that a class has handed in, and prints a row for each link in FILE.',
    files: 1,
    options: {
      lesson: { value: 'FILE', repeats: true, help: 'judges by your own lesson: its Markdown, or its link' },
      numbers: { value: 'A..B', help: 'the numbers that you gave out; shows which are missing' },
      names: { value: 'FILE', help: 'your students, one a line or as a table; shows who is missing' },
      summary: { help: 'prints only who is missing and how each question went' },
      json: { help: 'prints a JSON object for each link' },
      csv,
      encoding,
    },
  },
  study: {
    usage: ['FILE [options]', '--from NODES --lose NAME,… [options]', '--merge FILE … [options]'],
    help: 'Runs a transcript under many seeds, and prints how long it was down, what was lost and who took over.',
    files: 'any',
    options: {
      runs: { value: 'N', help: 'number of seeds (1000)' },
      'from-seed': { value: 'N', help: 'first seed (1)' },
      vary: {
        value: 'NAME=A,B',
        repeats: true,
        help: 'compares values of a setting of the first line, under the same seeds',
      },
      fail: {
        value: 'LIMIT',
        repeats: true,
        help: 'exits with 1 if a run matches, such as "outage > 20s", and prints the worst',
      },
      json: { help: 'prints a JSON object for each run, and a summary at the end' },
      csv,
      report: { value: 'FILE', help: 'also saves a report, as .html or .md' },
      names: { help: 'with --report, keeps passwords, and the names and addresses of a pasted deployment' },
      threads: { value: 'N', help: 'number of threads (one for each core)' },
      keep: { value: 'FILE', help: 'saves each finished run there, so that the same command can resume' },
      shard: { value: '3/16', help: 'does a sixteenth of the runs, and prints them for --merge' },
      merge: { help: 'combines the files of all shards' },
      from: {
        value: 'NODES',
        help: 'your cluster: a file with the output of CLUSTER NODES, or redis://host:port',
      },
      lose: { value: 'NAME,…', help: 'the servers, sentinels, hosts or zones of that cluster that fail' },
      fault: { value: 'KIND', help: 'crash, power, partition, rolling-restart or rolling-failover (crash)' },
      ...reported,
      encoding,
    },
    instead: { version: 'use --vary version=valkey-9.1, with one version or several' },
  },
  score: {
    usage: ['FILE [options]'],
    help: "Prints the design board's scorecard for the servers of a transcript, a saved run or a link: the orders that fail or are lost in a crash, a power cut, a split and a rush. It ignores the actions in FILE, which may be - for standard input.",
    files: 1,
    options: {
      seed: { value: 'N', help: "uses this seed instead of the design's" },
      json: { help: 'prints a JSON object for each box' },
      encoding,
    },
    instead: { version: CHOOSE_VERSION },
  },
  audit: {
    usage: ['FILE … [options]', 'redis://HOST:PORT [FILE …] [options]'],
    help: 'Says whether your own deployment is down, which loss would stop it, and how to fix that. Of logs, it tells what happened. FILE may be - for standard input.',
    files: 'any',
    options: {
      'fail-on': {
        value: 'LOSS',
        help: 'exits with 1 if it is down now, or up to this loss: now, server, host, zone, pair',
      },
      strict: { help: 'exits with 3 if anything could not be judged' },
      runs: { value: 'N', help: 'trials for the time of each failover, or 0 (5; fewer above 50 servers)' },
      json: { help: 'prints one JSON object' },
      script: { value: 'FILE', help: 'saves the fix as a shell script' },
      ...reported,
      encoding,
    },
  },
  swarm: {
    usage: ['[options]'],
    help: 'Makes a random world, faults and operations from each seed, and checks that the world recovers.',
    options: {
      seeds: { value: 'N', help: 'number of seeds (100)' },
      from: { value: 'N', help: 'first seed (1)' },
      limit: { value: 'SECONDS', help: 'limit of real time for each seed (120)' },
    },
  },
  serve: {
    usage: ['[options]'],
    help: 'Runs a simulated Redis in real time, with a real TCP port for each server, until Ctrl-C.',
    files: 'any', // serve.ts refuses them, with a hint
    options: {
      deployment: { value: 'KIND', help: 'cluster, standalone, replication or sentinel (cluster)' },
      port: {
        value: 'N',
        help: 'port of the first server (7000), sentinels from 26379 on; 0 chooses free ports',
      },
      control: { value: 'N', help: 'port for POST /act and GET /state, /notes and /timeline (--port + 100)' },
      host: { value: 'ADDRESS', help: 'where servers listen (127.0.0.1); 0.0.0.0 and :: mean all addresses' },
      ip: {
        value: 'ADDRESS',
        help: 'what servers announce to clients (the host; for 0.0.0.0 and ::, this machine)',
      },
      servers: {
        value: 'FILE',
        help: 'takes the servers from a transcript, or from the output of a real cluster',
      },
      assume,
      join: {
        value: 'IP:PORT',
        help: 'n1 joins the real cluster of this node; bus ports are real, too (--port + 10000)',
      },
      version: { value: 'NAME', help: 'of the servers: redis-7.0 (the default), redis-8.8 or valkey-9.1' },
      'node-timeout': { value: 'MS', help: 'short for --cluster-node-timeout' },
      NAME: {
        value: 'VALUE',
        help: "any setting of a transcript's first line: --masters 3 --seed 7 --appendonly yes",
      },
    },
  },
  open: {
    usage: ['[--port N]'],
    help: 'Serves the page to this machine, and prints its address. A browser keeps runs and settings for each port.',
    options: {
      port: { value: 'N', help: 'the port, or 0 for any (the first free one from 4173 on)' },
    },
  },
  site: {
    usage: ['DIR'],
    help: 'Copies the files that figures need into a folder of your site, such as public/hashslot. It changes only files that it wrote.',
    files: 1,
    options: {},
  },
  bench: {
    usage: ['[options]'],
    help: 'Measures speed and size, and prints one result a line.',
    options: { json: { help: 'prints a JSON object for each result' } },
  },
} satisfies Readonly<Record<string, Command>>;
