// Outputs of invented deployments, as they are pasted one after the other.
const id = (digit: number): string => String(digit).repeat(40);
const ranges = ['0-5460', '5461-10922', '10923-16383'];
const six = [0, 1, 2, 3, 4, 5];

/** Three masters and their replicas. The first master of `masters` has the first slots. */
function nodesOf(net: string, firstId: number, masters = [0, 1, 2], myself = 0): string {
  const lines = six.map((at) => {
    const master = masters[at % 3] ?? 0;
    const [role, rest] =
      master === at ? ['master -', ` ${ranges[at % 3]}`] : [`slave ${id(firstId + master)}`, ''];
    return `${id(firstId + at)} ${net}.${at + 1}:6379@16379 ${at === myself ? 'myself,' : ''}${role} 0 0 ${master + 1} connected${rest}`;
  });
  return [`$ redis-cli -h ${net}.${myself + 1} cluster nodes`, ...lines].join('\n');
}

export const nodes = nodesOf('10.42.0', 1);
/** The fourth server has replaced the first, and the third is asked. */
export const nodesAfterFailover = nodesOf('10.42.0', 1, [3, 1, 2], 2);
export const otherNodes = nodesOf('10.43.0', 1).replaceAll(/(\d)\1{39}/g, (old) => `a${old.slice(1)}`);

export const pods = [
  '$ kubectl get pods -o wide',
  'NAME      READY   STATUS    RESTARTS   AGE   IP          NODE',
  ...six.map((at) => `redis-${at}   1/1     Running   0          12d   10.42.0.${at + 1}   worker-${at}`),
].join('\n');

export const zones = [
  '$ kubectl get nodes -L topology.kubernetes.io/zone',
  'NAME       STATUS   ROLES    AGE   VERSION   ZONE',
  ...six.map((at) => `worker-${at}   Ready    <none>   90d   v1.29.3   europe-w-${'aabbcc'[at]}`),
].join('\n');

export const replicaInfo = `10.42.0.4:6379> INFO replication
# Replication
role:slave
master_host:10.42.0.1
master_port:6379
master_link_status:up
connected_slaves:0`;

const reply = (command: string, entries: readonly string[]): string =>
  [`10.5.0.11:26379> sentinel ${command}`, ...entries.flatMap((entry) => entry.split(' '))].join('\n');
const replica = (ip: string): string =>
  `name ${ip}:6379 ip ${ip} port 6379 flags slave master-link-status ok master-host 10.5.0.11 master-port 6379`;
const sentinel = (at: number): string => `name ${id(at)} ip 10.5.0.1${at} port 26379 flags sentinel`;

export const sentinels = [
  reply('masters', [
    'name shop ip 10.5.0.11 port 6379 flags master num-slaves 2 num-other-sentinels 2 quorum 3',
  ]),
  reply('replicas shop', [replica('10.5.0.12'), replica('10.5.0.13')]),
  reply('sentinels shop', [sentinel(2), sentinel(3)]),
].join('\n');
