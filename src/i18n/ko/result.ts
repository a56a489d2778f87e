// Korean: the result of a comparison.
import type { Measure } from '../../runs/comparison/result.ts';
import { josa } from '../formatting/josa.ts';
import { isDecrease, secondsOf, tradeIn } from '../texts/story/result.ts';
import type { Difference, Job, ResultTexts, Step } from '../texts/story/result.ts';
import { length, list, number } from './format.ts';
import type { RoleNoun } from './roleNoun.ts';
import { causeOf } from './summaries.ts';

const units = { none: '요청', cache: '페이지 요청', orders: '주문' } as const;

/** Returns a difference as a clause without its ending, which is 습니다, 고 or 지만. */
function differenceStem({ measure, change }: Difference, job: Job): string {
  if (measure === 'ownKeys') return `내 키가 더 ${change === 'fewer' ? '많이' : '적게'} 남`;
  const nouns: Readonly<Partial<Record<Measure, string>>> = {
    writesLost: '유실되는 쓰기',
    keysLost: '유실되는 초기 키',
    ordersLost: '유실되는 주문',
    ordersDoubled: '중복 접수되는 주문',
    outage: '서비스 중단 시간',
  };
  const stems = {
    none: '없',
    only: '있',
    fewer: measure === 'outage' ? '더 짧' : '더 적',
    more: measure === 'outage' ? '더 늘었' : '더 많',
  };
  return `${josa(nouns[measure] ?? `실패하는 ${units[job]}`, '이/가')} ${stems[change]}`;
}

function differencesText(differences: readonly Difference[], job: Job): string {
  const trade = tradeIn(differences);
  if (trade)
    return trade === 'failed' ? '주문이 유실되는 대신 실패합니다' : '주문이 실패하는 대신 유실됩니다';
  return differences
    .map((difference, at) => {
      const next = differences[at + 1];
      const ending = next ? (isDecrease(next) === isDecrease(difference) ? '고 ' : '지만 ') : '습니다';
      return differenceStem(difference, job) + ending;
    })
    .join('');
}

const amount = (measure: Measure, value: number): string =>
  measure === 'outage' ? length(value) : number(value);

function countText(measure: Measure, shown: string): string {
  const counts: Readonly<Partial<Record<Measure, string>>> = {
    failed: `실패 ${shown}건`,
    outage: `서비스 중단 ${shown}`,
    writesLost: `쓰기 유실 ${shown}개`,
    writesAtRisk: `유실 위험 ${shown}개`,
    keysLost: `초기 키 유실 ${shown}개`,
    ordersDoubled: `중복 접수 ${shown}건`,
  };
  return counts[measure] ?? `유실 ${shown}건`;
}

function stepText({ master }: RoleNoun, step: Step, isAlone: boolean): string {
  switch (step.type) {
    case 'heal':
      return '네트워크 차단을 해제합니다';
    case 'workload':
      return '워크로드를 바꿉니다';
    case 'command':
      return `${step.name} 명령을 보냅니다`;
    case 'cut':
      return `${josa(step.name, '과/와')} ${step.other ?? '나머지'} 사이를 차단합니다`;
    case 'cutOneWay':
      return `${step.name} → ${step.other ?? '나머지'} 방향을 차단합니다`;
    case 'link':
      return `${step.name} → ${step.other} 링크 상태를 바꿉니다`;
    default: {
      const roles = { master, replica: '레플리카', sentinel: '센티널', zone: '존' };
      const one = step.role === 'zone' ? '하나' : '1대';
      const who = step.role ? `${roles[step.role]} ${isAlone ? one : step.name}` : step.name;
      if (step.type === 'unplug') return `${who}의 전원을 차단합니다`;
      const deeds = {
        kill: '강제 종료',
        freeze: '정지',
        thaw: '재개',
        restart: '재시작',
        wipe: '빈 디스크로 재시작',
        isolate: '네트워크에서 차단',
        isolateWithApp: '애플리케이션과 함께 나머지로부터 차단',
      };
      return `${josa(who, '을/를')} ${deeds[step.type]}합니다`;
    }
  }
}

