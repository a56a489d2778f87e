// What came of the user's command, in Korean. A key or reply may end in any sound, so a noun follows it, never a particle.
import type { CommandReport, CommandTexts } from '../texts/story/commands';
import { josa } from '../formatting/josa';
import { sentences } from '../formatting/sentences';
import { list } from './format';
import type { RoleNoun } from './roleNoun';

const MAX_NAMED_KEYS = 3;

const unsent = '명령을 보내지 못했습니다';
const answer: CommandTexts['answer'] = ({ reply, isInTerminal }) =>
  `응답${reply.endsWith('…') && !isInTerminal ? '(전체는 터미널에서 확인)' : ''}: ${reply}`;
const subject = (node: string): string => josa(node, '이/가');
const named = (keys: readonly string[]): string =>
  keys.length > MAX_NAMED_KEYS ? `키 ${keys.length}개` : `${list(keys)} 키`;
const withKey = ({ command, keys }: CommandReport): string =>
  keys.length === 1 ? `${command} ${keys[0]}` : command;

/** Returns the text function for an error with a fixed explanation. */
const refusal =
  (because: string, line: string, what?: string) =>
  ({ node, command }: CommandReport) => ({
    headline: `${because} ${subject(node)} ${what ?? `${command} 명령을`} 거부했습니다`,
    line,
  });

/**
 * Returns the text function for the reply to a command with keys. A reply that is too long for the headline
 * goes in the line below it.
 */
const returned = (roleNoun: RoleNoun, meaning?: string) => (report: CommandReport) => {
  const { node, keys, shortReply, isReplica } = report;
  const isLong = shortReply.endsWith('…');
  return {
    headline: isLong
      ? `${subject(node)} ${withKey(report)} 명령에 응답했습니다`
      : `${withKey(report)} 결과: ${shortReply}`,
    line: sentences(
      meaning,
      keys.length > 1
        ? `${subject(node)} ${named(keys)}에 대해 응답했습니다.`
        : !isLong && `${subject(node)} 응답했습니다.`,
      isReplica && `레플리카이므로 ${roleNoun.master}보다 오래된 값일 수 있습니다.`,
      isLong && answer(report),
    ),
  };
};

const flushed =
  (line: string) =>
  ({ node, command }: CommandReport) => ({
    headline: `${subject(node)} 자신의 키를 모두 삭제했습니다(${command})`,
    line,
  });

