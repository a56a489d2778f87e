// Korean: settings that are not simulated and can stop service. Each text is what is shown, and what to do.
import type { Hazard } from '../../read/topology';

const noEndpoint = [
  '클라이언트가 주소 대신 “?”로 리다이렉트됨',
  'cluster-preferred-endpoint-type 값이 hostname이면 모든 노드에 cluster-announce-hostname 설정이 필요합니다. 노드마다 설정하거나 값을 ip로 바꾸세요.',
] as const;

const blockedCommand = (sign: string, name: string) =>
  [
    `${name}에서 필요한 명령이 차단되거나 이름이 바뀜(${sign})`,
    '명령을 허용하세요. 이미 대비했다면 rename-command나 auth-user가 있는 sentinel.conf, masteruser 설정, ACL LIST 출력을 붙여 넣으세요.',
  ] as const;

const badSetting = (sign: string, name: string) =>
  [
    `${name && `${name}의 `}${sign} 설정이 다른 출력과 맞지 않음`,
    sign.includes('endpoint')
      ? noEndpoint[1]
      : `그 서버의 주소, 마스터 설정과 비교하세요. 파일이 최신이 아니라면 CONFIG GET ${sign} 출력을 붙여 넣으세요.`,
  ] as const;

const loadingReplica = (name: string) =>
  [
    `CLUSTER SHARDS에 ${name} loading 표시, 마스터의 복제 오프셋은 0`,
    '해당 레플리카의 INFO replication 출력을 붙여 넣으세요. master_link_status 값이 down이면 masterauth 설정과 네트워크를 확인하세요.',
  ] as const;

type Text = (sign: string, name: string) => readonly [shown: string, todo: string];

export const hazardTexts: Readonly<Record<Hazard, Text>> = {
  noEndpoint: () => noEndpoint,
  blockedCommand,
  blockedFix: blockedCommand,
  badSetting,
  riskySetting: badSetting,
  loadingReplica: (_, name) => loadingReplica(name),
};

export const hazardEffects = {
  blockedCommand: {
    title: '차단된 명령 때문에 페일오버, 복제 또는 클라이언트 요청이 실패할 수 있습니다',
    cost: '마스터에 장애가 나면 운영자가 조치할 때까지 서비스가 중단될 수 있습니다.',
    rule: '센티널에는 PING, INFO, SLAVEOF, CONFIG, CLIENT, EXEC 명령과 hello 채널이, 레플리카에는 PSYNC, REPLCONF 명령이, 클러스터 클라이언트에는 CLUSTER 명령이 필요합니다.',
  },
  loadingReplica: {
    title: '레플리카가 한 번도 동기화되지 않았을 수 있습니다',
    cost: '한 번도 동기화되지 않은 레플리카는 승격되지 않습니다.',
    rule: '오프셋이 0인 레플리카는 loading으로 표시됩니다. 클러스터를 만든 직후에만 정상입니다.',
  },
  badSetting: {
    title: '설정 때문에 서버에 접속하지 못할 수 있습니다',
    cost: '지금 또는 페일오버 후에 요청이 실패할 수 있습니다.',
    rule: '이 설정은 시뮬레이션하지 않으므로 다른 결과에는 반영되지 않았습니다.',
  },
};
