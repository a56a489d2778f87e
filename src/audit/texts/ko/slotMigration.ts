// Korean: the finding about an atomic slot migration.
import type { Finding } from '../../findings/findings';
import type { FindingText } from '../findings';

const cancel = {
  source: '원본 노드에서 CLUSTER CANCELSLOTMIGRATIONS',
  target: '대상 노드에서 CLUSTER MIGRATION CANCEL ALL',
};

const again = {
  source:
    '원인은 message 항목에 나옵니다. 원인을 해결하고, 대상 노드에서 이 슬롯의 CLUSTER COUNTKEYSINSLOT 결과가 0인지 확인한 뒤에 다시 시작하세요. 키가 남아 있으면 Valkey가 비정상 종료됩니다.',
  target:
    '원인은 last_error 항목에 나옵니다. 대상 노드는 취소할 때까지 재시도하므로 그 노드의 CLUSTER MIGRATION STATUS ALL 출력을 추가하세요.',
};

/** `slots` names them, if a text does. */
export function slotMigration(
  { from, to, state, starter, isSourceTooOld }: Finding<'slotMigration'>,
  slots: string | null,
): FindingText {
  const stop = `중단하려면 ${cancel[starter]} 명령을 실행하세요. 슬롯과 키는 원본 노드에 그대로 남습니다.`;
  return {
    title: `${slots ?? '슬롯'} 원자적 마이그레이션 ${{ running: '진행 중', retrying: '실패 후 재시도 중', failed: '실패' }[state]}${from && to ? `(${from} → ${to})` : ''}`,
    cost:
      state === 'failed'
        ? '슬롯과 키는 원본 노드의 샤드에 그대로 남아 있습니다.'
        : '이동이 끝날 때까지 원본 노드가 이 슬롯을 처리하고, 마지막에 쓰기를 잠시 멈춥니다. 어느 쪽이든 페일오버가 일어나면 이동이 끊깁니다.',
    rule: '대상 노드는 키를 모두 받은 뒤에 슬롯을 한꺼번에 넘겨받습니다. 그 전에는 CLUSTER NODES 출력에 아무 표시도 없습니다.',
    todo: {
      running: `끝날 때까지 역할이나 슬롯을 바꾸지 말고 양쪽 노드도 재시작하지 마세요. 진행 상태는 아래 명령으로 확인합니다. ${stop} 끝나면 출력을 다시 붙여 넣으세요.`,
      retrying: isSourceTooOld
        ? `${from}의 버전이 낮아 원자적 마이그레이션을 지원하지 않으므로 재시도해도 계속 실패합니다. ${stop} 그다음 원본 노드를 업그레이드하거나 redis-cli --cluster reshard 명령으로 슬롯을 옮기세요.`
        : `원인은 아래 명령의 last_error 항목에 나옵니다. 원인을 해결하면 자동으로 다시 진행됩니다. ${stop}`,
      failed: again[starter],
    }[state],
  };
}
