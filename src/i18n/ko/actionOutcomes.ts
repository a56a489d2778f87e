// What has come of a setting, a change of load or a job, in Korean.
import type { ActionOutcomeTexts, SettingReach, SlotTransfer } from '../texts/story/actionOutcomes.ts';
import { josa } from '../formatting/josa.ts';
import { list, number } from './format.ts';
import { size } from './load.ts';
import { names } from './said.ts';
import type { RoleNoun } from './roleNoun.ts';

const MAX_NAMED_KEYS = 4;

function holders({ nodes, total, areSentinels }: SettingReach): string {
  const noun = areSentinels ? '센티널' : '서버';
  if (nodes.length === total && total > 2) return `${noun} ${number(total)}대 모두`;
  return nodes.length > 3 ? `${noun} ${number(total)}대 중 ${number(nodes.length)}대` : list(nodes);
}

const moved =
  (roleNoun: RoleNoun) =>
  ({ from, to, slotCount: slots }: SlotTransfer): string => {
    const parts = [2, 3, 4, 5, 6].find((each) => Math.abs(slots - 16_384 / each) < 8);
    const taken = from.length > 1 && parts ? `전체 슬롯의 ${parts}분의 1을` : `슬롯 ${number(slots)}개를`;
    return `${josa(names(to, roleNoun.master), '이/가')} ${from.length === 1 ? `${list(from)}의 ` : ''}${taken} 넘겨받았습니다`;
  };

function ownKeys(keys: readonly string[]): string {
  if (keys.length === 0) return '내 키는 이동하지 않았습니다.';
  const listed = `${list(keys.slice(0, MAX_NAMED_KEYS))}${keys.length > MAX_NAMED_KEYS ? ' 등' : ''}`;
  return `내 키 ${number(keys.length)}개가 함께 이동했습니다(${listed}).`;
}

