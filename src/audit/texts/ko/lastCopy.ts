// Korean: replicas hold the last copy of data that their master has lost.
import type { Symptom } from '../../read';
import { rescueLastCopy } from '../../advice/symptoms';
import { say } from './advice';

const cost =
  '마스터가 키의 전부 또는 대부분을 잃었습니다. 레플리카가 이 마스터에 다시 연결되면 몇 초 안에 레플리카의 데이터도 지워집니다.';

export const lastCopy = (symptom: Symptom) => ({
  title: `데이터의 마지막 사본이 ${symptom.name}에만 있으니 다시 연결하거나 재시작하지 마세요`,
  cost,
  rule: '전체 동기화를 하면 마스터가 비어 있어도 레플리카의 데이터가 마스터의 데이터로 바뀝니다.',
  todo: say(rescueLastCopy(symptom)),
});

export const lastCopyVerdict = (symptom: Symptom) => ({
  title: lastCopy(symptom).title,
  line: `${cost} 먼저 레플리카에서 SAVE 명령을 실행해 파일을 다른 곳에 보관하거나 레플리카를 승격하세요.`,
});
