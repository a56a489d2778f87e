// Korean: the audit's panel, which judges the stage or pasted output.
import { ruleVersionsOf } from '../../verdict/index.ts';
import type { Loss } from '../../verdict/index.ts';
import type { AuditPanelTexts } from '../panel.ts';
import { assumptions } from './assumptions.ts';
import { number } from '../../../i18n/ko/format.ts';
import { auditedMasterAmongOthers, unlistedAddressesIn } from '../../advice/caveats.ts';
import { sentences } from '../../../i18n/formatting/sentences.ts';
import { shortList } from './grammar.ts';
import { losses } from './losses.ts';
import { twoDeployments } from './twoDeployments.ts';
import { otherFormat } from './unmodelled.ts';
import { verdict } from './verdict.ts';

/**
 * Names a loss briefly. Several servers are only counted, since a list of names does not fit into the ring.
 */
const shortLossName = (loss: Loss): string =>
  loss.of === 'zone' || loss.of === 'host' || loss.roles.length === 1
    ? verdict.lost(loss)
    : `서버 ${loss.roles.length}대`;

export const yours: AuditPanelTexts = {
  ...verdict,
  ...losses,
  ...assumptions,
  name: '내 클러스터',
  stage: {
    unjudged: {
      pending: '화면의 구성을 읽는 중…',
      cut: '네트워크가 단절되어 있습니다. 단절을 복구하면 장애별 결과를 보여 줍니다.',
      empty: '아직 키를 담당하는 서버가 없어 판단할 것이 없습니다.',
      moving: '슬롯을 이동하는 중입니다. 이동이 끝나면 장애별 결과를 보여 줍니다.',
      unsupported: '이 서버 조합은 판단할 수 없습니다.',
    },
    present: { title: '현재', line: '가정한 장애 없음' },
    paste: '내 클러스터나 로그 붙여 넣기',
    judge: '지금 화면으로 판단',
    back: '내 실행으로 돌아가기',
    playFix: '해결 방법 실행',
    addServers: '서버를 추가해 새로 시작',
    migration:
      '레플리카 자동 이동 때문에 배치가 되돌아갈 수 있습니다. 그래서 먼저 각 서버에 CONFIG SET cluster-allow-replica-migration no 명령을 보내고, 끝나면 yes로 되돌립니다.',
    step: (step, count) => `${count}단계 중 ${step}단계:`,
  },
  lead: '서버의 출력을 붙여 넣으면 장애가 났을 때 어떻게 되는지 보여 줍니다. 붙여 넣은 내용은 이 페이지 밖으로 나가지 않습니다.',
  field: '서버의 출력',
  understood:
    'CLUSTER NODES·SHARDS·SLOTS, redis-cli --cluster check, INFO, SENTINEL masters·replicas·sentinels, CONFIG GET, .conf 파일, kubectl get pods -o wide, kubectl get nodes, 로그. 여러 개를 한꺼번에 붙여 넣어도 됩니다.',
  read: '클러스터 보기',
  example: '예제로 해 보기',
  file: '파일 열기…',
  nothing(refusal) {
    if (refusal.why === 'tooLarge') return `${number(refusal.limit / 1_048_576)}MiB보다 큽니다.`;
    if (refusal.why === 'tooLong') return `${number(refusal.limit)}줄보다 깁니다.`;
    if (refusal.why === 'log')
      return '읽을 수 없는 형식의 로그입니다. PID와 시각이 있는 로그 원문, CLUSTER NODES의 출력, SENTINEL masters·replicas·sentinels의 출력 또는 INFO의 출력을 붙여 넣으세요.';
    if (refusal.why === 'denied')
      return '서버가 명령을 거부했습니다. 비밀번호나 권한이 있는 사용자가 필요합니다. redis-cli에 --askpass를, 사용자가 있다면 --user도 붙여 다시 실행하세요.';
    if (refusal.why === 'twoClusters')
      return `공통 노드가 없는 두 클러스터의 출력입니다. 두 번째 클러스터는 ${refusal.line}번째 줄에서 시작합니다. 하나씩 붙여 넣으세요.`;
    if (refusal.why === 'otherFormat') return otherFormat(refusal);
    if (refusal.why === 'twoDeployments') return twoDeployments(refusal);
    if (refusal.why === 'tooMany')
      return `서버가 ${number(refusal.count)}대입니다. 이 페이지에는 ${number(refusal.limit)}대까지 표시할 수 있습니다.`;
    const nothing = 'Redis의 출력을 찾지 못했습니다.';
    return refusal.first
      ? `${nothing} ${refusal.first.line}번째 줄: ${refusal.first.text.slice(0, 60)}`
      : nothing;
  },
  from(servers, { config, topology }) {
    if (topology.isSimulated)
      return `화면의 서버 ${number(servers)}대를 ${ruleVersionsOf({ config })}의 규칙으로 판단했습니다.`;
    const judged = auditedMasterAmongOthers(topology);
    const strangers = unlistedAddressesIn(topology);
    return sentences(
      strangers.length > 0 && `클러스터의 노드 목록에 없는 서버는 제외했습니다(${shortList(strangers)}).`,
      judged !== null && `마스터 ${judged.name}만 판단했습니다(${shortList(judged.others)} 제외).`,
      `${topology.read.join(', ')}에서 읽은 서버 ${number(servers)}대를 ${ruleVersionsOf({ config })}의 규칙으로 판단했습니다.`,
    );
  },
  whichVersion: '사용 중인 버전',
  notKept:
    '내용이 너무 크거나 저장소가 꺼져 있어 브라우저에 보관하지 못했습니다. 새로 고치면 판정이 사라집니다.',
  another: '내용 바꾸기',
  unread: (count) => `읽지 못한 줄 ${number(count)}개`,
  why: {
    unknown: '알 수 없는 출력',
    log: '로그',
    error: '오류 응답',
    cut: '줄이 중간에 끊김',
    slots: '0-5460 같은 슬롯이 필요함',
    address: '10.0.0.1:6379 같은 주소가 필요함',
    id: '16진수 40자리 ID가 필요함',
    twice: '앞의 줄과 내용이 다름',
  },
  line: (line) => `${line}번째 줄`,
  tabs: {
    name: '장애 예측',
    losses: '장애 예측',
    findings: '점검 결과',
    logs: '로그',
  },
  centre: (loss, fault) => ({
    title: '만약',
    line: `${shortLossName(loss)} ${fault === 'partition' ? '단절' : '장애'}`,
  }),
  present: { title: '현재', line: '붙여 넣은 상태' },
  symptoms: { silent: '응답 없음', unlinked: '연결 없음' },
  back: '판정으로 돌아가기',
  now: '현재 상태',
  noRows: '서비스가 복구되면 다른 장애도 판단합니다.',
  how: '장애 유형',
  faults: { crash: '프로세스 종료', power: '정전', partition: '네트워크 파티션' },
  faultHelp: {
    crash: '',
    power: '장비가 응답 없이 꺼져 마지막 쓰기가 레플리카에 복제되지 않습니다.',
    partition: '서버는 단절된 안쪽에서 계속 실행되고, 클라이언트는 양쪽에 있습니다.',
  },
  cases: (count) => `외 ${number(count)}개`,
  restartHelp: (failoverFirst) =>
    `레플리카부터 한 대씩 종료하고 다시 시작합니다.${failoverFirst ? ' 레플리카가 있는 마스터는 먼저 페일오버합니다.' : ''}`,
  watchLoss: (loss) =>
    shortLossName(loss).length <= 7 ? `${shortLossName(loss)} 장애 재생` : '이 장애 재생',
  inside: '안쪽에서 보기',
  preparing: '재생을 준비하는 중…',
  failed: (error) => `실행에 실패해 일부 결과가 없습니다. 오류: ${error}`,
  resume: '더 실행',
  runs: (count) => `${number(count)}번 실행`,
  watch: '재생해 보기',
  typical: '일반적인 경우 보기',
  worst: '최악의 경우 보기',
  both: '둘을 나란히 보기',
  running: (done, wanted) => `${number(wanted)}번 중 ${number(done)}번 실행`,
  stop: '중지',
  outages: '서비스가 중단된 시간(초). 점 하나가 실행 한 번이며, 누르면 재생합니다.',
  never: '복구 안 됨',
  choose: '직접 고른 서버의 동시 장애',
  change: '다른 타임아웃, 버전과 비교',
  changeHelp: '측정한 장애마다 두 결과를 함께 보여 줍니다.',
  timeout: (setting) => `${setting}(ms)`,
  then: '바꾼 뒤',
  assumed: '가정:',
  guessed: '추정:',
  toBeSure: '확인에 필요한 출력:',
  more: '더 붙여 넣기',
  moreLead:
    '앞서 붙여 넣은 내용에 추가됩니다. 프롬프트 줄도 함께 넣으면 어느 서버의 출력인지 알 수 있습니다.',
  add: '추가',
  pasted: {
    effects: {
      added: '앞서 붙여 넣은 내용에 추가했습니다.',
      updated: '이전 출력을 새 출력으로 바꿨습니다. 나머지는 그대로입니다.',
      edited: '내용을 수정했습니다.',
      replaced: '다른 구성의 출력이어서 이전 내용을 대체했습니다.',
      alone: '마지막에 붙여 넣은 내용만 표시합니다.',
    },
    add: '이전 내용에 추가',
    alone: '이것만 보기',
    undo: '되돌리기',
  },
  cancel: '취소',
  assumptions: (count) => `가정 ${number(count)}개`,
  notUsed: '사용하지 않은 내용',
  ticked: {
    suspected: '장애 서버 선택',
    down: '장애 서버 선택',
    stuck: '승격할 수 없는 레플리카 선택',
    unsynced: '동기화되지 않은 레플리카 선택',
    'no-failover': '승격 대상이 아닌 레플리카 선택',
    'not-counting': '종료된 센티널을 세지 않는 센티널 선택',
    'not-watching': '감시하지 않는 센티널 선택',
  },
  yes: '예',
  no: '아니요',
  between: (min, max) => `${number(min)}~${number(max)} 사이의 정수를 입력하세요.`,
  places: '호스트와 존',
  server: '서버',
  host: '호스트',
  zone: '존',
  pattern: '존 패턴',
  patternHelp: '이름이나 주소에서 존을 나타내는 부분을 *로 쓰세요: cache-*-0, 10.0.*.0',
  wrongPattern: '읽을 수 없는 패턴입니다. * 하나 또는 괄호로 묶은 그룹 하나가 필요합니다.',
  placeOf: (what, server) => `${server}의 ${what === 'host' ? '호스트' : '존'}`,
};
