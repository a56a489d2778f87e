// The followed key, in Korean. A key or value may end in any sound, so a noun or 입니다 follows it, never a particle.
import { clockText } from '../formatting/clockText.ts';
import { josa } from '../formatting/josa.ts';
import type { Copy, KeyNewsFields, KeyTexts, LackedWrites, ValueHolders } from '../texts/story/key.ts';
import { hasTag } from '../../engine/server/keyspace/slot.ts';
import { sentences } from '../formatting/sentences.ts';
import { lateLine, otherClientLine } from './clientChapters.ts';
import { at, list, number } from './format.ts';
import type { RoleNoun } from './roleNoun.ts';

const MAX_NAMED_SERVERS = 3;

const has = ({ node, value }: Copy): string =>
  value === null ? `${node}에는 이 키가 없습니다.` : `${node}의 값은 ${value}입니다.`;
const slotOf = (slot: number | null): string | null => (slot === null ? null : `슬롯 ${slot}에 속합니다.`);

function lossOf(roleNoun: RoleNoun, lacked: LackedWrites | undefined, name = '이'): string | undefined {
  if (!lacked) return undefined;
  const { by, client, firstAt, lastAt, count: all, lost, isPartial } = lacked;
  const when = at(firstAt) === at(lastAt) ? `${at(lastAt)}에` : `${at(firstAt)}부터 ${at(lastAt)}까지`;
  const writes = all === 1 ? '쓰기가' : `쓰기 ${isPartial ? '최소 ' : ''}${number(all)}건이`;
  const fate =
    lost === all
      ? '유실됐습니다'
      : lost > 0
        ? `${roleNoun.master}에 없고, 그중 ${number(lost)}건은 유실됐습니다`
        : `${roleNoun.master}에 없습니다`;
  return `${josa(list(by), '이/가')} ${when} ${client ? `${client} 연결에 ` : ''}성공으로 응답한 ${name} 키의 ${writes} ${fate}.`;
}

const replicas = (names: readonly string[]): string =>
  names.length > MAX_NAMED_SERVERS ? `레플리카 ${names.length}대` : list(names);

const otherServers = (names: readonly string[]): string =>
  names.length > MAX_NAMED_SERVERS ? `다른 서버 ${names.length}대` : list(names);

function spread({ master, otherHolders, otherTtlHolders, differingCopy }: ValueHolders): string {
  const exact = otherHolders.filter((name) => !otherTtlHolders.includes(name));
  return sentences(
    otherHolders.length === 0 && `이 값은 ${master}에만 있습니다.`,
    exact.length > 0 && `${otherServers(exact)}에도 같은 값이 있습니다.`,
    otherTtlHolders.length > 0 && `${otherServers(otherTtlHolders)}에서는 값은 같지만 TTL이 다릅니다.`,
    differingCopy && has(differingCopy),
  );
}

const entries = (length: number): string => `항목 ${length.toLocaleString('en-US')}개`;

const replyAs = (isOk: boolean): string => (isOk ? 'OK로' : '성공으로');

function missingLine({ by, isOk, value, ttl, master, now }: KeyNewsFields['lost']): string {
  const replied = (to: string): string => `${josa(by, '이/가')} ${to}에 ${replyAs(isOk)} 응답했지만,`;
  const found = has({ node: master, value: now });
  if (value === null) return `${replied('삭제')} 키가 되살아났습니다. ${found}`;
  if (!ttl) return `${replied(`${value} 쓰기`)} ${found}`;
  if (!ttl.written) return `${replied('TTL 제거')} ${master}에는 TTL이 남아 있습니다.`;
  return `${replied('TTL 설정')} ${master}에서는 ${ttl.now ? '만료 시각이 다릅니다' : '키가 만료되지 않습니다'}.`;
}

/** The subject of a sentence about the write. */
const written = ({ key: name, value, ttl }: KeyNewsFields['lost']): string =>
  value === null ? `${name} 키 삭제` : ttl ? `${name} 키의 TTL 변경` : `${name} 키에 쓴 값`;

const ttlWords = {
  set: 'TTL을 설정한 쓰기였지만, 만료되어 사라진 것은 아닙니다.',
  removed: 'TTL을 제거한 쓰기였습니다.',
};

const MAX_NAMED_KEYS = 4;

const someKeys = (keys: readonly string[]): string =>
  keys.length > MAX_NAMED_KEYS
    ? `${keys.slice(0, MAX_NAMED_KEYS - 1).join(', ')} 외 ${number(keys.length - MAX_NAMED_KEYS + 1)}개`
    : keys.join(', ');

