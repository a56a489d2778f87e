// What is assumed about the version of a pasted deployment, in Korean.
import type { Assumption } from '../../analysis/audit';
import { DEFAULT_VERSION, versionFor, versionName } from '../../engine/versions';
import { list } from './format';

const reasons: Readonly<Record<NonNullable<Assumption['by']>, string>> = {
  others: '',
  image: '(이미지 기준)',
  program: '(텍스트에 적힌 버전 기준)',
  words: '(텍스트에 Valkey 용어가 있음)',
  settings: '(Redis 7.0에 없는 설정이 있음)',
  fields: '(Redis 7.0이 출력하지 않는 필드가 있음)',
  shardIds: '(Redis 7.0에 없는 샤드 ID가 있음)',
};

export function assumedVersion({ value, names, by, isAnswered }: Assumption): string {
  const who =
    names.length === 0 ? '서버가' : names.length > 4 ? `서버 ${names.length}대가` : `${list(names)} 서버가`;
  const reason =
    isAnswered || !by ? '' : by === 'others' && names.length > 0 ? '(버전을 확인한 서버 기준)' : reasons[by];
  return `${who} ${versionName(versionFor(value))} 규칙을 따릅니다${reason}.`;
}

export const nearestRules = ({ value, rules = [] }: Assumption): string =>
  value
    .split(', ')
    .map(
      (release, i) =>
        `${release} 버전은 시뮬레이션하지 않아 가장 가까운 ${versionName(rules[i] ?? DEFAULT_VERSION)} 규칙을 적용합니다.`,
    )
    .join(' ');