export const result = (roleNoun: RoleNoun): ResultTexts => ({
  sentence: (differences, name, job) => `${name} 쪽은 ${differencesText(differences, job)}`,
  noDifference(job, hasWorkload) {
    const service = hasWorkload ? `${units[job]} 실패` : '서비스 중단 시간';
    const measured = {
      none: `${josa(service, '과/와')} 데이터 유실`,
      cache: service,
      orders: '주문 실패와 유실',
    };
    return `${measured[job]}에는 뚜렷한 차이가 없습니다`;
  },
  unrecovered: (name) => `${name} 쪽은 끝까지 복구되지 않았습니다`,
  neitherRecovers: '양쪽 모두 끝까지 복구되지 않았습니다',
  steps: (steps) =>
    steps
      .map((step, index) => {
        const when = step.after > 0 ? `${length(step.after).replace('.0초', '초')} 뒤 ` : '동시에 ';
        return `${index > 0 ? when : ''}${stepText(roleNoun, step, steps.length === 1)}.`;
      })
      .join(' '),
  earlierHarm: '수치에는 앞선 장애도 포함됩니다.',
  clients: '클라이언트',
  legend: (job) => ({
    name: units[job],
    served: '처리',
    failed: '실패',
    lost: 'OK 받고 유실',
    waiting: '대기 중',
  }),
  amount,
  count: (measure, value) =>
    value === 0 && measure === 'failed' ? '실패 없음' : countText(measure, amount(measure, value)),
  range: (measure, range) => {
    const [low = '', high] = range.map((value) => amount(measure, value));
    return `다른 실행: ${countText(measure, low === high ? low : `${low}~${high}`)}`;
  },
  timeout: (field, value) => `${field === 'client-timeout' ? '클라이언트 ' : ''}타임아웃 ${value}`,
  cause: (blocker) => causeOf(roleNoun, blocker),
  databaseBehind: 'Redis는 정상, 데이터베이스 과부하',
  stillAtRisk: '유실 위험이 남아 있음',
  atEnd: (cause) => `마지막 상태: ${cause}`,
  limit: (limit, most) =>
    limit === 'queue' ? `대기 한도 ${number(most)}개 초과` : `클라이언트가 ${most}번 시도 후 포기`,
  keeps: (keys) => `남은 키: ${keys}`,
  loses: (keys) => `유실된 키: ${keys}`,
  labels: (job) => ({
    outage: `${job === 'none' ? '서비스' : 'Redis'} 중단 시간(일부 중단 포함)`,
    ordersPlacedAnyway: '실패했지만 접수된 주문',
    databaseQueries: 'DB 쿼리',
    processes: '필요한 구성',
  }),
  processes: (servers, sentinels) => `서버 ${servers}대${sentinels > 0 ? ` + 센티널 ${sentinels}대` : ''}`,
  drawbacks: {
    refusesWrites: (name) => `${name}에서는 레플리카가 부족한 동안 ${roleNoun.master}가 쓰기를 거부합니다.`,
    noSpareReplica: (name) =>
      `${name}에서는 페일오버 후 레플리카가 다시 생길 때까지 ${roleNoun.master}가 쓰기를 거부합니다.`,
    lagCountsAsGood: (name) =>
      `${name}의 ${roleNoun.master}는 레플리카의 응답이 끊겼을 때만 쓰기를 거부합니다. 복제가 밀려도 응답하는 레플리카는 정상으로 칩니다.`,
    appendOnly: (name) =>
      `${name}에서도 전원이 나가면 약 1초 분량의 쓰기는 유실될 수 있습니다. 파일 기록 시간은 시뮬레이션하지 않습니다.`,
    fsyncAlways: (name) =>
      `${name}에서는 쓰기마다 디스크 동기화를 기다리지만, 이 지연은 시뮬레이션하지 않습니다.`,
    shorterTimeout: (name) =>
      `${name}에서는 짧은 정지나 네트워크 지연에도 불필요한 페일오버가 일어나기 쉽습니다.`,
    noRetry: (name) =>
      `${name}에서는 실패한 주문도 실제로는 접수됐을 수 있습니다. 주문 ID를 써서 다시 보내도 안전한 쓰기로 만드는 편이 낫습니다.`,
    longerTimeout: (name) =>
      `${name}에서는 사용자가 더 오래 기다리고, 다시 보낸 쓰기는 두 번 적용될 수 있습니다.`,
    lessTraffic: (name) => `${name}에서는 요청을 더 적게 받습니다. 받지 않은 요청은 실패로 세지 않았습니다.`,
    replica: (name) => `${name}에서는 페일오버 때 마지막 쓰기가 유실될 수 있습니다.`,
  },
  has: (name, settings) => `${name ?? '양쪽'} 설정은 ${settings}입니다.`,
  moreMasters: (name, count) =>
    `장애 1회 기준이며, ${name}에는 장애가 날 수 있는 ${roleNoun.master}가 ${count}대 있습니다.`,
  settingLabels: {
    rate: '초당 요청 수',
    'client-timeout': '클라이언트 타임아웃',
    'client-retry': '재시도',
    'client-discovery': '서버 주소',
    'database-rate': 'DB 처리량',
    'database-timeout': 'DB 타임아웃',
    'cache-ttl': 'TTL',
  },
  settingValue: (premise) => {
    const { value } = premise;
    if (typeof value === 'boolean') return value ? '켬' : '끔';
    if (typeof value === 'string') return value === 'fixed' ? '고정' : '자동 탐색';
    const seconds = secondsOf(premise);
    return seconds === null ? number(value) : `${seconds}초`;
  },
  timeouts: (values, field, defaults) => [
    `이 결과의 전제인 ${field ?? '타임아웃'} 값은 `,
    ...values,
    defaults.length > 0
      ? `입니다. Redis 기본값은 ${list(defaults)}입니다.`
      : `이며, ${field ? '' : '모두 '}Redis 기본값입니다.`,
  ],
  valueFor: (value, name) => [`${name} `, ...value],
  deploymentOf: { 'down-after-milliseconds': '센티널', 'cluster-node-timeout': '클러스터' },
  and: ' / ',
  phrases: {
    rate: ['초당 요청 ', '건'],
    'client-timeout': ['클라이언트 타임아웃 ', ''],
    'client-retry': ['재시도 ', ''],
    'client-discovery': ['서버 주소 ', ''],
    'database-rate': ['DB 처리량 초당 ', '건'],
    'database-timeout': ['DB 타임아웃 ', ''],
    'cache-ttl': ['TTL ', ''],
  },
  assumes: (others, last) => [...others, ', ', ...last, ' 기준입니다.'],
});
