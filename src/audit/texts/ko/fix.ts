// Korean: the commands after which no single server, host or zone stops a deployment, and the servers that are missing for that.
// The data is described in src/audit/fix/fix.ts.
import { isMixed } from '../../verdict/copying';
import type { Domain, Fix, Missing } from '../../fix';
import { signsOf } from '../../verdict/symptoms';
import { underWayIn } from '../../read/migration';
import type { FixTexts } from '../findings';
import { josa } from '../../../i18n/josa';
import { list, number } from '../../../i18n/ko/format';

/** Up to four names, else three and how many more. */
export const names = (all: readonly string[]): string =>
  all.length <= 4 ? list(all) : `${list(all.slice(0, 3))} 외 ${number(all.length - 3)}대`;

export const domainWords = { server: '서버', host: '호스트', zone: '존' };

const outsideOf = (domains: readonly Domain[]): string =>
  domains.length === 0
    ? ''
    : `${list(domains.slice(0, 4).map(({ of, name }) => `${domainWords[of]} ${name}`))}${domains.length > 4 ? ' 등의' : ''} 밖에 `;

const caveat = ({ config }: Fix['after']): string =>
  config.servers.every(({ host, zone }) => host && zone)
    ? ''
    : ' 호스트나 존을 알 수 없는 서버가 있어 안전하다고 단정할 수는 없습니다.';

const blocked = (signs: string): string =>
  signs &&
  ` 스크립트에 필요한 명령이 차단되거나 이름이 바뀌었습니다(${signs}). 권한이 있는 사용자로 실행하거나 바뀐 이름으로 직접 실행하세요.`;

const unlisted = ({ assumptions }: Fix['after']): string =>
  assumptions.some(({ key, isAnswered }) => (key === 'replicas' || key === 'sentinels') && !isAnswered)
    ? ' 입력에 레플리카나 센티널 전체 목록이 없어 이미 있는 서버일 수도 있습니다.'
    : '';

/** Before any advice to add or attach a server, or to move slots. */
export const whileMixed =
  '서버마다 버전이 다릅니다. 마스터를 복제하거나 슬롯을 넘겨받을 서버의 버전이 그 마스터보다 낮다면 먼저 업그레이드하세요.';

const mixed = (outcome: Fix['outcome'], after: Fix['after']): string =>
  (outcome === 'partial' || outcome === 'impossible') && isMixed(after) ? ` ${whileMixed}` : '';

const obstacles = {
  version: '스냅샷을 읽지 못할 수 있으니 먼저 버전을 맞추세요.',
  unknownVersion: '서버마다 버전이 다르므로 먼저 두 서버의 INFO server 출력을 추가하세요.',
  masterauth: '먼저 masterauth 값을 설정하세요.',
  tls: '먼저 두 서버의 tls-replication 값을 맞추세요.',
  memory: '데이터가 다 들어가지 않으니 먼저 maxmemory 값을 늘리세요.',
};

function missing(what: Missing): string {
  switch (what.type) {
    case 'replica':
      return what.masters.length > 0
        ? `${outsideOf(what.outside)}${names(what.masters)}의 레플리카 ${number(what.count)}대를 추가하세요.`
        : `마스터를 더 분산할 수 있도록 ${outsideOf(what.outside)}레플리카 ${number(what.count)}대를 추가하세요.`;
    case 'sentinel':
      return `${outsideOf(what.outside)}센티널 ${number(what.count)}대를 별도 호스트로 추가하세요.${what.count > 1 && what.outside.length > 0 ? ' 기존 센티널을 옮기면 더 적게 추가해도 됩니다.' : ''}`;
    case 'master':
      return `슬롯과 레플리카를 가진 마스터 ${what.count}대를 추가하세요. 페일오버에는 마스터 과반수의 표가 필요합니다.`;
    case 'domain': {
      const { have, need, masters } = what;
      const word = domainWords[what.of];
      return `${word} ${need - have}개를 늘려 서버를 추가하세요. ${word} ${have}개로는 마스터 ${masters}대의 절반 이상이 한곳에 모입니다.${need > 3 ? ` 마스터가 5대이면 ${word} 3개로 충분합니다.` : ''}`;
    }
    case 'copy':
      return `${josa(what.replica, '이/가')} ${josa(what.master, '을/를')} 복제해야 합니다. ${obstacles[what.why]}`;
    case 'olderHeir':
      return `${what.master} 대신 ${josa(what.heir, '이/가')} 승격됩니다. ${what.why === 'version' ? '버전이 더 낮으니 먼저 업그레이드하세요.' : obstacles[what.why]}`;
    case 'minReplicas':
      return `${what.master} 대신 ${josa(what.heir, '을/를')} 승격하면 min-replicas-to-write 값이 ${what.from}대에서 ${what.to}대로 낮아집니다. 먼저 두 서버의 값을 원하는 값으로 맞추세요.`;
    case 'reset':
      return `종료된 센티널(${names(what.names)})도 과반수 계산에 포함되므로 복구하세요. 더 이상 쓰지 않는다면 실행 중인 센티널마다 30초 간격으로 SENTINEL RESET ${what.watched} 명령을 실행하세요.`;
    case 'masterless':
      return what.areDown
        ? rejoin(what.names)
        : `먼저 ${names(what.names)}에서 레플리카가 부족한 마스터의 ID로 CLUSTER REPLICATE 명령을 실행하면 해결될 수도 있습니다. 기존 데이터는 지워지므로 DBSIZE를 확인하고 필요하면 백업하세요.`;
    case 'repair':
      return `먼저 점검 결과의 안내에 따라 ${josa(names(what.names), '을/를')} 복구하면 해결될 수도 있습니다. 종료됐거나 동기화되지 않은 서버는 계산에서 제외했습니다.`;
  }
}

