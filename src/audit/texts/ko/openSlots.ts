// Korean: how to end the move of a slot without losing keys.
import type { Finding } from '../../findings/findings';
import type { ToDo } from '../findings';
import { josa } from '../../../i18n/josa';
import { sentences } from '../../../i18n/sentences';
import { list } from '../../../i18n/ko/format';

export const fixMayDelete = 'redis-cli --cluster fix는 아직 옮기지 않은 키를 삭제할 수 있으니 쓰지 마세요.';

export const reopenMove =
  '교체된 대상 노드로 이미 옮긴 키를 되찾으려면 이동을 다시 연 뒤(새 마스터에서 SETSLOT IMPORTING, 원본 노드에서 MIGRATING) 끝내야 합니다.';

export const inSafeOrder =
  '원본 노드에 남은 키를 MIGRATE 명령으로 모두 옮긴 다음에만 대상 노드, 원본 노드 순서로 SETSLOT NODE 명령을 실행하세요.';

const leftover = (from: string): string =>
  `${from}에는 이제 이 슬롯이 없습니다. 아래 명령은 남은 이동 상태만 지우고 키는 삭제하지 않습니다.`;

const closeFirst = ({ stranded, slots, from, to, others = [] }: Finding<'openSlots'>): string | false =>
  stranded === 'stale' &&
  `먼저 ${list([to, ...others])}에서 CLUSTER SETSLOT ${slots[0]?.[0]} STABLE 명령을 실행하고, 그 노드의 CLUSTER NODES 출력에서 이 슬롯이 ${from}의 것으로 나올 때까지 기다리세요.`;

const busyKey = (taker: string, giver: string): string =>
  `BUSYKEY 오류는 양쪽에 같은 키가 있다는 뜻입니다. 맞는 값을 ${taker}에 남기고, ${giver}의 키는 ASKING, DEL 명령으로 삭제하세요.`;

function undoMove(move: Finding<'openSlots'>): ToDo {
  const { slots, from, drained = [] } = move;
  const [slot, last, to] = [slots[0]?.[0], slots.at(-1)?.[1], list(drained)];
  return {
    todo: sentences(
      closeFirst(move),
      `버전이 달라 ${to}에서 ${from}의 키를 읽지 못할 수 있고, 그러면 MIGRATE 명령이 “DUMP payload version or checksum are wrong” 오류로 실패합니다. 리샤딩을 중단하고 이동을 되돌리세요.`,
      `클라이언트가 ${to}에 새로 만든 키는 되돌릴 때까지 조회되지 않으니, 가능하면 쓰기를 멈추세요.`,
      'GETKEYSINSLOT 결과에 나온 키를 MIGRATE 명령에 넣고, 결과가 빌 때까지 두 명령을 반복하세요. 비밀번호가 있다면 KEYS 앞에 AUTH 옵션과 비밀번호를 넣으세요.',
    ),
    afterwards: sentences(
      busyKey(from, to),
      `그다음에만 ${to}에서 CLUSTER SETSLOT ${slot} STABLE 명령을 실행하세요.`,
      slot !== last && '나머지 슬롯도 마찬가지입니다.',
      `슬롯을 다시 옮기기 전에 ${to}의 레플리카, ${to} 순서로 업그레이드하세요. 여기서는 redis-cli --cluster fix를 쓰지 마세요.`,
    ),
  };
}

/** Where the commands can be given, or the old target must run first. */
export function endMove(move: Finding<'openSlots'>): ToDo {
  const { slots, from, to, gone, successor, newOwner, mend } = move;
  if (move.isUndone) return undoMove(move);
  if (move.isLeftover) return { todo: leftover(from) };
  if (successor === null)
    return {
      todo: `${to}에는 이제 슬롯이 없고, 이미 옮긴 키는 그 자리를 이어받은 마스터가 있다면 거기에 있습니다. ${josa(to, '을/를')} 다시 시작한 뒤 출력을 다시 붙여 넣으면 명령을 안내합니다. ${reopenMove}`,
    };
  const replaced =
    successor !== undefined &&
    `이미 옮긴 키는 ${josa(to, '을/를')} 대체한 ${successor}에 있습니다. 아래 명령은 그 노드를 대상으로 이동을 다시 엽니다.`;
  if (!newOwner)
    return {
      todo:
        gone && mend.length > 0
          ? `한쪽 노드가 없습니다. 아래 명령은 남은 쪽이 슬롯을 맡도록 정리합니다. ${reopenMove}`
          : `이 출력으로는 슬롯을 맡은 마스터를 확정할 수 없습니다. 모든 마스터의 CLUSTER NODES 출력을 붙여 넣으세요. ${fixMayDelete}`,
    };
  const extra = move.drained && list(move.drained);
  const [slot, last] = [slots[0]?.[0], slots.at(-1)?.[1]];
  return {
    todo: sentences(
      closeFirst(move),
      replaced,
      extra !== undefined &&
        `키가 여러 마스터로 옮겨졌을 수 있습니다. 아래 명령은 ${extra}의 키부터 모두 ${newOwner.name}에 모읍니다.`,
      '진행 중인 리샤딩이 없다면 남은 키부터 옮기세요. GETKEYSINSLOT 결과에 나온 키를 MIGRATE 명령에 넣고, 결과가 빌 때까지 두 명령을 반복하세요. 비밀번호가 있다면 KEYS 앞에 AUTH 옵션과 비밀번호를 넣으세요.',
    ),
    afterwards: sentences(
      extra !== undefined &&
        `${busyKey(newOwner.name, extra)} ${extra}에 남은 키가 없으면 그 노드에서 CLUSTER SETSLOT ${slot} STABLE 명령을 실행하세요.`,
      `그다음에만 ${newOwner.name}, ${from} 순서로 CLUSTER SETSLOT ${slot} NODE ${newOwner.id} 명령을 실행하세요. 먼저 실행하면 ${from}에 남은 키가 삭제됩니다.`,
      slot !== last && '나머지 슬롯도 마찬가지입니다.',
      'redis-cli --cluster fix도 남은 키를 삭제할 수 있으니 여기서는 쓰지 마세요.',
      'MIGRATE 명령이 DUMP payload version 오류로 실패하면 소유자를 바꾸지 말고 각 노드의 INFO server 출력을 추가하세요.',
    ),
  };
}

export const dropImportMark =
  '시작하기 전에 그 노드의 nodes.conf에서 “myself”가 있는 줄을 찾아, 줄 끝에 [슬롯 번호-<-노드 ID] 형태의 항목이 있으면 대괄호까지 모두 지우세요. 가져오던 슬롯의 표시이며, 남아 있으면 Valkey가 오래된 데이터로 샤드를 되찾아 새 마스터의 데이터를 지울 수 있습니다.';
