// Each command's options against each kind of input. An option changes the result, unless its input lists it here.
// Boundary: `refuses` grows only by new options and inputs, since what a release has accepted stays accepted.
import type { commands } from '../../../src/node/cli/commands.ts';

/** Arguments are words with spaces between them. inputs.ts has the files, LINK, and the server at PORT. */
export interface Example {
  readonly use: string;
  /** Given with and without the option. */
  readonly beside?: string;
  /** Its value cannot work, and this error shows that it was used. */
  readonly fails?: RegExp;
  /** Why the result must stay the same. */
  readonly isSameBecause?: string;
}

export interface Input<Name extends string = string> {
  readonly argv: string;
  readonly warns?: readonly Name[];
  readonly refuses?: readonly Name[];
  /** Where the usual example does not fit. Null for an option that makes this kind of input. */
  readonly examples?: { readonly [Key in Name]?: string | Example | null };
}

export interface Section<Name extends string = string> {
  readonly examples: Readonly<Record<Name, string | Example>>;
  readonly inputs: Readonly<Record<string, Input<Name>>>;
}

type Table = {
  readonly [Key in keyof typeof commands]: Section<keyof (typeof commands)[Key]['options'] & string>;
};

const encoding = { use: '--encoding ebcdic', fails: /there is no encoding ebcdic/ };
const taken = (name: string): Example => ({ use: `--${name} PORT`, fails: /port \d+.* is (?:taken|in use)/ });

const tls = ['cacert', 'cert', 'key', 'sni', 'insecure'] as const;
const login = ['user', 'pass', 'tls', ...tls] as const;
const reported = {
  assume: '--assume cluster-node-timeout=1000',
  zones: '--zones cache-*',
  user: '--user reader',
  pass: '--pass secret',
  tls: { use: '--tls', fails: /cannot ask/ },
  cacert: '--cacert cert.pem',
  cert: '--cert both.pem',
  key: '--key both.pem',
  sni: '--sni cache.test',
  insecure: '--insecure',
  encoding,
};
const plainServer = { warns: ['user', 'encoding'], refuses: tls } as const;
const tlsServer = {
  warns: ['cacert', 'encoding'],
  examples: {
    user: { use: '--user reader', beside: '--pass secret' },
    key: { use: '--key both.pem', beside: '--cert cert.pem' },
    tls: '--tls',
  },
} as const;
const PLAIN = 'redis://127.0.0.1:PORT';

const still = { refuses: ['from'], warns: ['names'] } as const;
/** A sequence shows typed commands anyway, so this is a key of the workload. */
const untyped = { follow: '--follow page:59' };
const figure: Table['figure'] = {
  examples: {
    out: '--out b.svg',
    at: '--at 2500ms',
    animate: '--animate',
    from: '--from 2s',
    view: '--view flow',
    follow: '--follow cart',
    only: '--only n1',
    headline: '--headline Hi',
    bare: '--bare',
    mesh: '--mesh',
    width: '--width 400',
    lang: '--lang ko',
    terms: '--terms primary',
    theme: '--theme dark',
    site: '--site https://your.site/',
    names: '--names',
    encoding,
  },
  inputs: {
    'a transcript': { argv: 'run.txt --out a.svg', ...still },
    'standard input': { argv: '- --out a.svg', ...still },
    'a mark with a headline': { argv: 'marks.txt --out a.svg', ...still },
    'a lab': {
      argv: 'lab.txt --out a.svg',
      ...still,
      warns: ['mesh', 'names'],
      examples: { only: '--only 7000' },
    },
    'a saved run': { argv: 'saved.json --out a.svg', ...still },
    'a link': { argv: 'LINK --out a.svg', ...still, warns: ['encoding', 'names'] },
    Flow: { argv: 'run.txt --out a.svg --view flow', ...still, warns: ['mesh', 'names'] },
    'a moving figure': { argv: 'marks.txt --out a.svg --animate', warns: ['names'] },
    'own servers': {
      argv: 'listed.txt --out a.svg',
      refuses: ['from'],
      examples: { names: { use: '--names', beside: '--site https://your.site/' }, only: '--only cache-0' },
    },
    'a sequence diagram': {
      argv: 'run.txt --out a.svg --view sequence',
      refuses: ['animate'],
      warns: ['mesh', 'names'],
      examples: untyped,
    },
    Mermaid: {
      argv: 'run.txt --out a.mmd',
      warns: ['bare', 'mesh', 'width', 'theme', 'names'],
      refuses: ['animate', 'view', 'site'],
      examples: untyped,
    },
    logs: {
      argv: 'redis.log --out a.svg',
      refuses: ['at', 'animate', 'from', 'view', 'follow', 'only', 'bare', 'mesh', 'terms', 'site', 'names'],
    },
  },
};

