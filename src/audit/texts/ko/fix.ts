// Korean: the commands after which no single server, host or zone stops a deployment, and the servers that are missing for that.
// The data is described in src/audit/fix/fix.ts.
import type { Domain, FixShortage, NewServerPlace } from '../../fix/index.ts';
import type { FixTexts } from '../findings.ts';
import { josa } from '../../../i18n/formatting/josa.ts';
import { list, number } from '../../../i18n/ko/format.ts';
import { adviceOnFix } from '../../advice/fix.ts';
import { say } from './advice.ts';
import { domainWords, names } from './grammar.ts';

const outsideOf = (domains: readonly Domain[]): string =>
  domains.length === 0 ? '' : `${list(domains.map(({ of, name }) => `${domainWords[of]} ${name}`))} 밖에 `;
const placeOf = (place: NewServerPlace): string =>
  'name' in place
    ? `${domainWords[place.of]} ${place.name}`
    : `${place.isAnother ? '또 다른 ' : ''}새 ${domainWords[place.of]}`;
const each = (masters: readonly string[]): string => (masters.length > 1 ? '각각 ' : '');

const obstacles = {
  version: '스냅샷을 읽지 못할 수 있으니 먼저 버전을 맞추세요.',
  unknownVersion: '서버마다 버전이 다르므로 먼저 두 서버의 INFO server 출력을 추가하세요.',
  masterauth: '먼저 masterauth 값을 설정하세요.',
  tls: '먼저 두 서버의 tls-replication 값을 맞추세요.',
  memory: '데이터가 다 들어가지 않으니 먼저 maxmemory 값을 늘리세요.',
};

function missing(what: FixShortage): string {
  switch (what.type) {
    case 'replica':
      return `${outsideOf(what.outside) || '해당 샤드가 아직 쓰지 않는 호스트에 '}${list(what.masters)}의 레플리카를 ${each(what.masters)}${number(what.count)}대 추가하세요.`;
    case 'futureMaster':
      return `${placeOf(what.place)}에 ${list(what.masters)}의 레플리카를 ${each(what.masters)}1대 추가하세요. 나중에 마스터로 승격할 서버입니다.`;
    case 'failovers':
      return '그런 다음 다시 점검하면 마스터를 분산하는 페일오버 명령을 안내합니다.';
    case 'sentinel':
      return `${outsideOf(what.outside)}센티널 ${number(what.count)}대를 별도 호스트로 추가하세요.${what.count > 1 && what.outside.length > 0 ? ' 기존 센티널을 옮기면 더 적게 추가해도 됩니다.' : ''}`;
    case 'spread':
      return `센티널 ${number(what.total)}대를 ${domainWords[what.of]} ${what.total === 4 ? '4곳' : '3곳 이상'}에 나누어, 한 곳에 ${what.total < 5 ? '1대만' : '절반 미만만'} 두세요. 그러지 않으면 센티널이 가장 많은 곳에 장애가 난 동안 페일오버할 수 없습니다.`;
    case 'master':
      return `${placeOf(what.place)}에 ${what.number === 2 ? '두' : '세'} 번째 마스터를, ${what.replicas > 1 ? '각각 ' : ''}다른 ${domainWords[what.place.of]}에 그 레플리카 ${what.replicas}대를 추가한 뒤 슬롯을 나누세요.${what.number === 2 ? '' : ' 페일오버에는 마스터 과반수의 표가 필요합니다.'}`;
    case 'domain': {
      const { have, need, masters } = what;
      const word = domainWords[what.of];
      return `${word} ${need - have}개가 더 필요합니다. ${word} ${have}개로는 마스터 ${masters}대의 절반 이상이 한곳에 모입니다.${need > 3 ? ` 마스터가 5대이면 ${word} 3개로 충분합니다.` : ''}`;
    }
    case 'copy':
      return `${josa(what.replica, '이/가')} ${josa(what.master, '을/를')} 복제해야 합니다. ${obstacles[what.why]}`;
    case 'olderHeir':
      return `${what.master} 대신 ${josa(what.heir, '이/가')} 승격됩니다. ${what.why === 'version' ? '버전이 더 낮으니 먼저 업그레이드하세요.' : obstacles[what.why]}`;
    case 'minReplicas':
      return `${what.master} 대신 ${josa(what.heir, '을/를')} 승격하면 min-replicas-to-write 값이 ${what.from}대에서 ${what.to}대로 낮아집니다. 먼저 두 서버의 값을 원하는 값으로 맞추세요.`;
    case 'reset':
      return `응답 없는 센티널(${names(what.names)})도 과반수 계산에 포함되므로 복구하세요. 더 이상 쓰지 않는다면 실행 중인 센티널마다 30초 간격으로 SENTINEL RESET ${what.watched} 명령을 실행하세요.`;
    case 'masterless':
      return what.areDown
        ? say([['rejoinEmpty', what.names]])
        : `먼저 ${names(what.names)}에서 레플리카가 부족한 마스터의 ID로 CLUSTER REPLICATE 명령을 실행하면 해결될 수도 있습니다. 기존 데이터는 지워지므로 DBSIZE를 확인하고 필요하면 백업하세요.`;
    case 'repair':
      return `먼저 점검 결과의 안내에 따라 ${josa(names(what.names), '을/를')} 복구하면 해결될 수도 있습니다. 이 계획은 정상인 서버만으로 계산했습니다.`;
  }
}

