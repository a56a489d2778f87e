// Korean: how slots without a reachable owner get one again, without a loss of the keys that are left.
import { josa } from '../../../i18n/josa';
import { names, rejoin } from './fix';

type Names = readonly string[];

/** Goes with every advice to give slots away with redis-cli --cluster fix. */
export const beforeFix =
  'redis-cli --cluster fix는 클러스터 안의 노드에 남은 이 슬롯의 키까지 삭제할 수 있습니다. 먼저 레플리카를 포함해 키가 있을 만한 모든 서버에서 DBSIZE를 확인하고, 키가 있는 서버는 SAVE를 실행해 파일을 복사해 두세요.';

export const saveFirst = (servers: Names): string =>
  `${names(servers)}의 마스터를 모르는 노드가 있습니다. 이 점검의 규칙으로는 판단할 수 없는 상태여서 명령을 제시하지 않습니다. 키가 해당 서버에만 남아 있을 수 있으니 먼저 서버마다 DBSIZE를 확인하고, SAVE를 실행해 파일을 복사해 두세요. 그 전에는 서버를 다시 시작하거나 CLUSTER REPLICATE 명령을 실행하지 마세요. 마스터를 모르는 노드는 CLUSTER FAILOVER FORCE에 투표하지 않으며, redis-cli --cluster fix는 키를 삭제할 수 있습니다.`;

/** How a server with a new id becomes a replica. With keys, it would claim their slots and refuse CLUSTER REPLICATE. */
export const joinAnew = (oldIds: Names): string =>
  `이전에 ${names(oldIds)} ID를 쓰던 서버는 nodes.conf 파일이 사라졌거나 초기화돼 자동으로 복귀하지 않습니다. 그 서버의 CLUSTER NODES에 자신만 나온다면 새 레플리카로 쓸 수 있습니다. 서버를 종료하고 데이터 디렉터리의 파일을 안전한 곳으로 옮긴 뒤, 마스터와 같은 버전의 빈 서버로 시작하세요. 그다음 그 서버에서 마스터의 주소로 CLUSTER MEET 명령을, 몇 초 뒤 마스터의 ID로 CLUSTER REPLICATE 명령을 실행하세요.`;

function findKeys(down: Names): string {
  const start =
    down.length > 0
      ? `${names(down)}의 디스크에는 남아 있을 수 있습니다. 데이터 파일을 복사해 두고, 이전 마스터의 주소에서 실행 중인 서버가 있으면 종료하세요. 그 서버가 비어 있어도 레플리카가 그대로 복제하기 때문입니다. 그다음 ${josa(names(down), '을/를')} 시작해 DBSIZE로 키를 확인하고, 키가 있는 레플리카에서 CLUSTER FAILOVER FORCE를 실행하세요. 키가 없다면`
      : '먼저';
  return `데이터가 있는 레플리카 중 실행 중인 것이 없습니다. ${start} 이 키를 가진 채 혼자 실행 중이거나 디스크에 키가 남은 서버를 찾아 그 서버의 CLUSTER NODES 출력을 추가하세요. ${beforeFix} 키가 남은 서버가 없을 때만 모든 노드에서 CLUSTER FORGET 명령으로 이전 ID를 제거한 뒤 redis-cli --cluster fix로 슬롯을 다른 마스터에 할당하세요. 그러면 이 슬롯의 키는 포기하게 됩니다.`;
}

/** For a master that has lost its address and has no running replica. `holders` run alone with keys of its slots. */
export function withoutHeir(
  { holders = [], down = [] }: { holders?: Names; down?: Names },
  hasSteps = false,
): string {
  if (holders.length === 0) return findKeys(down);
  const it = holders.length === 1 ? '이 서버' : '데이터가 가장 최신인 서버';
  const how = hasSteps
    ? '아래 명령을 순서대로 실행하면 됩니다. Redis 7.0 이전에서는 CLUSTER ADDSLOTS 명령에 슬롯을 나열하세요.'
    : '모든 노드에서 CLUSTER FORGET 명령으로 이전 ID를 제거하세요. 그 서버에서는 CLUSTER DELSLOTS 명령으로 다른 마스터의 슬롯을 빼고 CLUSTER ADDSLOTS 명령으로 빠진 슬롯을 추가하세요. 그다음 CLUSTER SET-CONFIG-EPOCH 명령으로 다른 모든 노드보다 큰 값을 지정하고 CLUSTER MEET 명령을 실행하면 됩니다.';
  return `${josa(names(holders), '이/가')} 이 슬롯의 키를 가진 채 혼자 실행 중입니다. 데이터 파일을 복사해 둔 뒤 ${it}에 슬롯을 돌려주세요. ${how} CLUSTER MEET 명령을 먼저 실행하면 키가 삭제될 수 있습니다. redis-cli --cluster fix는 슬롯을 다른 마스터에 할당해 키를 포기하게 되므로 쓰지 마세요.${down.length > 0 ? ` ${rejoin(down)}` : ''}`;
}
