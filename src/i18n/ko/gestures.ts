// Growing and shrinking on the stage, in Korean.
import type { GestureTexts } from '../texts/stage/gestures.ts';
import { josa } from '../formatting/josa.ts';
import { list, number } from './format.ts';
import type { RoleNoun } from './roleNoun.ts';

const moved = (slots: number, keys: number): string => `슬롯 ${number(slots)}개, 키 ${number(keys)}개 이동`;

export const gestures = (roleNoun: RoleNoun): GestureTexts => ({
  add: '서버 추가',
  boundary: (before, after) => `${josa(before, '과/와')} ${after}의 슬롯 경계`,
  boundaryAt: (slot) => `슬롯 ${slot}`,
  keys: '방향키와 Page Up, Page Down으로 슬롯을 고릅니다. Enter는 이동, Escape는 취소입니다.',
  preview: (slots, from, to) => `${from} → ${to} 슬롯 ${number(slots)}개`,
  takesAll: (from) => `${from}에는 슬롯이 남지 않습니다.`,
  leavesBare: (master) => `${master}에는 레플리카가 남지 않습니다.`,
  nextSteps: '다음 단계',
  cancelled: '취소했습니다. 명령은 보내지 않았습니다.',
  refusals: {
    busy: () => 'redis-cli --cluster 명령이 실행 중입니다. 끝날 때까지 기다리거나 중단하세요.',
    stopped: (node) => `${josa(node, '이/가')} 실행 중이 아닙니다.`,
    openSlot: (node) => `${node}에 이동이 끝나지 않은 슬롯이 있습니다. 먼저 복구하세요.`,
    migrating: (node) => `${node}에서 원자적 마이그레이션이 진행 중입니다. 기다리거나 취소하세요.`,
    needsReplicas: (node) =>
      `${josa(node, '은/는')} min-replicas-to-write 때문에 쓰기를 거부합니다. 먼저 레플리카를 추가하세요.`,
    unsettled: () => '모든 노드가 정상이고 슬롯 정보가 일치할 때만 경계를 옮길 수 있습니다.',
    noTarget: (node) => `${josa(node, '을/를')} 새 ${roleNoun.master} 위에 놓으세요.`,
    notEmpty: () => `슬롯이 없는 ${roleNoun.master} 위에 놓으세요.`,
    outside: (node) => `${josa(node, '은/는')} 클러스터에 속해 있지 않습니다. 먼저 추가하세요.`,
    sentinel: (_, other) => `${josa(other, '은/는')} 센티널이라 복제할 데이터가 없습니다.`,
    already: (node, other) => `${josa(node, '은/는')} 이미 ${other}의 레플리카입니다.`,
    replica: (_, other) =>
      `${josa(other, '은/는')} 레플리카입니다. 클러스터에서는 ${roleNoun.master}만 복제할 수 있습니다.`,
    noSlots: (_, other) => `${other}에는 슬롯이 없어 복제할 데이터가 없습니다.`,
    circle: (node, other) => `${josa(other, '이/가')} ${node}의 레플리카여서 순환 복제가 됩니다.`,
    cut: (node, other) => `${node} ↔ ${other} 링크가 차단돼 있습니다.`,
    unready: (node, other) =>
      `지금은 화면에서 ${josa(node, '을/를')} ${other}의 레플리카로 바꿀 수 없습니다.`,
  },
  undoing: {
    will: 'failover-timeout이 지나면 센티널이 원래대로 되돌립니다.',
    may: `센티널은 감시 중인 레플리카를 현재 ${roleNoun.master}에 연결하므로 이 변경을 되돌릴 수 있습니다.`,
  },
  progress: '진행 상황',
  reading: '클러스터 상태 확인 중',
  converting: '클러스터로 전환하는 중',
  slow: '슬롯마다 명령을 여러 번 보내야 합니다. 재생 속도를 높이면 빨리 끝납니다.',
  timeLeft: (seconds) => `시뮬레이션 시간으로 약 ${number(seconds)}초 남음`,
  running: (slots, total, keys) => `슬롯 ${number(total)}개 중 ${number(slots)}개, 키 ${number(keys)}개 이동`,
  ended: {
    done: (slots, keys) => `완료 · ${moved(slots, keys)}`,
    stopped: (slots, keys) => `${moved(slots, keys)} 후 중단`,
    failed: (slots, keys) => `${moved(slots, keys)} 후 실패`,
  },
  unwatched: (slots, keys) => `valkey-cli 중단 · ${moved(slots, keys)}`,
  goesOn: '이미 시작된 마이그레이션은 계속됩니다. 취소하려면 CLUSTER CANCELSLOTMIGRATIONS를 보내세요.',
  wentDown: {
    source: (node) => `이동 중에 슬롯을 보내던 ${josa(node, '이/가')} 종료됐습니다.`,
    target: (node) => `이동 중에 슬롯을 받던 ${josa(node, '이/가')} 종료됐습니다.`,
  },
  cannotRead: (target, own, other) =>
    `${josa(target, '은/는')} ${own} 버전이라 ${other} 버전이 보낸 키를 읽지 못합니다.`,
  finish: (count, to) => `남은 슬롯 ${number(count)}개를 ${josa(to, '으로/로')} 이동`,
  leftOpen: (slot, nodes) => `${list(nodes)}의 ${slot}번 슬롯이 이동 중 상태로 남았습니다.`,
  paused: '재생을 누르면 실행됩니다.',
  repairAndFinish: '슬롯 복구 후 남은 슬롯 이동',
  finishRebalance: '남은 슬롯 이동',
  commandFailed: '명령이 오류로 끝났습니다.',
  stop: '중단',
  commands: '명령',
  byHand: (slot) =>
    `reshard 명령은 낮은 번호부터만 옮기므로 슬롯마다 직접 명령을 보냅니다. ${slot}번 슬롯의 예입니다.`,
  moreKeys: (more) => `외 ${number(more)}개`,
  replica: {
    sent: (node, master) => `${node}에 ${master} 복제 명령 전송`,
    linked: (node, master) => `${josa(node, '은/는')} ${master}의 레플리카`,
    unlinked: (node, master) => `${josa(node, '은/는')} ${master}의 레플리카 · 복제 연결 없음`,
  },
  elsewhere: (node, wanted, master) =>
    `${node}에 ${wanted} 복제 명령 전송 · 현재 ${roleNoun.master}는 ${master}`,
  copying: (node, master, percent) => `${josa(node, '이/가')} ${master}의 데이터 복사 중 ${percent}%`,
});
