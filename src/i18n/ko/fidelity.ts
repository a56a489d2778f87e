// What is simulated and what is not, in Korean.
import { versionName, versions } from '../../engine/versions/index.ts';
import { explained, comparison, leftOutCommands, timed } from '../texts/panels/fidelity.ts';
import type { Fidelity } from '../texts/panels/fidelity.ts';
import { josa } from '../formatting/josa.ts';

const { version, scenarios, replies, differing, awaited } = comparison;
const count = (n: number): string => n.toLocaleString('ko-KR');
const yetToLearn = awaited === 0 ? '' : ` 그 밖에 ${awaited}개는 기록만 해 두었고 아직 구현하지 않았습니다.`;

export const fidelity: Fidelity = {
  sections: [
    [
      '메시지 단위 시뮬레이션',
      `${josa(versions.map(versionName).join(', '), '을/를')} 시뮬레이션합니다. 노드는 직접 받은 메시지만으로 판단합니다. 하트비트, 장애 의심과 보고, 선거, 투표, 슬롯 갱신, 리다이렉트는 모두 해당 버전의 규칙을 따르며, 미리 짜 놓은 장면은 없습니다. 시드와 조작이 같으면 실행 결과도 비트 단위까지 같습니다.`,
    ],
    [
      '정확하게 구현한 부분',
      '응답과 오류 메시지, 클러스터 버스의 순서와 시간, 과반수·에포크·투표 거부, 수동 페일오버, 레플리카 마이그레이션, MEET와 FORGET, ASK를 사용하는 키 단위 리샤딩, 바이트 오프셋 기반 부분·전체 복제, Sentinel, 프로세스를 강제 종료했을 때 영속성 방식별로 남는 데이터.',
    ],
    [
      '근사치로 다루는 부분',
      '메모리는 추정값이므로 키 축출이 시작되는 키 개수는 실제와 다릅니다. CPU 시간은 모델 값으로, 명령마다 10µs에 처리한 요소 수만큼의 시간을 더합니다. 인코딩은 실제 서버와 같게 보고하지만 메모리에 그렇게 저장하지는 않습니다. 전체 복사 속도는 초당 100MB입니다. 해시 테이블 안의 순서는 실제와 다릅니다. PING을 보낼 노드는 균등하게 고르지만, 실제 서버는 해시 테이블 구조 때문에 일부 노드를 조금 더 자주 고릅니다. 서기 287396년 이후의 시각은 반올림합니다. 문자열 크기는 512MB가 아니라 256MB까지입니다. Lua 스크립트는 2천만 단계나 64MiB를 넘으면 오류로 끝나며, BUSY 응답은 나오지 않습니다. INFO commandstats와 latencystats, SLOWLOG, LATENCY의 횟수는 정확하지만 마이크로초는 모델 값입니다. 요소를 적게 처리하는 명령은 항상 10이고, 백분위수는 두 배씩 커지는 구간의 끝값입니다. 호스트 이름은 localhost와 프로세스 이름(n1, s1 …)만 있고, 가리키는 주소는 바뀌지 않습니다. TCP 확인 응답은 구현하지 않았으며, 유실된 세그먼트는 200ms 뒤에, 그다음부터는 간격을 두 배씩 늘려 다시 보냅니다. 사용자가 버스 패킷을 버리거나 두 번 보내면 tampered로 기록합니다. 실제 TCP에서는 일어나지 않는 일이기 때문입니다. 지연시킨 메시지도 똑같이 기록하며, 이는 패킷 유실로도 생길 수 있는 지연입니다. 페일오버가 30초 안에 끝나도록 노드 타임아웃은 15초가 아니라 5초입니다.',
    ],
    [
      '구현하지 않은 부분',
      `명령 ${leftOutCommands}(@가 붙은 이름은 해당 범주 전체), 기본 사용자 외의 사용자, 모듈, TLS, Lua 코루틴과 디버거, Sentinel 스크립트와 -script-error·-script-timeout 이벤트, redis-cli --cluster의 backup, 샘플·파일·구분자 관련 redis-cli 옵션(--stat, --latency, --pipe, --rdb, --eval, -d 등), DEBUG의 하위 명령 대부분. 요청하면 지원하지 않는다고 응답합니다. loglevel, tcp-keepalive, lazyfree 계열처럼 시뮬레이션 결과에 영향이 없는 설정은 변경할 수 있고 CONFIG GET에도 나타납니다. 이런 설정에는 효과가 없다고 표시합니다. 포트 변경처럼 실행 결과가 명백히 틀어지는 설정은 거부합니다. COMMAND DOCS의 요약은 Redis 문서를 옮기지 않고 새로 썼습니다.`,
    ],
    [
      '검증 방법',
      `같은 요청을 실제 redis-server ${version} 프로세스와 이 엔진에서 실행한 뒤 응답을 비교합니다. 실행할 때마다 달라지는 값(ID, 포트, 시각, CPU 시간, 메모리)은 제외합니다. 마지막 기록에서는 시나리오 ${scenarios}개의 응답 ${count(replies)}개 중 ${count(replies - differing)}개가 같고 ${differing}개가 다릅니다. 구현하지 않은 명령의 응답은 세지 않습니다.${yetToLearn}`,
    ],
  ],
  times: {
    title: '걸리는 시간',
    text: '노드 타임아웃과 down-after가 2초일 때 여러 번 측정한 중앙값입니다. 시그널을 보낸 시점부터 밀리초로 측정했습니다. 시그널로 일으킨 페일오버는 상위 10%와 하위 10% 지점도 10% 안에서 일치합니다. 부하가 큰 장비에서는 틱이 밀려 실제 서버가 더 늦습니다.',
    head: ['단계', '실제', '시뮬레이션'],
    groups: timed({
      captions: {
        kill: (runs) => `SIGKILL, 실제 페일오버 ${runs}회`,
        freeze: (runs) => `SIGSTOP, 실제 페일오버 ${runs}회`,
        sentinel: (runs) => `Sentinel, 실제 페일오버 ${runs}회`,
        partition: (runs) => `마스터 10초 차단, 실제 네트워크 ${runs}회`,
      },
      cluster: {
        pfail: '첫 PFAIL',
        fail: 'FAIL',
        election: '선거',
        promotion: '모든 노드에 승격 반영',
      },
      partition: {
        minority: '차단된 마스터의 서비스 중단',
        demoted: '차단 해제 뒤 새 마스터 복제 시작',
        serving: '클러스터 상태 ok',
        forgiven: '모든 노드의 FAIL 해제',
        copied: '데이터 복사 완료',
      },
      rates: '한 노드가 다른 한 노드에 2분 동안 보내는 PING',
      among: (nodes, seconds) => `노드 ${nodes}대, 노드 타임아웃 ${seconds}초`,
    }),
  },
  differ: {
    title: '실제와 다른 응답과 그 이유',
    each: explained({
      writableReplica:
        '쓰기 가능한 레플리카에 직접 저장한 키는 만료 시간이 지나면 조회되지 않지만 삭제되지는 않습니다.',
      farInstants: '서기 287396년 이후의 시각은 배정밀도 실수로 계산해 몇 밀리초의 오차가 있습니다.',
      replayedStream:
        'AOF로 재시작한 뒤에도 컨슈머 그룹이 그대로 유지됩니다. Redis 7.0에서는 entries-read와 lag 값, 항목을 다시 읽은 횟수가 사라지고, RDB 프리앰블을 쓰지 않으면 삭제된 항목의 대기 기록도 사라집니다.',
      publishedToOneself:
        '트랜잭션이 자신의 RESP3 연결에 발행한 메시지는 EXEC 응답 다음에 전송합니다. Redis 7.0은 응답 중간에 넣습니다.',
    }),
  },
};
