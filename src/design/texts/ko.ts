// The design board, in Korean.
import { josa } from '../../i18n/formatting/josa.ts';
import { number } from '../../i18n/ko/format.ts';
import type { Total } from '../scorecard.ts';
import { zoneLabel } from './zoneLabel.ts';
import type { DesignTexts } from './types.ts';

const roles = { master: '마스터', replica: '레플리카', sentinel: '센티널' } as const;
const disks = { nothing: '디스크 저장 없음', snapshot: '스냅숏 저장', log: 'AOF 사용' } as const;
const deployments = { replication: '복제', sentinel: '센티널', cluster: '클러스터' } as const;

const harms = ({ lost, atRisk, failed, doubled }: Total): string =>
  [
    lost > 0 && `${number(lost)}건 유실`,
    atRisk > 0 && `${number(atRisk)}건 유실 위험`,
    failed > 0 && `${number(failed)}건 실패`,
    doubled > 0 && `${number(doubled)}건 중복`,
  ]
    .filter(Boolean)
    .join(', ');

export const ko: DesignTexts = {
  zone: (name) => zoneLabel(name, '존'),
  summary({ deployment, masters, replicas, sentinels, disk }) {
    if (deployment === 'standalone') return `단일 서버, ${disks[disk]}`;
    const parts = [
      `마스터 ${masters}대`,
      replicas > 0 ? `레플리카 ${replicas}대` : '레플리카 없음',
      ...(sentinels > 0 ? [`센티널 ${sentinels}대`] : []),
    ];
    return `${deployments[deployment]} 구성 · ${parts.join(', ')}`;
  },
  timeout: (length, usual) => `타임아웃 ${length}(Redis 기본값${usual ? `은 ${usual}` : ''})`,
  headlines: {
    worst(fault, zone, total) {
      const conditions = {
        crash: `${zone}의 Redis가 비정상 종료되면`,
        power: `${josa(zone, '이/가')} 정전되면`,
        split: `${josa(zone, '이/가')} 단절되면`,
        rush: '손님이 몰리면',
      };
      return `${conditions[fault]} 주문 ${harms(total)}`;
    },
    served: '모든 주문이 처리됩니다',
    running: '장애 테스트 중…',
    addMaster: '마스터를 추가하세요',
    failsBefore: '장애가 없어도 주문이 실패합니다',
    waitsForPress: '아직 장애 테스트를 하지 않았습니다',
    tooLarge: (servers, zones) => `채점은 서버 ${servers}대, 존 ${zones}개까지 가능합니다`,
    tooManyMessages: '메시지가 너무 많아 채점할 수 없습니다. 서버나 센티널을 줄이거나 타임아웃을 늘리세요',
    broken: '장애 테스트를 마치지 못했습니다',
  },
  board: {
    shop: '내 가게',
    dragHint: '존으로 끌어다 놓기',
    wasDealt: '존이 없는 구성이라 서버를 아래 존에 나눠 배치했습니다.',
    roles,
    newPieces: roles,
    add: { master: '마스터 추가', replica: '레플리카 추가', sentinel: '센티널 추가' },
    sentinelsLeft: '클러스터에는 센티널이 필요 없습니다.',
    purposes: {
      master: '주문을 접수',
      replica: '주문을 복제해 보관',
      sentinel: '마스터 장애 시 레플리카를 승격',
    },
    noSentinelsInCluster: '클러스터에는 필요 없음',
    addTo: (zone) => `${zone}에 추가`,
    replicaOf: (master) => [`${master}의`, roles.replica],
    piece: (name, role, zone, master) => `${name}, ${master ? `${master}의 ` : ''}${roles[role]}, ${zone}`,
    moveTo: (zone) => `${josa(zone, '으로/로')} 이동`,
    replicate: (master) => `${master}의 레플리카로 지정`,
    remove: (name) => `${name} 제거`,
    masters: '마스터 수',
    replicasEach: '마스터당 레플리카 수',
    servers: (servers) => `서버 ${number(servers)}대`,
  },
  scorecard: {
    name: '채점표',
    rows: {
      crash: { title: 'Redis 비정상 종료', detail: '1초 뒤 재시작' },
      power: { title: '정전', detail: '40초 동안' },
      split: { title: '존 단절', detail: '40초 동안, 단절된 존에도 주문이 들어온다고 가정' },
      rush: { title: '주문 폭주', detail: '20초 동안 초당 240건, 서버 처리량은 초당 100건으로 낮춤' },
    },
    counts: (total) => harms(total) || '모두 처리',
    was: (counts) => `이전 ${counts}`,
    stillWait: (orders) => `아직 응답을 기다리는 주문 ${number(orders)}건을 포함합니다.`,
    nothingToSplit: '존이 하나뿐이면 단절될 곳이 없습니다.',
    running: '실행 중',
    watch: '보기',
    run: '장애 테스트',
    retry: '다시 시도',
    legend: { served: '처리', failed: '실패', lost: '접수된 뒤 유실' },
    beginsEmpty: '실행은 장애 2초 전에 시작합니다. AOF가 없는 실제 서버는 훨씬 많은 주문을 잃습니다.',
    eachBox: '칸 하나가 초당 주문 20건으로 실행한 결과입니다.',
    orderLists: {
      each: '주문은 모든 마스터에 분산됩니다.',
      one: '모든 주문이 마스터 한 대의 리스트 하나에 들어갑니다.',
    },
    notTested: {
      title: '시험하지 않는 것',
      text: '동시에 일어나는 두 장애, 메모리 부족, 디스크 손실, 업그레이드, 인증, 읽기, 여러 키를 쓰는 명령은 시험하지 않습니다. 칸마다 시드 하나로 실행하므로 작은 차이는 우연입니다.',
    },
  },
  settings: {
    name: '설정',
    disk: '디스크 저장',
    disks: { nothing: '없음', snapshot: '스냅숏', log: 'AOF' },
    timeout: (length) => `${length} 뒤 페일오버`,
    noTimeout: '페일오버 타임아웃',
    needsFailover: '센티널이나 클러스터 필요',
    redisDefault: (length) => `Redis 기본값 ${length}`,
    onlyWithReplica: '레플리카가 있을 때만 쓰기',
    all: '모든 설정',
    orderLists: '주문 리스트',
    orderListChoices: { each: '마스터마다 하나', one: '전체에 하나' },
    asText: '텍스트로 편집',
    apply: '적용',
    mistake: (line, message) => `${line}번째 줄: ${message}`,
    ignoresActions: '설계에는 첫 줄과 server 줄만 쓸 수 있습니다. 동작을 적은 줄은 지우세요.',
  },
  page: {
    undo: '실행 취소',
    compare: '남겨 두고 비교',
    play: '실행',
    watchWorst: '최악의 경우 보기',
    back: '설계로 돌아가기',
    design: (letter) => `설계 ${letter}`,
    close: (letter) => `설계 ${letter} 닫기`,
    edited: '바꿀 설계',
    usualChoice: {
      title: '보통 무엇을 선택하나요?',
      sentinel:
        '데이터와 트래픽을 마스터 한 대로 감당할 수 있으면 센티널을 씁니다. 데이터 서버가 적게 들고 모든 명령을 쓸 수 있습니다.',
      cluster:
        '마스터 한 대로 용량이나 처리량이 부족하면 클러스터를 씁니다. 한 명령의 키는 같은 해시 슬롯에 있어야 하고, 요청이 키 하나에 몰리면 효과가 없습니다.',
    },
  },
  share: {
    title: (designs) => (designs > 1 ? '두 설계 공유' : '이 설계 공유'),
    link: '이 설계의 링크',
    tooLong: '설계가 너무 커서 링크에 담을 수 없습니다. ‘텍스트로 편집’에서 복사하세요.',
    picture: '이미지',
    savePicture: '이미지 저장',
    copySettings: '설정 복사',
    settingsCopied: (files) => `${files.join(', ')} 설정을 클립보드에 복사했습니다.`,
    compose: (letter) => `${letter && `${letter}의 `}compose.yaml 저장`,
  },
  picture: {
    on: '켬',
    off: '끔',
    quorum: (quorum, sentinels) => `쿼럼 ${sentinels}대 중 ${quorum}대`,
    otherSettings: (lines) => `그 밖의 설정: ${lines}`,
    ownSettings: '일부 서버에는 별도 설정이 있습니다.',
    total: (counts) => `합계 ${counts}`,
    reading:
      '각 칸은 장애가 난 존 아래에 있습니다. 시간은 왼쪽에서 오른쪽으로, 장애가 끝나고 25초 뒤까지 흐릅니다.',
    sentinelsInSplit:
      '존이 단절된 동안 가게는 모든 서버에 연결되지만, 센티널은 그 존에 있는 것에만 연결됩니다. 가게도 그 존과 단절되는 경우는 정전을 참고하세요.',
    seed: (seeds) => `시드 ${seeds}`,
  },
  causes: {
    noLog: [
      'Redis는 주문을 메모리에 두므로, 재시작하면 디스크에 있는 데이터만 남습니다.',
      '‘디스크 저장’을 AOF로 바꾸세요. 주문마다 파일에 덧붙여 기록합니다.',
    ],
    unsynced: [
      '마지막 주문은 파일에 기록됐지만 운영체제가 아직 디스크에 쓰지 않았습니다.',
      '다른 존의 레플리카가 승격되면 그 주문이 남습니다. appendfsync always는 주문마다 바로 디스크에 씁니다.',
    ],
    hastyFailover: [
      '재시작한 마스터가 응답하기 전에 타임아웃이 지납니다. 이전 마스터가 돌아와 주문을 받는 동안 레플리카가 승격됩니다.',
      '페일오버 타임아웃을 늘리세요. 재시작에만 1초가 걸립니다.',
    ],
    cutOffMaster: [
      '레플리카가 승격되는 동안에도 단절된 마스터가 주문을 접수합니다. 네트워크가 복구되면 그 주문은 버려집니다.',
      '‘레플리카가 있을 때만 쓰기’를 켜면 혼자 남은 마스터가 곧 주문을 거부합니다. 그러면 새 마스터에도 레플리카가 필요합니다.',
    ],
    cutOffMasterInCluster: [
      '클러스터에서 단절된 마스터는 타임아웃이 지나야 스스로 쓰기를 멈춥니다. 그때까지 접수한 주문은 유실됩니다.',
      '페일오버 타임아웃을 줄이되, 재시작에 걸리는 1초보다는 넉넉히 길게 두세요.',
    ],
    cutOffWithReplica: [
      '단절된 마스터와 같은 존에 레플리카가 남아 있어 마스터가 주문을 계속 접수합니다. 그 주문은 나중에 유실됩니다.',
      '그 레플리카를 다른 존으로 옮기세요.',
    ],
    secondMaster: [
      '마스터가 동작 중인데도 단절된 존의 센티널만으로 레플리카를 승격시킵니다. 두 마스터 중 한쪽의 주문은 나중에 버려집니다.',
      '존 하나가 단독으로 결정하지 못하도록 센티널을 존 세 곳에 하나씩 두세요.',
    ],
    lateRefusal: [
      '단절된 마스터는 레플리카와 끊긴 것을 감지할 때까지 주문을 접수합니다. 그 주문은 유실됩니다.',
      '감지하는 데 min-replicas-max-lag만큼 걸립니다. 이 값은 ‘모든 설정’에 있으며, 2초면 충분히 짧습니다.',
    ],
    tooFewReplicas: [
      '‘레플리카가 있을 때만 쓰기’가 켜져 있어, 레플리카가 없는 동안 마스터가 주문을 거부합니다.',
      '어떤 장애가 나도 마스터에 레플리카가 남도록 레플리카를 추가하거나 이 설정을 끄세요.',
    ],
    tooFewReplicasInCluster: [
      '여기서는 ‘레플리카가 있을 때만 쓰기’가 해가 됩니다. 장애가 나면 레플리카가 남지 않은 마스터가 주문을 거부합니다.',
      '이 설정을 끄세요. 클러스터에서는 단절된 마스터가 타임아웃 뒤 스스로 쓰기를 멈춥니다.',
    ],
    noReplica: ['마스터가 중단됐는데 승격할 레플리카가 없습니다.', '마스터마다 다른 존에 레플리카를 두세요.'],
    replicaInSameZone: [
      '마스터와 레플리카가 같은 존에 있어 함께 중단됩니다.',
      '레플리카를 다른 존으로 옮기세요.',
    ],
    noSentinels: [
      '레플리카에 주문이 복제돼 있지만 스스로 승격되지는 않습니다.',
      '레플리카는 센티널이 승격시킵니다. 존 세 곳에 하나씩 두세요.',
    ],
    tooFewSentinels: [
      '남은 센티널이 부족합니다. 페일오버에는 쿼럼과 전체 센티널의 과반수가 필요합니다.',
      '항상 2대가 남도록 센티널을 존 세 곳에 하나씩 두세요.',
    ],
    highQuorum: [
      '센티널이 과반수는 남았지만 쿼럼보다 적어, 마스터 장애에 합의하지 못합니다.',
      '‘모든 설정’에서 쿼럼을 센티널의 과반수로 낮추세요.',
    ],
    tooFewMasters: [
      '남은 마스터가 부족합니다. 레플리카가 승격되려면 전체 마스터 과반수의 표가 필요합니다.',
      '항상 2대가 남도록 마스터를 존 세 곳에 하나씩 두세요.',
    ],
    slowFailover: [
      '레플리카는 타임아웃이 지나야 승격되고, 그때까지 주문이 실패합니다.',
      '페일오버 타임아웃을 줄이되, 재시작에 걸리는 1초보다는 넉넉히 길게 두세요.',
    ],
    overloaded: [
      '여기서 마스터 한 대는 초당 100건을 처리하는데 주문은 초당 240건이 들어옵니다. 레플리카는 쓰기를 받지 않습니다.',
      '클러스터는 주문을 여러 마스터에 분산합니다. 마스터 3대를 두고 각각 다른 존에 레플리카를 두세요.',
    ],
    password: [
      '시뮬레이션의 가게는 인증을 하지 못합니다. 비밀번호는 모든 서버에 똑같이 설정된 경우에만 실행에서 제외됩니다.',
      '모든 서버의 requirepass와 masterauth를 같게 설정하세요.',
    ],
    other: ['가장 나쁜 칸을 눌러 무슨 일이 일어나는지 보세요.', '한 번에 하나씩 바꾸면서 합계를 확인하세요.'],
  },
};