export const actionOutcomes = (roleNoun: RoleNoun): ActionOutcomeTexts => ({
  allServed: '모든 키를 읽고 쓸 수 있습니다.',
  setting: {
    named: (name, value) => `‘${name}’ 설정을 ${josa(`‘${value}’`, '으로/로')} 바꿨습니다`,
    raw: (pairs) => `${list(pairs.map(([parameter, value]) => `${parameter} ${value}`))} 설정을 적용했습니다`,
    reach: (of, parameters) =>
      of.nodes.length === 0
        ? '아직 응답이 없습니다.'
        : `${holders(of)}에 ${parameters === null ? '' : `${parameters} 설정이 `}적용됐습니다.`,
    refused: (nodes) => `${josa(names(nodes), '이/가')} 설정 변경을 거부했습니다`,
    priority: '센티널은 이 값을 10초마다 읽고, 값이 낮은 레플리카를 먼저 승격합니다.',
    unsaved: 'CONFIG REWRITE로 저장하지 않으면 재시작 전까지만 유지됩니다.',
  },
  load: {
    hotKey: (key, { node, share }) =>
      `핫 키 ${key}: ${share > 0.99 ? '모든 요청이' : `요청의 ${Math.round(share * 100)}%가`} ${node}에 몰립니다`,
    evenKeys: '이제 모든 키를 고르게 사용합니다',
    readsFrom: {
      master: `이제 ${roleNoun.master}에서만 읽습니다`,
      replica: '이제 레플리카에서 읽습니다',
      any: '이제 레플리카에서도 읽습니다',
    },
    speed: (node, capacity) =>
      `이제 ${node === null ? '서버마다' : josa(node, '이/가')} 초당 요청 ${number(capacity)}개를 처리할 수 있습니다`,
    valueSize: (bytes) =>
      `이제 ${bytes === 0 ? '짧은' : `${bytes < 1024 ? `${number(bytes)}바이트` : size(bytes)} 크기의`} 값을 씁니다`,
    demand: ({ node, requests, capacity }) =>
      `${node}에 오는 요청은 초당 약 ${number(requests)}개, 처리 한도는 ${number(capacity)}개입니다.`,
    memory: (of) =>
      of
        ? `${josa(of.node, '이/가')} 메모리 한도 ${size(of.limit)} 중 약 ${number(of.percent)}%를 사용 중입니다.`
        : `메모리 한도가 설정된 ${roleNoun.master}는 없습니다.`,
  },
  job: {
    running: '작업이 진행 중입니다.',
    joinsAsReplica: (node, master) => ({
      headline: `${josa(node, '을/를')} ${master}의 레플리카로 추가하는 중입니다`,
      line: `새 노드는 슬롯 없는 ${roleNoun.master}로 시작하고, 클러스터에 합류한 뒤 레플리카가 됩니다.`,
    }),
    moved: moved(roleNoun),
    left: (node) => ({
      headline: `${josa(node, '을/를')} 클러스터에서 제거했습니다`,
      line: `슬롯은 다른 ${roleNoun.master}가 넘겨받았습니다.`,
    }),
    ownKeys,
    keysFollow: '슬롯에 속한 키도 함께 이동합니다.',
    balanced: (skipped) => ({
      headline: '리밸런싱으로 이동한 슬롯이 없습니다',
      line:
        skipped.length > 0
          ? `--cluster-use-empty-masters 옵션이 없으면 ${skipped[0]}처럼 슬롯이 없는 ${roleNoun.master}는 제외됩니다.`
          : `슬롯이 이미 ${roleNoun.master}마다 알맞게 배분돼 있습니다.`,
    }),
    finished: (tool) => ({
      headline: `${tool} 작업이 끝났습니다`,
      line: `${roleNoun.master}가 바뀐 슬롯은 없습니다.`,
    }),
    failed: (tool) => `${tool} 작업이 실패했습니다`,
    refusals: {
      notEmpty: (tool, node) => `${node} 노드가 비어 있지 않아 ${tool} 작업이 실패했습니다`,
      unreachable: (tool, node) => `${node}에 연결할 수 없어 ${tool} 작업이 실패했습니다`,
      justJoined: (tool, node) => `${josa(node, '이/가')} 합류한 직후라 ${tool} 작업이 실패했습니다`,
      tooFewNodes: (tool) => `${roleNoun.master}가 3대 미만이라 ${tool} 작업이 실패했습니다`,
      needsReplicas: (tool) => `쓰기에 필요한 레플리카가 부족해 ${tool} 작업이 실패했습니다`,
      unhealthy: (tool) => `클러스터에 문제가 남아 있어 ${tool} 작업이 실패했습니다`,
    },
    newcomerWaits: '새 노드는 처음 몇 초 동안 CLUSTERDOWN 오류로 응답합니다.',
    stopped: '작업을 중단했습니다',
    meanwhile: {
      failed: '슬롯 이동은 실패했습니다.',
      tooEarly: '새 노드가 합류한 직후라 슬롯 이동이 실패했습니다.',
      running: '슬롯 이동은 진행 중입니다.',
    },
  },
  replicated: (replica, master) => ({
    headline: `${josa(replica, '이/가')} ${josa(master, '을/를')} 복제합니다`,
    line: `동기화를 마쳤고, 이후의 쓰기도 ${master}에서 전달받습니다.`,
  }),
  upgraded: (node, version) => `${josa(node, '이/가')} 이제 ${version} 버전으로 실행됩니다`,
  named: (client, name) => ({
    headline: `클라이언트 ${josa(client, '이/가')} ‘${name}’ 이름으로 연결됐습니다`,
    line: '클라이언트를 클릭하면 명령을 입력할 수 있습니다.',
  }),
  chaos: (rate) =>
    rate > 0
      ? {
          headline: '무작위 장애를 시작했습니다',
          line: `장애나 복구가 1분에 약 ${number(rate)}번 일어납니다.`,
        }
      : { headline: '무작위 장애를 멈췄습니다', line: '이제 장애가 저절로 일어나지 않습니다.' },
});