/** For a replica that was down while the others forgot its master. */
export const rejoin = (servers: readonly string[]): string =>
  `${josa(names(servers), '을/를')} 기존 nodes.conf 파일 그대로 시작하지 마세요. 이전 마스터의 ID가 되살아나 슬롯을 다시 가져갈 수 있습니다. 더 최근의 쓰기가 남아 있을 수 있으니 nodes.conf 파일과 데이터 파일을 안전한 곳으로 옮기세요. 그다음 마스터와 같은 버전의 빈 서버로 시작해 CLUSTER MEET, CLUSTER REPLICATE 명령을 실행하고, 모든 노드에서 CLUSTER FORGET 명령으로 이 서버의 이전 ID를 제거하세요.`;

export const fix: FixTexts = {
  heading: '해결 방법',
  find: '해결 방법 찾기',
  before: '적용 전',
  after: '적용 후',
  script: '스크립트 저장',
  summary: ({ outcome, steps, after, missing: lacks }) =>
    ({
      needless: `서버 한 대나 확인된 호스트, 존 하나를 잃어도 중단되지 않으므로 옮길 서버가 없습니다.${caveat(after)}`,
      complete: `명령 ${number(steps.length)}개를 실행하면 서버 한 대나 확인된 호스트, 존 하나를 잃어도 중단되지 않습니다.${caveat(after)}`,
      partial: `명령 ${number(steps.length)}개로 중단되는 경우를 줄일 수 있습니다. 나머지는 서버를 추가해야 합니다.${unlisted(after)}`,
      impossible:
        lacks[0]?.type === 'masterless'
          ? `마스터를 알 수 없는 레플리카는 계산에서 제외했습니다. 먼저 마스터를 지정한 뒤 다시 붙여 넣으세요.${unlisted(after)}`
          : lacks.length === 1 && lacks[0]?.type === 'reset'
            ? '종료된 센티널이 아직 과반수 계산에 포함됩니다. 서버를 추가할 필요는 없습니다.'
            : `페일오버나 레플리카 이동만으로는 해결할 수 없습니다. ${lacks[0]?.type === 'repair' ? '정상 서버가 더 필요합니다.' : '서버를 추가해야 합니다.'}${unlisted(after)}`,
      down: '현재 이상이 있습니다. 점검 결과에 따라 먼저 복구한 뒤 다시 붙여 넣으세요.',
      blocked: '필요한 명령을 아직 안전하게 실행할 수 없습니다. 서버를 먼저 준비한 뒤 다시 붙여 넣으세요.',
      openSlot: `이동 중인 슬롯이 있습니다. ${underWayIn(after.topology).length > 0 ? '이동이 끝난' : '이동을 끝낸'} 뒤 다시 붙여 넣으세요.`,
      managed: `서버 배치와 교체는 ${after.topology.managed ?? '관리형'} 서비스가 담당합니다. 해당 콘솔에서 변경하세요.`,
    })[outcome] +
    mixed(outcome, after) +
    (steps.length > 0 ? blocked(signsOf(after.topology, 'blockedFix')) : ''),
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
        return `${step.master} 대신 ${josa(step.to, '을/를')} 마스터로 승격합니다. 전환 중의 쓰기는 유실될 수 있습니다.`;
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