const ofServers = ['from', 'lose', 'fault', 'assume', 'zones', ...login] as const;
const ofRun = { refuses: ['merge', ...ofServers], warns: ['names'] } as const;
const LOSS = '--lose cache-0 --runs 1';
const inZones = {
  zones: { use: '--zones cache-*', beside: '--keep kept.jsonl' },
  names: { use: '--names', beside: '--report a.md' },
};
const study: Table['study'] = {
  examples: {
    runs: '--runs 2',
    'from-seed': '--from-seed 5',
    vary: '--vary cluster-node-timeout=600,700',
    fail: '--fail lost>=0',
    json: '--json',
    csv: '--csv',
    report: '--report a.md',
    names: '--names',
    threads: { use: '--threads 1', isSameBecause: 'it changes only the speed' },
    keep: '--keep kept.jsonl',
    shard: '--shard 1/2',
    merge: '--merge',
    from: '--from nodes.txt',
    lose: '--lose cache-1',
    fault: '--fault power',
    ...reported,
  },
  inputs: {
    'a transcript': { argv: 'run.txt --runs 1', ...ofRun },
    'a saved run': { argv: 'saved.json --runs 1', ...ofRun },
    'a link': { argv: 'LINK --runs 1', ...ofRun, warns: ['encoding', 'names'] },
    'a shard': {
      argv: 'run.txt --runs 1 --shard 1/1',
      refuses: [...ofRun.refuses, 'csv', 'fail', 'report'],
      warns: ['names'],
      examples: { json: { use: '--json', isSameBecause: 'a shard prints JSON anyway' } },
    },
    'the files of shards': {
      argv: '1.jsonl 2.jsonl --merge',
      warns: ['threads', 'encoding', 'names'],
      refuses: [...ofServers, 'runs', 'from-seed', 'vary', 'keep', 'shard'],
    },
    'the output of servers': {
      argv: `--from nodes.txt ${LOSS}`,
      refuses: ['merge', ...login],
      examples: inZones,
    },
    'a server': {
      argv: `--from ${PLAIN} ${LOSS}`,
      ...plainServer,
      refuses: ['merge', ...tls],
      examples: { ...inZones, from: null },
    },
    'a server with TLS': {
      argv: `--from ${PLAIN} ${LOSS} --tls --insecure`,
      ...tlsServer,
      refuses: ['merge'],
      examples: { ...tlsServer.examples, ...inZones, from: null },
    },
  },
};

const ofModel = ['strict', 'runs', 'script', 'assume', 'zones'] as const;
const audit: Table['audit'] = {
  examples: {
    'fail-on': '--fail-on pair',
    strict: '--strict',
    runs: '--runs 1',
    json: '--json',
    script: '--script fix.sh',
    ...reported,
  },
  inputs: {
    'the output of servers': { argv: 'nodes.txt --runs 0', refuses: login },
    'a lone server': {
      argv: 'alone.txt --fail-on now',
      warns: ['runs'],
      refuses: [...login, 'assume', 'zones'],
    },
    'CLUSTER INFO alone': {
      argv: 'info.txt',
      warns: ofModel,
      refuses: login,
      examples: { 'fail-on': { use: '--fail-on now', isSameBecause: 'it is down now' } },
    },
    logs: { argv: 'redis.log', warns: ['fail-on', ...ofModel], refuses: login },
    'logs and output': { argv: 'redis.log nodes.txt --runs 0', refuses: login },
    'a server': { argv: `${PLAIN} --runs 0`, ...plainServer },
    'a server with TLS': { argv: `${PLAIN} --runs 0 --tls --insecure`, ...tlsServer },
    'a server with TLS and its authority': {
      argv: `${PLAIN} --runs 0 --tls --cacert cert.pem`,
      warns: ['encoding'],
      examples: { ...tlsServer.examples, insecure: null },
    },
  },
};

