// The files and the servers that the table of options names. Boundary: the servers have fixed replies, on loopback.
import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:net';
import type { AddressInfo, Socket } from 'node:net';
import { createServer as createTlsServer } from 'node:tls';
import { bulk } from '../../../src/audit/cli/live/testdata/server.ts';

const read = (path: string): string => readFileSync(`src/${path}`, 'utf8');
const released = (name: string): string => read(`node/cli/testdata/released/${name}`);

const RUN = `cluster cluster-node-timeout=500 rate=5 seed=7
client c1 SET cart 1
run until=1s
kill n1
run until=4s show=promoted
`;
const NODES = released('from-nodes.txt').replace(/^#.*\n/, '');
export const LINK = read('runs/share/testdata/released/cluster-killed.link.txt').trim();

export const files: Readonly<Record<string, string | Buffer>> = {
  'run.txt': RUN,
  'marks.txt': RUN.replace('kill n1', 'kill n1\nmark dead "Gone"'),
  'lab.txt':
    'lab seed=7\n$ redis-server --port 7000 --daemonize yes\n$ redis-server --port 7001 --daemonize yes\nrun until=4s show=all\n',
  'servers.txt': 'replication\nserver a 10.0.1.1:6379\nserver b 10.0.2.1:6379 master=a\n',
  'listed.txt': `cluster rate=100
server cache-0 10.0.1.1:6379 epoch=1 slots=0-8191
server cache-1 10.0.2.1:6379 epoch=2 slots=8192-16383
run until=1s
kill cache-0
run until=4s
`,
  'versions.txt': 'standalone\nserver a 10.0.1.1:6379 version=redis-8.8\n',
  'saved.json': read('runs/share/testdata/released/partition-file.hashslot.json'),
  'link.txt': LINK,
  'nodes.txt': NODES,
  'alone.txt': '# Replication\nrole:master\nconnected_slaves:0\n',
  'info.txt':
    'cluster_state:fail\ncluster_slots_assigned:16384\ncluster_slots_ok:10923\ncluster_slots_fail:5461\ncluster_known_nodes:6\ncluster_size:3\n',
  'redis.log': read('engine/log/testdata/cluster-frozen-then-copy-loop/server-22102.log'),
  'lesson.md': read('lessons/en/alone.md'),
  'puzzle.md': read('lessons/en/puzzle-lose.md'),
  'own.txt': released('rules-4-own-lesson.link.txt'),
  'handed.txt': released('rules-4-handed-own.txt'),
  'latin1.txt': Buffer.from(released('rules-4-handed-own.txt').replace('Ada', 'Zoé'), 'latin1'),
  'names.txt': released('rules-4-names.txt'),
  '1.jsonl': released('study-shard-1.jsonl'),
  '2.jsonl': released('study-shard-2.jsonl'),
};

/** A new key and its certificate for 127.0.0.1 and cache.test, as files. */
export function createCertificate() {
  const request =
    'req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=cache.test -addext subjectAltName=IP:127.0.0.1,DNS:cache.test -keyout -';
  const both = execFileSync('openssl', request.split(' '), { encoding: 'utf8', stdio: 'pipe' });
  return { 'both.pem': both, 'cert.pem': both.slice(both.indexOf('-----BEGIN CERTIFICATE')) };
}

/** A node of the cluster in nodes.txt. `heard` gets what its clients say about themselves. */
export async function startServer(heard: string[], pem?: string) {
  const answer = (socket: Socket): void => {
    socket.on('error', () => undefined);
    socket.on('data', (bytes: Buffer) => {
      const text = bytes.toString();
      if (text.includes('AUTH')) heard.push(text);
      if (!text.startsWith('*')) socket.destroy();
      else if (text.includes('NODES')) socket.write(bulk(NODES));
      else socket.write(text.includes('$4\r\nINFO') ? bulk('# Cluster\r\ncluster_enabled:1') : '*0\r\n');
    });
  };
  const server = pem
    ? createTlsServer(
        { key: pem, cert: pem, ca: pem, requestCert: true, rejectUnauthorized: false },
        (socket) => {
          heard.push(`${socket.servername} ${socket.authorized}`);
          answer(socket);
        },
      )
    : createServer(answer);
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return { port: (server.address() as AddressInfo).port, close: () => void server.close() };
}
