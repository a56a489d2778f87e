// Korean: the finding about several masters of the same keys, outside a cluster.
import type { Finding } from '../../findings/findings';
import type { FindingText } from '../findings';
import { josa } from '../../../i18n/josa';
import { names, whileMixed } from './fix';
import { number } from '../../../i18n/ko/format';
import { sentences, tellSentinels } from './recovery';

export function twoMasters(finding: Finding<'twoMasters'>): FindingText {
  const { masters, alone, keyCounts, demoted, fullest, isMixed } = finding;
  return {
    title: `마스터 중복: ${names(masters)}`,
    cost: '클라이언트가 여러 마스터에 쓰면 한 대를 뺀 나머지에 쓴 데이터는 유실됩니다.',
    rule: '페일오버로 교체된 마스터도 센티널이나 운영자가 REPLICAOF를 보낼 때까지는 계속 마스터로 동작합니다.',
    todo: sentences(
      demoted &&
        `지금 바로 ${names(demoted)}의 데이터를 백업하세요. 데이터 파일을 복사하고 redis-cli --rdb 명령으로 스냅샷을 받아 두세요. 센티널은 다른 서버를 마스터로 보고 있습니다. 센티널에 등록되어 있고 통신도 된다면 몇 초 안에 자동으로 레플리카로 바뀌면서 데이터가 삭제됩니다.`,
      keyCounts &&
        `키 개수는 ${keyCounts.map(({ name, keys }) => `${name} ${number(keys)}개`).join(', ')}입니다.`,
      demoted && isMixed && whileMixed,
      '별개의 구성이라면 하나씩 붙여 넣으세요. 하나의 구성이라면 먼저 양쪽 데이터를 비교하세요.',
      fullest &&
        `${josa(fullest, '을/를')} 마스터로 남기려면 센티널이 이 서버를 감시하도록 먼저 바꾸세요. ${tellSentinels}`,
      `그다음 포기할 쪽(${alone.length === 1 ? `대개 레플리카가 없는 ${names(alone)}` : '대개 데이터가 적은 쪽'})에서 REPLICAOF를 실행하세요. 그 노드의 데이터는 삭제되고 다른 마스터의 데이터로 바뀝니다.`,
    ),
  };
}