const SERVED = '--port 0 --seed 7 --start-time 1800000000';
const noCluster = { warns: ['node-timeout'], refuses: ['assume', 'join'] } as const;
const serve: Table['serve'] = {
  examples: {
    deployment: '--deployment sentinel',
    port: taken('port'),
    control: taken('control'),
    host: '--host 127.0.0.2',
    ip: '--ip 127.0.0.2',
    servers: '--servers servers.txt',
    assume: reported.assume,
    join: '--join 127.0.0.1:BELOW_BUS',
    version: '--version valkey-9.1',
    'node-timeout': '--node-timeout 700',
    NAME: '--replicas 3',
  },
  inputs: {
    'a cluster': { argv: SERVED, refuses: ['assume'] },
    'one server': {
      argv: `${SERVED} --deployment standalone`,
      ...noCluster,
      examples: { servers: '--servers versions.txt', NAME: '--maxmemory 5mb' },
    },
    replication: { argv: `${SERVED} --deployment replication`, ...noCluster },
    'a transcript': {
      argv: `${SERVED} --servers servers.txt`,
      ...noCluster,
      warns: ['node-timeout', 'NAME'],
    },
    'servers with versions': {
      argv: `${SERVED} --servers versions.txt`,
      ...noCluster,
      warns: ['node-timeout', 'version', 'NAME'],
    },
    'the output of servers': {
      argv: `${SERVED} --servers nodes.txt`,
      warns: ['NAME'],
      refuses: ['deployment'],
    },
  },
};

export const table: Table = {
  run: {
    examples: { seed: '--seed 9', seeds: '--seeds 1..2', json: '--json', ledger: '--ledger a.csv', encoding },
    inputs: {
      'a transcript': { argv: 'run.txt' },
      'standard input': { argv: '-' },
      'a lab': { argv: 'lab.txt' },
      'a saved run': { argv: 'saved.json' },
      'a file with a link': { argv: 'link.txt' },
      'a link': { argv: 'LINK', warns: ['encoding'] },
    },
  },
  figure,
  lesson: {
    examples: { seeds: '--seeds 1..2', encoding },
    inputs: {
      'a lesson': { argv: 'lesson.md --seeds 1..1' },
      'a puzzle': { argv: 'puzzle.md --seeds 1..1' },
    },
  },
  check: {
    examples: {
      lesson: '--lesson own.txt',
      numbers: '--numbers 11..14',
      names: '--names names.txt',
      summary: '--summary',
      json: '--json',
      csv: '--csv',
      encoding,
    },
    inputs: {
      'links in UTF-8': { argv: 'handed.txt --lesson own.txt', warns: ['encoding'] },
      'links in Latin-1': {
        argv: 'latin1.txt --lesson own.txt --encoding latin1',
        examples: { encoding: null },
      },
      'a summary': { argv: 'handed.txt --lesson own.txt --summary', warns: ['encoding'] },
    },
  },
  study,
  score: {
    examples: { seed: '--seed 9', json: '--json', encoding },
    inputs: {
      'a transcript': { argv: 'run.txt' },
      'standard input': { argv: '-' },
      'a saved run': { argv: 'saved.json' },
      'a link': { argv: 'LINK', warns: ['encoding'] },
    },
  },
  audit,
  swarm: {
    examples: { seeds: '--seeds 2', from: { use: '--from 5', beside: '--limit 0' }, limit: '--limit 0' },
    inputs: { nothing: { argv: '--seeds 1' } },
  },
  serve,
  open: { examples: { port: taken('port') }, inputs: { nothing: { argv: '--port 0' } } },
  site: { examples: {}, inputs: {} },
  bench: { examples: { json: '--json' }, inputs: { nothing: { argv: '' } } },
};
