// Korean: replicas hold the last copy of data that their master has lost.
import type { Symptom } from '../../read';

const promotions: Readonly<Record<string, string>> = {
  'SENTINEL FAILOVER':
    '비어 있는 레플리카가 있다면 replica-priority 값을 0으로 바꾼 뒤, 센티널에 마스터 이름과 함께 SENTINEL FAILOVER 명령을 보내면 됩니다',
  'CLUSTER FAILOVER FORCE': '그 레플리카에 CLUSTER FAILOVER FORCE 명령을 보내면 됩니다',
};

const plainPromotion =
  '그 레플리카에 REPLICAOF NO ONE 명령을 보내고 클라이언트와 다른 서버가 그쪽에 연결하게 하면 됩니다';

const cost =
  '마스터가 키의 전부 또는 대부분을 잃었습니다. 레플리카가 이 마스터에 다시 연결되면 몇 초 안에 레플리카의 데이터도 지워집니다.';

export const lastCopy = ({ name, sign }: Pick<Symptom, 'name' | 'sign'>) => ({
  title: `데이터의 마지막 사본이 ${name}에만 있으니 다시 연결하거나 재시작하지 마세요`,
  cost,
  rule: '전체 동기화를 하면 마스터가 비어 있어도 레플리카의 데이터가 마스터의 데이터로 바뀝니다.',
  todo: `연결은 끊긴 채로 두세요. ${name}에서 SAVE 명령을 실행하고 파일을 안전한 곳에 복사하세요. 파일 위치는 dir, dbfilename 설정에 있습니다. 그다음 데이터가 가장 많은 레플리카를 승격하세요. ${promotions[sign] ?? plainPromotion}. 그동안 마스터가 받은 쓰기는 사라집니다. 데이터가 있는 서버가 마스터가 된 뒤에만 연결을 복구하고 새 출력을 붙여 넣으세요.`,
});

export const lastCopyVerdict = (symptom: Symptom) => ({
  title: lastCopy(symptom).title,
  line: `${cost} 먼저 레플리카에서 SAVE 명령을 실행해 파일을 다른 곳에 보관하거나 레플리카를 승격하세요.`,
});