export const fix: FixTexts = {
  heading: '해결 방법',
  find: '해결 방법 찾기',
  before: '적용 전',
  after: '적용 후',
  script: '공유에서 이 명령을 스크립트로 받을 수 있습니다.',
  summary: (planned) => say(adviceOnFix(planned)),
  step: (step) => {
    switch (step.type) {
      case 'failover':
        return `${step.master} 대신 ${josa(step.on, '을/를')} 마스터로 승격합니다. 유실되는 쓰기는 없습니다.`;
      case 'replicate':
        return `${josa(step.on, '을/를')} ${step.master}의 레플리카로 바꿉니다. ${step.waits ? '복제가 끝날 때까지 기다리세요.' : '레플리카가 없는 마스터가 생기므로 다음 명령을 바로 실행하세요.'}`;
      case 'allow':
        return `${step.on}의 자동 승격을 허용합니다.`;
      case 'prefer':
        return `센티널이 ${josa(step.to, '을/를')} 선택하도록 우선순위를 바꿉니다. 반영에 최대 10초가 걸립니다.`;
      case 'sentinelFailover':
        return step.mayLoseWrites
          ? `${step.master} 대신 ${josa(step.to, '을/를')} 마스터로 승격합니다. Redis 6.2 이전 버전에서는 기존 마스터가 몇 초 동안 쓰기를 계속 받으므로 OK 받은 쓰기가 유실될 수 있습니다. 먼저 쓰기를 중단하세요.`
          : `센티널에 새 마스터 ${josa(step.to, '을/를')} 반영합니다. 그때까지 클라이언트는 READONLY 오류를 받습니다. 이미 반영되었다면 건너뛰세요.`;
      case 'readOnly':
        return `${josa(step.on, '이/가')} 레플리카가 된 뒤에는 쓰기를 거부하게 합니다. 레플리카가 받은 쓰기는 유실됩니다.`;
      case 'downAfter':
        return step.isRestore
          ? '센티널의 타임아웃을 원래 값으로 되돌립니다.'
          : '센티널이 쓰기 대기를 장애로 판단하지 않도록 타임아웃을 늘립니다.';
      case 'handover':
        return `${josa(step.on, '이/가')} 쓰기를 잠시 대기시키고, ${step.to}에 모두 복제되면 마스터를 전환합니다. OK 받은 쓰기는 유실되지 않습니다. ${step.to}의 ROLE 결과가 master인지 확인한 뒤 바로 다음 명령을 실행하세요.`;
      case 'disconnect':
        return `${step.on}의 클라이언트가 다시 연결하면서 센티널에 마스터 주소를 조회합니다. 고정 주소를 쓰는 클라이언트는 ${step.to}의 주소로 바꿔야 합니다.`;
      case 'quorum':
        return `쿼럼을 과반수인 ${step.quorum}대로 낮춥니다.`;
    }
  },
  missing,
  migration:
    '레플리카 자동 이동 때문에 배치가 되돌아갈 수 있습니다. 스크립트는 모든 노드에 반영될 때까지 이 기능을 끕니다. 직접 실행한다면 그동안 cluster-migration-barrier 값을 높이세요.',
  byTrials:
    '규칙상으로는 복구될 수 있지만 시뮬레이션에서는 중단되는 경우가 있습니다. 이 경우의 명령은 제안하지 않으니 점검 결과를 확인하세요.',
  stillFatal: '적용 후에도 중단되는 경우',
};