export const key = (roleNoun: RoleNoun): KeyTexts => ({
  field: {
    name: '키 또는 명령 입력',
    hint: '키 입력: SET name Ada',
    findHint: '검색 또는 명령: SET name Ada',
    open: '입력',
    close: '닫기',
    following: (name) => `${name} 키 추적 중`,
    stop: (name) => `${name} 키 추적 중지`,
    quotes: '따옴표가 닫히지 않았습니다.',
    curlyQuotes: '둥근 따옴표 대신 곧은 따옴표(")를 사용하세요.',
    needsTerminal: (command) => `${command} 명령은 터미널에서 실행해야 합니다.`,
    openTerminal: '터미널 열기',
    blockedHint: '여기서 푸시하면 다른 연결로 갑니다',
    waits: {
      blocked: (command) => `${command} 대기 중`,
      transaction: (command) => `${command} 진행 중`,
      expiry: (key) => `${key} TTL`,
    },
    timeLeft: (seconds) => (seconds < 60 ? `${seconds}초` : clockText(seconds)),
    cancel: '취소',
    cancelCommand: (command) => `${command} 취소`,
  },
  news: {
    set: (held) => ({
      headline: `${held.key} 키에 ${held.value} 값을 저장했습니다`,
      line: sentences(
        held.slot !== null &&
          `${hasTag(held.key) ? '해시 태그에 따라 ' : ''}슬롯 ${held.slot}에 속하며 ${held.master}에 저장됐습니다.`,
        spread(held),
      ),
    }),
    holds: (held) => ({
      headline: `${held.master}의 ${held.key} 키 값은 ${held.value}입니다`,
      line: lossOf(roleNoun, held.lacked) ?? sentences(slotOf(held.slot), spread(held)),
      aside: lossOf(roleNoun, held.lacked, held.key),
    }),
    behind: (held) => ({
      headline: `${josa(held.master, '은/는')} ${replyAs(held.isOk)} 응답했지만 ${held.node}에는 ${held.old === null ? '키가 없습니다' : '이전 값이 남아 있습니다'}`,
      line: `${held.key} 키의 값은 ${held.value}입니다. ${spread({ master: held.master, otherHolders: held.otherHolders, otherTtlHolders: held.otherTtlHolders, differingCopy: null })}`,
    }),
    stale: ({ node, old, master, value }) => ({
      headline: `${node}에서 오래된 값을 읽었습니다`,
      line: `${has({ node, value: old })} ${has({ node: master, value })}`,
    }),
    rivals: ({ key: name, master, now, node, value }) => {
      const line = `${has({ node: master, value: now })} ${has({ node, value })}`;
      const headline = `두 ${roleNoun.master}의 ${name} 키 값이 다릅니다`;
      return { headline, line, aside: `${name} 키 값이 서로 다릅니다. ${line}` };
    },
    promoted: ({ key: name, master, value }) => ({
      headline: `${name} 키가 보존됐습니다`,
      line: `새 ${roleNoun.master} ${master}의 값은 ${value}입니다.`,
      aside: `${name} 키는 보존됐습니다. ${master}의 값은 ${value}입니다.`,
    }),
    loaded: ({ key: name, master, value }) => {
      const line = `${josa(master, '이/가')} 디스크에서 ${value} 값을 읽어 왔습니다.`;
      return { headline: `${name} 키가 보존됐습니다`, line, aside: `${name} 키는 보존됐습니다. ${line}` };
    },
    lost: (missing) => ({
      headline: `${josa(written(missing), '이/가')} 유실됐습니다`,
      line: missingLine(missing),
    }),
    missed: (missing) => ({
      headline: `${josa(written(missing), '이/가')} ${missing.master}에 반영되지 않았습니다`,
      line: missingLine(missing),
    }),
    undone: ({ key: name, master, now }) => ({
      headline: `${name} 키가 이전 상태로 돌아갔습니다`,
      line: `${has({ node: master, value: now })} 실패한 스크립트가 쓴 내용은 없습니다.`,
    }),
    expired: ({ key: name, master }) => ({
      headline: `${name} 키가 만료됐습니다`,
      line: `TTL이 끝나 ${josa(master, '이/가')} 더 이상 값을 반환하지 않습니다.`,
    }),
    evicted: ({ key: name, node }) => ({
      headline: `${name} 키가 축출됐습니다`,
      line: `${josa(node, '이/가')} maxmemory를 넘어 메모리를 확보하려고 이 키를 지웠습니다.`,
    }),
    absent: ({ key: name, master, slot, differingCopy, lacked }) => ({
      headline: `${master}에 ${name} 키가 없습니다`,
      line: sentences(lossOf(roleNoun, lacked) ?? slotOf(slot), differingCopy && has(differingCopy)),
      aside: lossOf(roleNoun, lacked, name),
    }),
  },
  chapters: {
    set: ({ key: name, value, node, slot, sentTo, notSentTo, otherClient, late }) => ({
      title: `${name} 키에 ${value} 값을 저장했습니다`,
      line: sentences(
        otherClient !== undefined && otherClientLine(otherClient),
        slotOf(slot),
        `${josa(node, '이/가')} OK로 ${sentTo.length > 0 ? `응답하고 ${replicas(sentTo)}에 값을 보냈습니다` : '응답했습니다'}.`,
        notSentTo.length > 0 && `당시 ${replicas(notSentTo)}에는 복제되지 않았습니다.`,
        late !== undefined && lateLine(late),
      ),
    }),
    moved: ({ key: name, from, node, slot }) => ({
      title: `${name} 키가 ${josa(node, '으로/로')} 옮겨졌습니다`,
      line: `${josa(from, '이/가')} 슬롯 ${josa(slot, '을/를')} 옮기면서 이 키를 넘겼습니다.`,
    }),
    expired: ({ key: name, value }) => ({
      title: `${name} 키가 만료됐습니다`,
      line: `${value} 값의 TTL이 끝났습니다.`,
    }),
    evicted: ({ key: name, value, node }) => ({
      title: `${name} 키가 축출됐습니다`,
      line: `${josa(node, '이/가')} maxmemory를 넘어 ${value} 값을 지웠습니다. 쓰기 유실은 아닙니다.`,
    }),
    promoted: ({ key: name, value, node, arrivedAfterKill }) => ({
      title: `${name} 키가 보존됐습니다`,
      line: sentences(
        `${josa(node, '이/가')} ${value} 값을 가진 채 ${roleNoun.master}가 됐습니다.`,
        arrivedAfterKill &&
          '전원 차단과 달리 강제 종료는 이미 보낸 데이터를 없애지 않아, 이 값은 종료 뒤에 도착했습니다.',
      ),
    }),
    loaded: ({ key: name, value, node }) => ({
      title: `${name} 키가 보존됐습니다`,
      line: `${josa(node, '이/가')} 디스크에서 ${value} 값을 읽어 왔습니다.`,
    }),
    lost: ({ key: name, value, node, isOk, ttl }) => ({
      title: ttl ? `${name} 키의 마지막 쓰기가 유실됐습니다` : `${name} 키에 쓴 값이 유실됐습니다`,
      line: sentences(
        `${josa(node, '이/가')} ${replyAs(isOk)} 응답했던 값은 ${value}입니다.`,
        ttl && ttlWords[ttl],
      ),
    }),
    lostDeletion: ({ key: name, node }) => ({
      title: `${name} 키 삭제가 유실됐습니다`,
      line: `${josa(node, '이/가')} 성공으로 응답했던 삭제입니다.`,
    }),
    stale: ({ key: name, value, node }) => ({
      title: `${node}에서 오래된 값을 읽었습니다`,
      line: `${name} 키에 쓴 ${value} 값이 ${node}에 아직 복제되지 않았습니다.`,
    }),
    failed: ({ key: name, node }) => ({
      title: '스크립트는 실패했지만 쓴 내용은 남습니다',
      line: `오류가 나기 전에 ${name} 키에 쓴 내용을 ${josa(node, '은/는')} 롤백하지 않습니다.`,
    }),
    undone: ({ key: name, node }) => ({
      title: `${name} 키가 이전 상태로 돌아갔습니다`,
      line: `실패한 스크립트가 쓴 내용이 ${roleNoun.master} ${node}에는 없었습니다. 성공 응답을 받은 쓰기는 아닙니다.`,
    }),
  },
  stream: (length, isOther) =>
    length === 0
      ? `${isOther ? '다른 ' : ''}빈 스트림`
      : `${entries(length)}짜리 ${isOther ? '다른 ' : ''}스트림`,
  entries,
  members: (size) => `멤버 ${size.toLocaleString('en-US')}개`,
  lostKeys: ({ gone, older }) => ({
    headline: `내 키 ${number(gone.length + older.length)}개에서 쓰기가 유실됐습니다`,
    line: sentences(
      gone.length > 0 && `사라진 키: ${someKeys(gone)}.`,
      older.length > 0 && `이전 상태로 돌아간 키: ${someKeys(older)}.`,
    ),
  }),
  offerSet: (name, value) => `${name} 키에 ${value} 저장`,
  offerMove: (slot, name, node) => `${name} 키의 ${slot}번 슬롯을 ${josa(node, '으로/로')} 옮기기`,
  offerRead: (name, node, isLocal) =>
    isLocal ? `${node} 머신의 redis-cli로 ${name} 키 읽기` : `${node}에서 ${name} 키 읽기`,
  why: {
    ask: (slot) => `왜 슬롯 ${slot}일까요?`,
    whole: '{ } 안의 해시 태그가 없어 키의 모든 바이트를 해시합니다.',
    tag: '{ } 안의 해시 태그만 해시하므로, 태그가 같은 키는 같은 슬롯에 속합니다.',
  },
  spoken: ({ key: name, value, ttl, differs }) =>
    [
      value === null ? `${name} 키 없음` : `${name} 키의 값 ${value}`,
      ...(ttl === null ? [] : [`${ttl}초 뒤 만료`]),
      ...(differs ? [`이 키의 ${roleNoun.master}와 다름`] : []),
    ].join(', '),
});
