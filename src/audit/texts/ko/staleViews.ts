// Korean: nodes of a cluster that disagree about who has a slot.
import type { Symptom } from '../../read';
import { inSafeOrder } from './openSlots';

type Sign = Omit<Symptom, 'line'>;

const close = ({ sign, name }: Sign): string =>
  `${name}에서 CLUSTER SETSLOT ${sign.split(',')[0]} STABLE 명령을 실행하세요.${sign.includes(',') ? ' 나머지 슬롯도 마찬가지입니다.' : ''} 이미 옮겨진 키는 이 노드에 남아 클라이언트가 찾지 못합니다. 되찾으려면 이 노드가 새 소유자를 인식한 뒤, 이동을 다시 여세요(이 노드에서 SETSLOT IMPORTING, 새 소유자에서 MIGRATING). ${inSafeOrder} redis-cli --cluster fix는 아직 옮기지 않은 키를 삭제할 수 있으니 쓰지 마세요.`;

export function disagreementText(symptom: Sign): readonly [shown: string, todo: string] {
  const { kind, sign, name } = symptom;
  if (kind === 'strandedKeys')
    return [
      `${name} 노드가 현재 소유자 모르게 ${sign}번 슬롯을 가져오는 상태로 남아 있습니다`,
      `주로 원본 노드가 페일오버된 뒤에 생깁니다. 이미 옮긴 키가 있다면 클라이언트가 찾지 못합니다. 그 수는 ${name}에서 CLUSTER COUNTKEYSINSLOT ${parseInt(sign, 10)} 명령으로 확인하세요. redis-cli --cluster fix는 나머지 키를 삭제할 수 있으니 실행하지 마세요.`,
    ];
  if (kind === 'unheardSource')
    return [
      `${name} 노드가 ${sign}번 슬롯을 가져오는 중인데, 현재 소유자도 이를 아는지는 이 출력으로 알 수 없습니다`,
      '원본 Redis 노드가 페일오버된 뒤처럼 소유자에 이동 상태가 없다면 이미 옮긴 키가 지금 조회되지 않을 수 있습니다. 소유자의 CLUSTER NODES 출력도 붙여 넣으세요.',
    ];
  if (kind === 'staleImport')
    return [
      `${name} 노드가 장애 난 마스터에서 ${sign}번 슬롯을 가져오는 상태로 남아 새 소유자를 무시합니다`,
      close(symptom),
    ];
  if (kind === 'likelyStaleImport')
    return [
      `${name} 노드가 장애 난 마스터에서 ${sign}번 슬롯을 가져오는 상태로 남아 있고, 그 마스터는 이미 교체된 것으로 보입니다`,
      `추정이므로 다른 마스터의 CLUSTER NODES 출력을 확인하세요. 거기에도 실행 중인 소유자가 없으면 장애 난 마스터를 다시 시작하세요. 소유자가 있으면 ${close(symptom)}`,
    ];
  if (kind === 'staleView')
    return [
      `다른 노드와 달리 ${name} 노드는 ${sign}번 슬롯의 실행 중인 소유자를 모릅니다`,
      `출력 시점이 서로 다를 수 있으니 ${name}에서 다시 확인하세요. 그대로라면 이 노드와 소유자가 서로의 버스 포트에 연결되는지 확인하세요. CLUSTER FORGET 직후라면 1분 기다리세요. 슬롯을 새로 할당하지 마세요.`,
    ];
  if (kind === 'forgottenMaster' || kind === 'unlistedMaster')
    return [
      `${sign}번 슬롯의 마스터가 실행 중인데 ${name} 노드의 목록에는 없습니다`,
      `${kind === 'unlistedMaster' ? `출력이 잘린 것이 아니라면 이 노드는 지금 요청을 거부하고 있습니다. ${name}의 CLUSTER INFO로 확인하세요. ` : ''}그 마스터를 잊은 상태라면 이 노드에서 마스터의 주소로 CLUSTER MEET 명령을 실행하세요. 슬롯을 새로 할당하지 마세요.`,
    ];
  if (sign !== '')
    return [
      `${name} 노드와 다른 노드가 ${sign}번 슬롯의 소유자를 서로 다르게 알고 있습니다`,
      `출력 시점이 서로 다를 수 있습니다. ${name}의 CLUSTER NODES, CLUSTER INFO 출력을 새로 붙여 넣으세요.`,
    ];
  return [
    'redis-cli --cluster check 결과 노드 간 슬롯 정보가 달라 일부 노드가 요청을 거부하고 있을 수 있습니다',
    `${name ? `슬롯을 가져오는 중인 ${name}` : '각 마스터'}의 CLUSTER NODES, CLUSTER INFO 출력을 붙여 넣으세요. 이미 해결됐다면 check 출력을 새로 붙여 넣으세요.`,
  ];
}

/** The verdict, if a master refuses its keys by its own view. */
export const staleVerdict = (symptom: Symptom) => ({
  title: `지금 ${symptom.name}의 키를 사용할 수 없습니다`,
  line: `${disagreementText(symptom)[0]}. 그래서 다른 노드가 정상이어도 이 노드는 CLUSTERDOWN 오류로 응답합니다. ${disagreementText(symptom)[1]}`,
});

export const strandedVerdict = (symptom: Symptom) => ({
  title: `지금 ${symptom.sign}번 슬롯의 일부 키가 조회되지 않을 수 있습니다`,
  line: disagreementText(symptom).join('. '),
});