export const commands = (roleNoun: RoleNoun): CommandTexts => ({
  reasons: {
    error: ({ node, command, reply }) => ({
      headline: `${subject(node)} ${command} 명령에 오류로 응답했습니다`,
      line: reply,
    }),
    wrote: ({ reply }) => ({ headline: '스크립트는 실패했지만 쓴 내용은 남습니다', line: reply }),
    readOnly: refusal(
      '레플리카는 읽기 전용이라',
      `READONLY 오류입니다. 쓰기는 ${roleNoun.master}에 보내세요.`,
      '쓰기를',
    ),
    wrongType: refusal(
      '키의 타입이 달라',
      'WRONGTYPE 오류입니다. TYPE 명령으로 타입을 확인하거나 DEL 명령으로 키를 지우세요.',
    ),
    clusterDown: refusal('클러스터가 중단돼', 'CLUSTERDOWN 오류입니다.'),
    outOfMemory: refusal('메모리가 가득 차', 'OOM 오류입니다. maxmemory를 넘었습니다.'),
    noReplicas: refusal(
      '동기화된 레플리카가 부족해',
      'min-replicas-to-write 설정에 따른 NOREPLICAS 오류입니다.',
      '쓰기를',
    ),
    noAuth: refusal('인증하지 않아', 'NOAUTH 오류입니다. 먼저 AUTH 명령으로 비밀번호를 보내세요.'),
    unknownCommand: ({ node, command }) => ({
      headline: `${node}에는 ${command} 명령이 없습니다`,
      line: 'ERR unknown command 오류입니다. 철자와 서버 버전을 확인하세요.',
    }),
    sentinelCommand: ({ node, command }) => ({
      headline: `${node}에는 ${command} 명령이 없습니다`,
      line: '센티널은 키를 저장하지 않으며 SENTINEL, INFO 등 일부 명령만 처리합니다.',
    }),
    notSentinel: ({ node, command }) => ({
      headline: `${node}에는 ${command} 명령이 없습니다`,
      line: 'SENTINEL 명령은 데이터 서버가 아닌 센티널에서만 실행할 수 있습니다.',
    }),
    moved: ({ node, command }) => ({
      headline: `${subject(node)} ${command} 명령을 리다이렉트했습니다(MOVED)`,
      line: '다른 노드가 슬롯을 맡고 있다는 응답입니다. 클러스터 클라이언트라면 그 노드에 다시 요청합니다.',
    }),
    asked: ({ node, command }) => ({
      headline: `${subject(node)} ${command} 명령을 리다이렉트했습니다(ASK)`,
      line: '슬롯이 이동 중이었습니다. 클러스터 클라이언트라면 이번 요청만 새 노드에 보냅니다.',
    }),
    wrongArity: refusal('인자 개수가 맞지 않아', '인자가 빠졌거나 너무 많습니다.'),
    unquotedArguments: refusal(
      '인자 개수가 맞지 않아',
      '인자는 공백으로 구분합니다. 공백이 있는 값은 따옴표로 감싸세요.',
    ),
    syntax: refusal('구문 오류로', '없는 옵션이거나, 값이 빠졌거나, 함께 쓸 수 없는 옵션입니다.'),
    unquotedValue: refusal('구문 오류로', '공백이 있는 값은 SET name "Ada Lovelace"처럼 따옴표로 감싸세요.'),
    notInteger: refusal('정수가 아니어서', '저장된 값이나 인자가 정수가 아니거나 범위를 벗어났습니다.'),
    execAbort: ({ node }) => ({
      headline: `${subject(node)} 트랜잭션을 폐기했습니다`,
      line: 'EXECABORT 오류입니다. 거부된 명령이 있어 아무 명령도 실행하지 않았습니다.',
    }),

    returned: returned(roleNoun),
    keyless: ({ node, command, reply, isInTerminal }) => ({
      headline: `${subject(node)} ${command} 명령에 응답했습니다`,
      line: answer({ reply, isInTerminal }),
    }),
    anyNode: ({ node, command, reply, isInTerminal }) => ({
      headline: `${subject(node)} ${command} 명령에 응답했습니다`,
      line: `이 노드에만 보낸 명령입니다. ${answer({ reply, isInTerminal })}`,
    }),
    stored: ({ node, command, keys }) => ({
      headline: `${subject(node)} ${named(keys)}를 저장했습니다`,
      line: `${command} 명령에 OK로 응답했습니다.`,
    }),
    deleted: ({ node, command, keys, count }) => ({
      headline:
        count === keys.length
          ? `${subject(node)} ${named(keys)}를 삭제했습니다`
          : count === 0
            ? `${node}에 삭제할 키가 없었습니다`
            : `${subject(node)} 키 ${keys.length}개 중 ${count}개를 삭제했습니다`,
      line:
        count === keys.length
          ? `${command} 명령은 삭제한 키의 개수를 반환합니다. ${answer({ reply: String(count), isInTerminal: false })}`
          : `${command} 명령은 존재하는 키만 셉니다. ${named(keys)}를 지정했습니다.`,
    }),
    flushed: flushed('레플리카가 있으면 레플리카에서도 삭제됩니다.'),
    flushedInCluster: flushed(
      `레플리카가 있으면 레플리카에서도 삭제됩니다. 다른 ${roleNoun.master}의 키는 남습니다.`,
    ),
    noTtl: returned(roleNoun, '키는 있지만 만료 시간이 없다는 뜻입니다.'),
    noKeyForTtl: returned(roleNoun, '키가 없다는 뜻입니다.'),
    confirmed: ({ node, count }) => ({
      headline: `${node}의 레플리카 ${count}대가 복제를 확인했습니다(WAIT)`,
      line: '이 연결에서 앞서 보낸 쓰기에만 해당합니다. 페일오버 때는 여전히 유실될 수 있습니다.',
    }),
    unconfirmed: ({ node, count, otherCount: wanted }) => ({
      headline:
        count === 0
          ? '복제를 확인한 레플리카 없이 WAIT 명령이 끝났습니다'
          : `레플리카 ${wanted}대 중 ${count}대만 복제를 확인했습니다(WAIT)`,
      line: `제한 시간 안에 ${wanted}대를 채우지 못했습니다. 그래도 ${josa(node, '은/는')} 쓰기를 취소하지 않습니다.`,
    }),
    selected: ({ otherCount: database }) => ({
      headline: `이 터미널은 이제 ${database}번 데이터베이스를 사용합니다`,
      line: 'SELECT 명령은 이 연결에만 적용됩니다. 다른 곳에서 보내는 명령에는 영향이 없습니다.',
    }),
    partialScan: (report) => ({
      headline: `${subject(report.node)} 키의 일부를 스캔했습니다`,
      line: `첫 번째 값은 커서입니다. 0이 나올 때까지 이 커서로 SCAN 명령을 다시 보내세요. ${answer(report)}`,
    }),
    multi: () => ({
      headline: '트랜잭션을 시작했습니다',
      line: '이후 명령은 큐에 쌓였다가 EXEC 명령으로 한꺼번에 실행됩니다.',
    }),
    queued: (report) => ({
      headline: `${subject(report.node)} ${withKey(report)} 명령을 큐에 넣었습니다`,
      line: '아직 실행되지 않았습니다. EXEC 명령으로 실행하고 DISCARD 명령으로 취소합니다.',
    }),
    executed: ({ node, reply, isInTerminal, count, otherCount: failed }) => ({
      headline: `${subject(node)} ${count === 0 ? '빈 트랜잭션을' : `트랜잭션의 명령 ${count}개를`} 실행했습니다`,
      line: sentences(
        failed > 0 && `${failed}개가 실패했지만 Redis는 롤백하지 않습니다.`,
        answer({ reply, isInTerminal }),
      ),
    }),
    watchAbort: ({ node }) => ({
      headline: `WATCH한 키가 바뀌어 ${subject(node)} 트랜잭션을 취소했습니다`,
      line: 'EXEC 결과는 nil이며 아무 명령도 실행되지 않았습니다. 키를 다시 읽고 재시도하세요.',
    }),
    published: ({ node, count }) => ({
      headline:
        count === 0
          ? `${subject(node)} 메시지를 발행했지만 구독자가 없습니다`
          : `${subject(node)} 구독자 ${count}개에 메시지를 발행했습니다`,
      line: '메시지는 저장되지 않으므로 나중에 구독하면 받을 수 없습니다.',
    }),
    publishedToReplicas: (report) => ({
      headline: `${subject(report.node)} 메시지를 발행했습니다`,
      line: `연결된 레플리카에도 전달하지만 응답에는 자신의 구독자만 셉니다. ${answer(report)}`,
    }),
    publishedInCluster: ({ node, reply, isInTerminal }) => ({
      headline: `${subject(node)} 메시지를 발행했습니다`,
      line: `다른 노드에도 전달하지만 응답에는 자신의 구독자만 셉니다. ${answer({ reply, isInTerminal })}`,
    }),
    publishedInShard: ({ node, reply, isInTerminal }) => ({
      headline: `${subject(node)} 자기 샤드에만 메시지를 발행했습니다`,
      line: `샤드 채널은 슬롯에 속하므로 다른 샤드에는 전달되지 않습니다. 응답에는 자신의 구독자만 셉니다. ${answer({ reply, isInTerminal })}`,
    }),

    waiting: (report) => ({ headline: `${withKey(report)} 명령의 응답을 기다립니다`, line: '' }),
    awaitsReplicas: ({ otherCount: wanted }) => ({
      headline: `WAIT 명령이 레플리카 ${wanted}대를 기다립니다`,
      line: '복제가 확인되거나 제한 시간이 지나면 끝납니다. 제한 시간이 0이면 계속 기다립니다.',
    }),
    unanswered: (report) => ({
      headline: `${withKey(report)} 명령의 결과를 받지 못했습니다`,
      line: '클라이언트가 포기했습니다.',
    }),
    serverDead: ({ node, command }) => ({
      headline: `${subject(node)} 종료돼 ${command} 명령의 결과를 받지 못했습니다`,
      line: '다음 명령을 보낼 때 다시 연결을 시도합니다.',
    }),
    connectionClosed: ({ node, command }) => ({
      headline: `${node} 연결이 끊어져 ${command} 명령의 결과를 받지 못했습니다`,
      line: '다음 명령을 보낼 때 다시 연결합니다.',
    }),
    badQuotes: () => ({
      headline: unsent,
      line: '따옴표가 닫히지 않았거나, 닫는 따옴표 뒤에 공백이 없습니다.',
    }),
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
    crossSlot: ({ keys: [key], strayKey, node, command }) => ({
      headline: `${key} 키와 ${strayKey} 키는 슬롯이 다릅니다(CROSSSLOT)`,
      line: `${subject(node)} ${command} 명령을 거부했습니다. {u}:a, {u}:b처럼 해시 태그가 같으면 슬롯도 같습니다.`,
    }),
    tryAgain: ({ slot, node, command }) => ({
      headline: `슬롯 ${josa(slot, '이/가')} 아직 이동 중입니다(TRYAGAIN)`,
      line: `${command} 명령의 키는 한 서버에 모두 있어야 하는데, ${node}에 없는 키가 있었습니다.`,
    }),
  },
  unsent,
  answer,
  redirect: ({ by, to, how }) => `${subject(by)} 요청을 ${josa(to, '으로/로')} 리다이렉트했습니다(${how}).`,
  unreached: (node) => `클라이언트가 먼저 ${node}에 보내려다 실패했습니다.`,
  retrying: '클라이언트가 다시 시도합니다.',
});
