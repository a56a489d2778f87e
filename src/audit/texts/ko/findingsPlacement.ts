// Korean: the findings about hosts and zones.
// The data of each finding is described in src/audit/findings/types.ts.
import type { Finding } from '../../findings/findings';
import type { FindingText, PlacementFinding, TextsOf } from '../findings';
import { josa } from '../../../i18n/josa';
import { domainWords, names } from './fix';

const byFix =
  '아래 명령을 순서대로 실행하거나 해결 방법의 스크립트를 실행하세요. 옮긴 레플리카는 데이터를 처음부터 복제하므로, 복제가 끝난 뒤에 페일오버하세요. 두 레플리카를 맞바꾸는 명령은 레플리카 자동 이동으로 되돌아가지 않도록 연달아 실행하세요.';

function samePlace(word: string, { shards, mend }: Finding<'sameHost' | 'sameZone'>): FindingText {
  const [first] = shards;
  return {
    title:
      first && shards.length === 1
        ? `마스터 ${josa(first.master, '과/와')} 레플리카 ${josa(names(first.replicas), '이/가')} 모두 ${word} ${first.place}에 있음`
        : `${names(shards.map(({ master }) => master))}의 레플리카가 모두 마스터와 같은 ${word}에 있음`,
    cost: `이 ${word}에 장애가 나면 승격할 레플리카가 남지 않습니다.`,
    rule: `Redis는 ${word} 배치를 보고 레플리카를 옮기지 않습니다.`,
    todo: mend.length > 0 ? byFix : `다른 ${word}에 레플리카를 두세요.`,
  };
}

const majority = (
  word: string,
  { place, masters, left, needed, mend }: Finding<'hostMajority' | 'zoneMajority'>,
): FindingText => ({
  title: `마스터 ${masters.length + left}대 중 ${masters.length}대가 ${word} ${place}에 있음`,
  cost: `이 ${word}에 장애가 나면 다른 곳에 레플리카가 있어도 클러스터 전체가 중단됩니다.`,
  rule: `페일오버에는 마스터 ${needed}대의 표가 필요한데 다른 ${word}에는 ${left === 0 ? '마스터가 없습니다' : `${left}대뿐입니다`}.`,
  todo:
    mend.length === 0
      ? `한곳에 마스터가 절반 이상 모이지 않도록 마스터와 레플리카를 세 개 이상의 ${word}에 나누세요.`
      : mend.every(({ argv }) => argv[1] === 'FAILOVER')
        ? `아래 명령으로 다른 ${word}의 레플리카를 승격하세요. 유실되는 쓰기는 없습니다.`
        : byFix,
});

export const placementFindings: TextsOf<PlacementFinding> = {
  sameHost: (finding) => samePlace(domainWords.host, finding),
  sameZone: (finding) => samePlace(domainWords.zone, finding),
  hostMajority: (finding) => majority(domainWords.host, finding),
  zoneMajority: (finding) => majority(domainWords.zone, finding),
  replicasTogether: ({ of, place, masters, needed, mend }) => ({
    title: `${names(masters)} 샤드의 서버가 ${domainWords[of]} ${place}에 몰려 있음`,
    cost: `이 ${domainWords[of]}에 장애가 나면 쓰기가 NOREPLICAS 오류로 거부됩니다.`,
    rule: `min-replicas-to-write 설정 때문에 마스터와 레플리카 ${needed}대가 남아 있어야 합니다.`,
    todo: mend.length > 0 ? byFix : `이 ${domainWords[of]} 밖에 레플리카를 추가하세요.`,
  }),
  sentinelsTogether: ({ of, place, master, together, left, needed, mend }) => ({
    title: `센티널 ${together}대가 ${master === null ? '' : `마스터 ${josa(master, '과/와')} 함께 `}${domainWords[of]} ${place}에 있음`,
    cost:
      master === null
        ? `이 ${domainWords[of]}에 장애가 난 동안에는 마스터가 종료돼도 페일오버가 일어나지 않습니다.`
        : `이 ${domainWords[of]}에 장애가 나면 페일오버가 일어나지 않습니다.`,
    rule: `페일오버에는 센티널 ${needed}대가 필요한데 다른 ${domainWords[of]}에는 ${left === 0 ? '센티널이 없습니다' : `${left}대뿐입니다`}.`,
    todo: `${mend.length > 0 ? '당장은 아래 명령으로 해결할 수 있습니다. 장기적으로는 ' : ''}${domainWords[of]} 하나를 잃어도 필요한 수가 남도록 센티널을 나누세요.`,
  }),
};
