// The glossary in Korean: what a term means everywhere, then in each deployment and version with a rule of its own.
import type { Glossary } from '../texts/panels/reading.ts';
import { errorTerms } from './errorTerms.ts';
import { failoverTerms } from './failoverTerms.ts';
import type { RoleNoun } from './roleNoun.ts';

export const glossary = (roleNoun: RoleNoun): Glossary => ({
  ...errorTerms(roleNoun),
  redis: {
    word: 'Redis(레디스)',
    meaning:
      '데이터를 키와 값으로 메모리에 저장해 매우 빠르게 응답하는 데이터베이스입니다. 캐시, 세션, 카운터, 큐에 많이 씁니다. Valkey는 Redis의 포크입니다.',
  },
  key: {
    word: '키(key)',
    meaning:
      'Redis가 값을 저장할 때 붙이는 이름입니다. SET name Ada 명령을 실행하면 name 키의 값이 Ada가 됩니다.',
  },
  node: {
    word: '노드(node)',
    meaning: 'Redis 서버 1대를 말합니다. 주로 클러스터에 속한 서버를 이렇게 부릅니다.',
  },
  master: {
    word: `${roleNoun.master}(${roleNoun.terms})`,
    meaning: '쓰기를 처리하는 서버입니다. 레플리카가 있으면 그 쓰기를 레플리카에 복제합니다.',
    cluster: `클러스터에서는 맡은 해시 슬롯의 키만 처리합니다. 슬롯을 맡은 ${roleNoun.master}만 과반수에 포함되고 투표할 수 있습니다.`,
    sentinel: `이 구성에서는 ${roleNoun.master} 1대가 모든 키를 저장합니다. 클라이언트는 센티널에서 ${roleNoun.master} 주소를 조회합니다.`,
    replication: `이 구성에서는 ${roleNoun.master} 1대가 모든 키를 저장합니다. ${roleNoun.master} 주소는 클라이언트에 직접 설정합니다.`,
  },
  replica: {
    word: '레플리카(replica, slave)',
    meaning: `${roleNoun.master} 1대의 데이터를 복제하는 서버입니다. Redis 출력에는 아직 slave로 표시됩니다.`,
    cluster: `클러스터에서는 READONLY를 보낸 연결의 읽기만 처리하고, 나머지 키 요청에는 MOVED로 응답합니다. ${roleNoun.master}에 장애가 나면 투표를 요청해 새 ${roleNoun.master}가 될 수 있습니다.`,
    sentinel: `이 구성에서는 읽기를 처리하고, 쓰기는 기본적으로 거부합니다. 스스로 ${roleNoun.master}가 되지 않으며 센티널이 승격시킵니다.`,
    replication: `이 구성에서는 읽기를 처리하고, 쓰기는 기본적으로 거부합니다. 스스로 ${roleNoun.master}가 되지 않으므로 사람이 REPLICAOF NO ONE으로 승격시켜야 합니다.`,
  },
  replication: {
    word: '복제(replication)',
    meaning: `${roleNoun.master}가 모든 쓰기를 레플리카에 보내 같은 데이터를 유지하는 방식입니다. 레플리카를 기다리지 않고 클라이언트에 응답하므로, 레플리카에는 최신 쓰기가 없을 수 있습니다.`,
  },
  cluster: {
    word: '클러스터(cluster)',
    meaning: `클러스터는 ${roleNoun.master} 여러 대가 해시 슬롯 단위로 키를 나눠 맡는 구성이며, 보통 ${roleNoun.master}마다 레플리카를 둡니다. 노드끼리 서로 감시하므로 센티널 없이 페일오버합니다.`,
  },
  shard: {
    word: '샤드, 샤딩(shard, sharding)',
    meaning: `샤드는 ${roleNoun.master} 1대와 그 레플리카의 묶음입니다. 클러스터처럼 키를 여러 샤드에 나눠 저장하는 방식이 샤딩입니다. 레플리카와 달리 샤드를 늘리면 저장 용량이 늘어납니다.`,
  },
  slot: {
    word: '슬롯(해시 슬롯, hash slot)',
    meaning: `클러스터의 모든 키는 해시 슬롯 16,384개 중 하나에 속합니다. 슬롯 번호는 키의 CRC16을 16384로 나눈 나머지입니다. 키에 {…}가 있으면 그 안의 문자열만 계산하므로 관련된 키를 한 슬롯에 모을 수 있습니다. 슬롯마다 담당 ${roleNoun.master}가 1대 있습니다. 하트비트에는 슬롯마다 1비트가 실리는데, 16,384개면 2kB에 그치면서 ${roleNoun.master} 약 1,000대에 나누기에도 충분합니다.`,
  },
  clusterBus: {
    word: '클러스터 버스(cluster bus)',
    meaning:
      '클러스터 노드끼리 통신하는 두 번째 포트(클라이언트 포트 + 10000)입니다. 하트비트, FAIL, 투표 요청, 투표, 슬롯 갱신을 바이너리 프로토콜로 주고받습니다. 클라이언트는 사용하지 않습니다.',
  },
  gossip: {
    word: '가십, 하트비트(gossip, heartbeat)',
    meaning:
      '클러스터 노드는 서로 PING을 보냅니다. 1초마다 무작위로 고른 5대 중 1대에, 그리고 마지막 PONG이 노드 타임아웃의 절반보다 오래된 노드에 보냅니다. PING과 PONG에는 보낸 노드의 슬롯과 에포크, 다른 노드 몇 대의 상태 정보도 담깁니다. 이 정보가 가십입니다.',
    variant: {
      trait: 'spreadsForget',
      is: true,
      meaning:
        '클러스터 노드는 서로 PING을 보냅니다. 1초마다 무작위로 고른 5대 중 1대에, 그리고 마지막 PONG이 노드 타임아웃의 절반보다 오래된 노드에 보냅니다. PING과 PONG에는 보낸 노드의 슬롯과 에포크, 다른 노드 몇 대의 상태 정보도 담깁니다. 이 정보가 가십입니다. CLUSTER FORGET 결과도 가십으로 다른 노드에 전파됩니다.',
    },
  },
  nodeTimeout: {
    word: '노드 타임아웃(node timeout)',
    meaning:
      '클러스터에서 응답이 얼마나 오래 없으면 장애를 의심할지 정하는 설정(cluster-node-timeout)입니다. Redis 기본값은 15초이고, 여기서는 시나리오에 따로 없으면 5초입니다. 다른 여러 대기 시간도 이 값을 기준으로 정해집니다.',
  },
  ...failoverTerms(roleNoun),
  epoch: {
    word: '에포크(epoch)',
    meaning:
      '선거마다 붙는 번호로, 증가하기만 합니다. 클러스터 노드와 센티널은 지금까지 받은 가장 큰 값을 저장하고, 선거를 시작할 때마다 1씩 올립니다. Raft의 term과 같은 역할을 합니다.',
  },
  configEpoch: {
    word: 'config epoch',
    meaning: `어느 서버가 ${roleNoun.master}인지에 대한 정보의 버전 번호입니다. 정보가 서로 다르면 번호가 큰 쪽을 따릅니다.`,
    cluster: `클러스터에서는 ${roleNoun.master}마다 맡은 슬롯에 대한 값이 있습니다. 두 ${roleNoun.master}의 값이 같으면 노드 ID가 작은 쪽이 새 에포크로 바꿉니다.`,
    sentinel: `센티널에서는 현재 ${roleNoun.master}를 정한 페일오버의 에포크입니다. 더 큰 값을 받은 센티널은 그 ${roleNoun.master}로 전환합니다.`,
  },
  update: {
    word: 'UPDATE',
    meaning: `슬롯 정보가 오래된 클러스터 노드에 보내는 메시지로, config epoch가 더 큰 담당 노드를 알려 줍니다. 복귀한 ${roleNoun.master}는 이 메시지를 받고 레플리카로 바뀝니다.`,
  },
  offset: {
    word: '오프셋(offset)',
    meaning: `${roleNoun.master}가 복제 스트림에 쓴 바이트 수, 또는 레플리카가 처리한 바이트 수입니다. 같은 복제 이력 안에서는 두 값의 차이로 레플리카가 얼마나 뒤처졌는지 알 수 있습니다.`,
  },
  lag: {
    word: '복제 지연(lag)',
    meaning: `${roleNoun.master}가 쓴 데이터 중 레플리카가 아직 처리하지 못한 바이트입니다. 지금 ${roleNoun.master}가 종료되고 레플리카가 승격되면 이만큼의 쓰기가 OK 응답을 받았더라도 유실됩니다. 시간으로 표시할 때는 OK 응답을 받은 쓰기 중 레플리카에 없는 가장 오래된 쓰기의 경과 시간이며, 0.0초는 빠진 쓰기가 없다는 뜻입니다.`,
  },
  replid: {
    word: '복제 ID(replid)',
    meaning:
      '복제 이력의 ID로, 16진수 40자리입니다. 오프셋은 같은 이력 안에서만 비교할 수 있습니다. 승격된 레플리카는 새 이력을 시작하고 이전 ID도 저장합니다.',
  },
  fullResync: {
    word: '전체 재동기화(full resync)',
    meaning: `레플리카가 기존 데이터를 버리고 ${roleNoun.master}의 전체 스냅샷과 이후의 스트림을 받는 과정입니다. 데이터가 클수록 오래 걸립니다.`,
  },
  acknowledged: {
    word: 'OK 받은 쓰기(acknowledged write)',
    meaning: `${roleNoun.master}가 오류 없이 OK나 숫자 등으로 응답한 쓰기입니다. Redis는 복제를 기다리지 않고, 기본 설정에서는 디스크 저장도 기다리지 않고 응답합니다. 그래서 OK 응답을 받은 쓰기도 비정상 종료나 페일오버로 유실될 수 있습니다.`,
  },
  atomicMigration: {
    word: '원자적 슬롯 마이그레이션(atomic slot migration)',
    meaning:
      'Redis 8.8과 Valkey 9.1 클러스터에서 슬롯을 한 번에 옮기는 방식입니다. 원본 노드가 스냅샷과 그 뒤의 쓰기를 보내고 쓰기를 잠시 멈추면 대상 노드가 슬롯을 넘겨받습니다. 클라이언트는 ASK나 TRYAGAIN 없이 MOVED만 한 번 받습니다. Redis는 대상 노드에서 시작하고 실패하면 재시도하며, Valkey는 원본 노드에서 시작하고 실패하면 그대로 끝납니다.',
  },
  slotTable: {
    word: '슬롯 테이블(slot table)',
    meaning:
      '클러스터 클라이언트가 저장하는 슬롯별 담당 노드 목록입니다. 이 목록 덕분에 대부분의 요청을 바로 담당 노드에 보냅니다. 목록이 오래되면 MOVED 응답을 받고 갱신합니다.',
  },
  fullCoverage: {
    word: '전체 커버리지(full coverage)',
    meaning:
      '클러스터의 cluster-require-full-coverage 설정으로, 기본값은 yes입니다. 담당 노드가 없거나 담당 노드가 FAIL인 슬롯이 하나라도 있으면 키를 다루는 모든 명령을 거부합니다. no로 바꾸면 나머지 슬롯은 계속 처리합니다.',
  },
  minority: {
    word: '소수 쪽(minority)',
    meaning: '네트워크 파티션에서 과반수의 표를 모을 수 없는 쪽입니다.',
    cluster: `클러스터에서는 장애를 확정하거나 새 ${roleNoun.master}를 선출할 수 없고, 이쪽의 ${roleNoun.master}는 노드 타임아웃 정도가 지나면 쓰기를 거부합니다. 그때까지 OK로 응답한 쓰기는 유실될 수 있습니다.`,
    sentinel: `이쪽의 센티널은 리더를 선출할 수 없습니다. 이쪽의 ${roleNoun.master}는 기본 설정에서 쓰기를 계속 받으며, 그 쓰기는 유실될 수 있습니다.`,
  },
  nodesConf: {
    word: 'nodes.conf',
    meaning:
      '노드가 클러스터 정보를 저장하는 파일입니다. 노드 ID, 주소, 슬롯, 에포크, 마지막 투표가 들어 있으며 강제 종료해도 남습니다. 데이터가 얼마나 남는지는 영속성 설정에 따라 다릅니다.',
  },
  standalone: {
    word: '단일 서버(Standalone)',
    meaning:
      '레플리카도 클러스터도 없는 redis-server 1대입니다. 모든 키를 저장하며, 종료되면 대신할 서버가 없습니다. 재시작하면 디스크에 저장된 데이터만 복구됩니다.',
  },
  replicaof: {
    word: 'REPLICAOF',
    meaning: `REPLICAOF host port는 다른 서버를 복제하게 하고, REPLICAOF NO ONE은 현재 데이터를 가진 ${roleNoun.master}로 만듭니다.`,
    cluster: '클러스터 노드는 이 명령을 거부합니다. 대신 CLUSTER REPLICATE와 CLUSTER FAILOVER를 사용합니다.',
    sentinel: '페일오버 중에는 센티널이 이 명령을 보냅니다.',
    replication: '센티널이 없으면 사람이 서버마다 직접 실행해야 합니다.',
  },
  stale: {
    word: '오래된 값 읽기(stale read)',
    meaning: `최신 쓰기를 아직 복제하지 못한 레플리카에서 읽은 값입니다. replica-serve-stale-data가 no가 아니면 ${roleNoun.master}와 연결이 끊긴 동안에도 레플리카가 읽기에 응답합니다.`,
    cluster: '클러스터에서는 READONLY를 보낸 연결의 읽기에만 응답합니다.',
  },
  minReplicas: {
    word: 'min-replicas-to-write',
    meaning: `min-replicas-max-lag초 안에 응답한 레플리카가 이 값보다 적으면 ${roleNoun.master}가 NOREPLICAS로 쓰기를 거부합니다. 스플릿 브레인에서 유실되는 쓰기를 줄이는 대신 가용성이 낮아집니다.`,
  },
  wait: {
    word: 'WAIT',
    meaning:
      'WAIT n ms는 레플리카 n대가 복제를 확인하거나 제한 시간이 지날 때까지 기다린 뒤, 확인한 레플리카 수를 반환합니다. 쓰기는 이미 실행됐으며 취소되지 않습니다.',
  },
  rdb: {
    word: 'RDB 파일',
    meaning:
      '자식 프로세스가 주기적으로 저장하는 전체 스냅샷입니다. save 5 1은 키가 1개 이상 바뀌면 5초 뒤 저장한다는 뜻입니다. 비정상 종료되면 마지막 저장 이후의 쓰기가 유실됩니다.',
  },
  aof: {
    word: 'AOF(append-only file)',
    meaning:
      '모든 쓰기를 파일에 추가하고(appendonly yes) 1초마다 디스크에 동기화합니다(appendfsync everysec). 서버는 시작할 때 이 파일의 명령을 다시 실행합니다.',
  },
  sentinel: {
    word: '센티널(Sentinel)',
    meaning: `서버에 PING을 보내 상태를 확인하고, 다른 센티널과 ${roleNoun.master} 다운에 합의한 뒤 페일오버를 수행하는 프로세스입니다. 클라이언트는 SENTINEL GET-MASTER-ADDR-BY-NAME으로 ${roleNoun.master} 주소를 확인합니다. 1대가 죽어도 과반수가 남으려면 최소 3대가 필요합니다.`,
  },
  sdown: {
    word: 'SDOWN',
    meaning:
      '센티널 1대가 내린 주관적 다운(subjectively down) 판단입니다. down-after-milliseconds 동안 정상 응답을 받지 못했다는 뜻입니다. 클러스터의 PFAIL처럼 클라이언트에는 영향이 없습니다.',
  },
  odown: {
    word: 'ODOWN',
    meaning: `센티널이 합의한 객관적 다운(objectively down) 상태입니다. ${roleNoun.master}를 SDOWN으로 판단한 센티널이 자신을 포함해 쿼럼만큼 모이면 됩니다. ${roleNoun.master}에만 적용되며, 이때부터 페일오버를 시작할 수 있습니다.`,
  },
  sentinelQuorum: {
    word: '쿼럼(quorum)',
    meaning: `센티널 몇 대가 ${roleNoun.master}를 다운으로 판단해야 페일오버를 시도할지 정하는 sentinel.conf의 설정입니다. 리더로 선출되려면 종료된 센티널까지 포함한 전체의 과반수도 필요합니다.`,
  },
  leader: {
    word: '리더(leader)',
    meaning:
      '페일오버를 수행하는 센티널입니다. 새 에포크에서 다른 센티널에 투표를 요청하고, 센티널은 에포크마다 한 번, 먼저 요청한 쪽에 투표합니다. 전체의 과반수와 쿼럼을 모두 채워야 선출됩니다.',
  },
  tilt: {
    word: 'TILT',
    meaning:
      '시스템 시간이 갑자기 바뀌었거나 2초 넘게 정지했던 센티널이 들어가는 보호 모드입니다. 30초 동안 감시만 하고, 페일오버를 시작하지 않으며, 다운 여부를 묻는 요청에 아니라고 응답합니다.',
  },
  splitBrain: {
    word: '스플릿 브레인(split brain)',
    meaning: `같은 키를 맡은 ${roleNoun.master}가 동시에 2대인 상태입니다. 차단된 쪽에 이전 ${roleNoun.master}가 남은 채 반대쪽에서 새 ${roleNoun.master}가 승격되면 생깁니다. 한쪽이 레플리카가 되면 그쪽에만 있던 쓰기는 OK 응답을 받았더라도 유실됩니다.`,
    cluster: `클러스터에서는 이전 ${roleNoun.master}가 노드 타임아웃 정도가 지나면 쓰기를 거부하고, 네트워크가 복구되면 레플리카가 됩니다.`,
    sentinel: `이전 ${roleNoun.master}는 기본 설정에서 쓰기를 계속 받습니다. 네트워크가 복구되면 센티널이 레플리카로 바꿉니다.`,
    replication: `센티널이 없으면 사람이 한쪽을 고를 때까지 둘 다 ${roleNoun.master}로 남습니다.`,
  },
  scaleUp: {
    word: '스케일 업(scale up)',
    meaning:
      '서버의 CPU나 메모리를 더 좋은 것으로 바꾸는 방법입니다. 프로그램은 고치지 않아도 되지만 가장 큰 장비보다 더 키울 수는 없습니다.',
  },
  scaleOut: {
    word: '스케일 아웃(scale out)',
    meaning: `클러스터처럼 서버를 더 추가해 키우는 방법입니다. 새 ${roleNoun.master}가 다른 ${roleNoun.master}의 슬롯을 넘겨받아 키와 부하를 나눠 맡습니다.`,
  },
  maxmemory: {
    word: 'maxmemory',
    meaning:
      '서버가 사용할 수 있는 메모리 한도입니다. 기본값인 noeviction에서는 한도에 이르면 쓰기를 OOM 오류로 거부하고 읽기는 계속 처리합니다. 한 서버의 메모리를 늘리는 방식이 스케일 업이며, 더 큰 장비가 없으면 한계에 이릅니다.',
  },
  hotKey: {
    word: '핫 키(hot key)',
    meaning: `요청이 유난히 많이 몰리는 키입니다. 키 하나는 ${roleNoun.master} 1대가 맡으므로 ${roleNoun.master}를 늘려도 그 부하는 나뉘지 않습니다.`,
  },
  cacheAside: {
    word: '캐시 어사이드(cache-aside)',
    meaning:
      'Redis를 캐시로 쓰는 일반적인 방식입니다. 앱은 먼저 Redis를 조회하고, 값이 없으면 데이터베이스에서 읽은 뒤 TTL과 함께 Redis에 저장합니다.',
  },
  metastable: {
    word: '준안정 장애(metastable failure)',
    meaning:
      '원인이 사라진 뒤에도 계속되는 장애입니다. 예를 들어 캐시가 비면 데이터베이스에 과부하가 걸리고, 응답이 너무 늦어 캐시를 다시 채우지 못합니다. 트래픽을 줄이면 풀립니다.',
  },
  idempotent: {
    word: '멱등성(idempotence)',
    meaning:
      '명령을 두 번 실행해도 한 번 실행했을 때와 데이터가 같은 성질입니다. SET은 멱등하지만 RPUSH와 INCR은 그렇지 않습니다. 응답을 받지 못한 클라이언트가 재시도하면 명령이 두 번 실행될 수 있습니다.',
  },
  zone: {
    word: '존(zone)',
    meaning: `랙이나 데이터 센터처럼 함께 장애가 나는 장비의 묶음입니다. ${roleNoun.master}와 레플리카를 서로 다른 존에 배치하며, 존 전체를 강제 종료하거나 차단할 수 있습니다.`,
  },
  hashTag: {
    word: '해시 태그(hash tag)',
    meaning:
      '클러스터에서 키 이름 중 중괄호 안의 부분입니다. 이 부분만 해시하므로 {user1}:name과 {user1}:cart는 같은 슬롯에 속하고, 명령 하나로 함께 다룰 수 있습니다.',
  },
  resharding: {
    word: '리샤딩(resharding)',
    meaning: `클러스터에서 서비스를 계속하면서 슬롯과 그 키를 다른 ${roleNoun.master}로 옮기는 작업입니다. 새 ${roleNoun.master}는 이렇게 슬롯을 받기 전까지 키가 없습니다.`,
  },
  backlog: {
    word: '백로그(backlog)',
    meaning: `${roleNoun.master}가 메모리에 보관하는 복제 스트림의 최근 부분입니다(repl-backlog-size). 이보다 많이 놓친 레플리카는 전체 재동기화가 필요합니다.`,
  },
  partialResync: {
    word: '부분 재동기화(partial resync)',
    meaning: `연결이 잠깐 끊겼던 레플리카가 놓친 쓰기만 ${roleNoun.master}의 백로그에서 받습니다. 갖고 있던 데이터는 그대로 둡니다.`,
  },
  manualFailover: {
    word: '수동 페일오버(manual failover)',
    meaning: `업그레이드 등을 앞두고 사람이 요청하는 ${roleNoun.master} 교체입니다. CLUSTER FAILOVER를 쓰면 레플리카가 따라잡을 때까지 ${roleNoun.master}가 쓰기를 보류하므로 유실이 없습니다.`,
  },
  replicaMigration: {
    word: '레플리카 마이그레이션(replica migration)',
    meaning: `클러스터에서 마지막 레플리카를 잃은 ${roleNoun.master}에게, 여분이 있는 다른 ${roleNoun.master}의 레플리카가 옮겨 가는 동작입니다.`,
  },
});
