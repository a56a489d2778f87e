// What came of the user's command, in Korean. A key or reply may end in any sound, so a noun follows it, never a particle.
import type { CommandReport, CommandTexts } from '../texts/story/commands.ts';
import { josa } from '../formatting/josa.ts';
import { length } from './format.ts';
import type { RoleNoun } from './roleNoun.ts';

const subject = (node: string): string => josa(node, '이/가');
const topic = (node: string): string => josa(node, '은/는');
const withKey = ({ command, keys }: CommandReport): string =>
  keys.length === 1 ? `${command} ${keys[0]}` : command;
const NOT_UNDONE = '쓰기는 취소되지 않았습니다.';

export const commands = (roleNoun: RoleNoun): CommandTexts => ({
  reasons: {
    wrote: () => '스크립트는 실패했지만 쓴 내용은 취소되지 않았습니다.',
    readOnly: ({ node, other }) =>
      `${topic(node)} ${other && `${other}의 `}레플리카였습니다. 레플리카는 읽기 전용입니다.`,
    wrongType: () => '키의 타입이 달랐습니다. TYPE 명령으로 확인하거나 DEL 명령으로 지우세요.',
    uncovered: ({ node }) =>
      `동작하는 ${roleNoun.master}가 없는 슬롯이 있어 ${subject(node)} 모든 키를 거부했습니다.`,
    minority: ({ node }) => `${subject(node)} ${roleNoun.master} 과반수와 통신할 수 없었습니다.`,
    joined: ({ node }) =>
      `${subject(node)} 합류한 직후였습니다. 새 노드는 몇 초 기다린 뒤 요청을 처리합니다.`,
    delayed: ({ node }) =>
      `${subject(node)} 복귀한 직후였습니다. ${roleNoun.master}는 몇 초 기다린 뒤 요청을 처리합니다.`,
    outOfMemory: ({ node }) => `${node}의 메모리가 가득 차 있었습니다(maxmemory).`,
    noReplicas: ({ node }) => `${node}에 동기화된 레플리카가 min-replicas-to-write 설정보다 적었습니다.`,
    noAuth: ({ node }) => `${subject(node)} 비밀번호를 요구했습니다. 먼저 AUTH 명령을 보내세요.`,
    unknownCommand: ({ node }) => `철자와 ${node}의 버전을 확인하세요.`,
    misspelled: ({ suggestion }) => `${suggestion} 명령을 입력하려고 했나요?`,
    sentinelCommand: ({ node }) => `${topic(node)} 센티널이라 키를 저장하지 않고 일부 명령만 처리합니다.`,
    notSentinel: ({ node }) => `SENTINEL 명령은 센티널 전용인데 ${topic(node)} 데이터 서버입니다.`,
    moved: ({ node }) =>
      `${subject(node)} 슬롯을 맡은 노드를 알려 줬습니다. 클러스터 클라이언트라면 그 노드에 요청합니다.`,
    asked: ({ node }) =>
      `슬롯이 ${node}에서 이동 중이었습니다. 클러스터 클라이언트라면 새 노드에 요청합니다.`,
    crossSlot: () => '{u}:a, {u}:b처럼 해시 태그가 같으면 슬롯도 같습니다.',
    tryAgain: ({ node, command }) =>
      `${command} 명령의 키는 한 서버에 모두 있어야 하는데, ${node}에 없는 키가 있었습니다.`,
    wrongArity: () => '인자가 빠졌거나 너무 많습니다.',
    unquotedArguments: () => '인자는 공백으로 구분합니다. 공백이 있는 값은 따옴표로 감싸세요.',
    syntax: () => '없는 옵션이거나, 값이 빠졌거나, 함께 쓸 수 없는 옵션입니다.',
    unquotedValue: () => '공백이 있는 값은 SET name "Ada Lovelace"처럼 따옴표로 감싸세요.',
    notInteger: () => '저장된 값이나 인자가 정수가 아니거나 범위를 벗어났습니다.',
    execAbort: () => '트랜잭션에 거부된 명령이 있어 아무 명령도 실행하지 않았습니다.',

    plain: ({ node }) => node && `${subject(node)} 응답했습니다.`,
    fromReplica: ({ node }) =>
      `레플리카 ${node}의 응답이므로 ${roleNoun.master}보다 오래된 값일 수 있습니다.`,
    oneShard: ({ node }) => `${node}에만 보낸 명령이라 그 샤드의 키만 대상입니다.`,
    notAllDeleted: ({ command }) => `${command} 명령은 존재하는 키만 셉니다.`,
    noTtl: () => '키는 있지만 만료 시간이 없었습니다.',
    noKeyForTtl: () => '키가 없었습니다.',
    confirmed: ({ node, count }) =>
      `${node}의 레플리카 ${count}대가 복제를 확인했습니다. 그래도 페일오버 때 유실될 수 있습니다.`,
    unconfirmed: ({ node, count, timeout }) =>
      `${length(timeout)} 안에 복제를 확인한 ${node}의 ${count === 0 ? '레플리카가 없었습니다' : `레플리카는 ${count}대뿐이었습니다`}. ${NOT_UNDONE}`,
    tooFewReplicas: ({ node, count }) =>
      `${node}에 연결된 ${count === 0 ? '레플리카가 없었습니다' : `레플리카는 ${count}대뿐이었습니다`}. ${NOT_UNDONE}`,
    selected: () => 'SELECT 명령은 이 터미널의 연결에만 적용됩니다.',
    partialScan: () => '첫 번째 값은 커서입니다. 0이 나올 때까지 이 커서로 SCAN 명령을 다시 보내세요.',
    multi: () => '트랜잭션의 명령은 큐에 쌓였다가 EXEC 명령으로 한꺼번에 실행됩니다.',
    queued: ({ node }) =>
      `${subject(node)} 큐에 넣기만 했습니다. EXEC 명령으로 실행하고 DISCARD 명령으로 취소합니다.`,
    partlyFailed: ({ count }) => `명령 ${count}개가 실패했지만 Redis는 롤백하지 않습니다.`,
    watchAbort: () => 'WATCH한 키가 바뀌어 아무 명령도 실행되지 않았습니다. 다시 읽고 재시도하세요.',
    published: ({ node }) =>
      `응답은 ${node}의 구독자 수입니다. 메시지는 저장되지 않아 나중에 구독하면 받을 수 없습니다.`,
    passedOn: ({ node }) => `다른 서버에도 전달했습니다. 응답은 ${node}의 구독자만 센 값입니다.`,
    publishedInShard: ({ node }) => `${node}의 샤드에만 발행했습니다. 응답은 ${node}의 구독자만 센 값입니다.`,

    scriptElsewhere: ({ node, other }) =>
      `이 스크립트는 ${other}에 로드했고 ${node}에는 없었습니다. 다시 로드하세요.`,
    scriptForgotten: ({ node }) => `스크립트를 로드한 뒤 ${subject(node)} 재시작됐습니다. 다시 로드하세요.`,
    lost: ({ keys: [key], other }) => `${key} 키의 마지막 쓰기는 ${subject(other)} 응답했지만 유실됐습니다.`,
    expired: ({ keys: [key] }) => `${key} 키가 이미 만료됐습니다.`,
    evicted: ({ keys: [key], other }) =>
      `메모리가 가득 차 ${subject(other)} ${key} 키를 제거했습니다(eviction).`,
    stale: ({ node }) => `레플리카 ${node}에 마지막 쓰기가 아직 복제되지 않은 상태였습니다.`,

    awaitsReplicas: ({ wanted }) => `레플리카 ${wanted}대가 복제를 확인하거나 제한 시간이 지나면 끝납니다.`,
    unanswered: () => '클라이언트가 포기했습니다.',
    cancelled: () => '명령을 취소했습니다.',
    serverDead: ({ node }) =>
      `${subject(node)} 종료된 상태였습니다. 다음 명령을 보낼 때 다시 연결을 시도합니다.`,
    diedWhileBlocked: ({ node }) => `${subject(node)} 종료돼 연결이 끊어졌습니다. 명령을 다시 보내세요.`,
    connectionClosed: ({ node }) => `${node} 연결이 끊어졌습니다. 다음 명령을 보낼 때 다시 연결합니다.`,
    badQuotes: () => '따옴표가 닫히지 않았거나, 닫는 따옴표 뒤에 공백이 없습니다.',
  },
  headlines: {
    answered: (report) =>
      report.shortReply.endsWith('…')
        ? `${subject(report.node)} ${withKey(report)} 명령에 응답했습니다`
        : `${withKey(report)} 결과: ${report.shortReply}`,
    refused: ({ node, command, shortReply }) =>
      `${subject(node)} ${command} 명령에 ${shortReply && `${shortReply} `}오류로 응답했습니다`,
    waiting: (report) => `${withKey(report)} 명령의 응답을 기다립니다`,
    unanswered: (report) => `${withKey(report)} 명령의 결과를 받지 못했습니다`,
  },
  placements: {
    placed: ({ keys: [key], slot, owner }) => ({
      headline: `${key} 키는 ${owner}의 슬롯 ${slot}에 속합니다`,
      line: '키 이름의 해시 값으로 슬롯이 정해집니다.',
    }),
    tagged: ({ keys: [key], slot, owner }) => ({
      headline: '중괄호 안의 글자만 해시합니다',
      line: `이 해시 태그에 따라 ${key} 키는 ${owner}의 슬롯 ${slot}에 속합니다.`,
    }),
    several: ({ command }) => ({
      headline: `${command} 명령 하나로 여러 키를 다룹니다`,
      line: '키가 모두 같은 슬롯에 속해야 합니다.',
    }),
    together: ({ tag, slot, node, command }) => ({
      headline: `중괄호로 키를 모아 ${command} 명령이 성공했습니다`,
      line: `모두 ${tag} 부분만 해시하므로 ${node}의 슬롯 ${slot}에 속합니다.`,
    }),
    crossSlot: ({ keys: [key], strayKey }) => ({
      headline: `${key} 키와 ${strayKey} 키는 슬롯이 다릅니다(CROSSSLOT)`,
    }),
    tryAgain: ({ slot }) => ({ headline: `슬롯 ${josa(slot, '이/가')} 아직 이동 중입니다(TRYAGAIN)` }),
  },
  noReply: { waiting: '응답 대기 중', unanswered: '결과 없음', unsent: '보내지 않음' },
  answer: ({ reply }) => `응답: ${reply}`,
  twoSlots: (first, other) =>
    `같은 해시 태그를 쓰세요. ${first.key} 키는 슬롯 ${first.slot}, ${other.key} 키는 슬롯 ${other.slot}입니다.`,
  slot: ({ key, tag, slot }) =>
    tag === null
      ? `${key} 키는 슬롯 ${slot}에 속합니다.`
      : `해시 태그 ${tag} 기준으로 슬롯 ${slot}에 속합니다.`,
  redirect: ({ by, to, how }) => `${subject(by)} 요청을 ${josa(to, '으로/로')} 리다이렉트했습니다(${how}).`,
  unreached: (node) => `클라이언트가 먼저 ${node}에 보내려다 실패했습니다.`,
  send: (line) => `${line} 보내기`,
  gaveUp: '명령을 다시 보내세요.',
  retrying: '클라이언트가 다시 시도합니다.',
});
