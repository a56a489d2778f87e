// Korean: settings that are not simulated and can stop service. Each text is what is shown, and what to do.

export const noEndpoint = [
  '클라이언트가 주소 대신 “?”로 리다이렉트됨',
  'cluster-preferred-endpoint-type 값이 hostname이면 모든 노드에 cluster-announce-hostname 설정이 필요합니다. 노드마다 설정하거나 값을 ip로 바꾸세요.',
] as const;

export const blockedCommand = (sign: string, name: string) =>
  [
    `${name}에서 필요한 명령이 차단되거나 이름이 바뀜(${sign})`,
    '명령을 허용하세요. 이미 대비했다면 rename-command나 auth-user가 있는 sentinel.conf, masteruser 설정, ACL LIST 출력을 붙여 넣으세요.',
  ] as const;

export const badSetting = (sign: string, name: string) =>
  [
    `${name && `${name}의 `}${sign} 설정이 다른 출력과 맞지 않음`,
    sign.includes('endpoint')
      ? noEndpoint[1]
      : `그 서버의 주소, 마스터 설정과 비교하세요. 파일이 최신이 아니라면 CONFIG GET ${sign} 출력을 붙여 넣으세요.`,
  ] as const;

export const loadingReplica = (name: string) =>
  [
    `CLUSTER SHARDS에 ${name} loading 표시, 마스터의 복제 오프셋은 0`,
    '해당 레플리카의 INFO replication 출력을 붙여 넣으세요. master_link_status 값이 down이면 masterauth 설정과 네트워크를 확인하세요.',
  ] as const;
