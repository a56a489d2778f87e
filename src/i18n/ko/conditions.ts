// The title and the line of the chapter on a server's condition, in Korean.
export const conditions = {
  busy: ['오래 걸리는 작업을 처리합니다', '그동안 다른 요청에는 응답하지 못합니다.'],
  loading: ['데이터를 로딩합니다', '그동안 읽기와 쓰기를 처리하지 않습니다.'],
  diskStalled: ['멈춘 디스크를 기다립니다', '그동안 쓰기에 응답하지 못합니다.'],
  overloaded: ['과부하 상태입니다', '요청이 대기열에 쌓입니다.'],
  outOfMemory: ['메모리 한도에 도달했습니다', 'maxmemory 설정에 따라 메모리가 더 필요한 쓰기를 거부합니다.'],
  noReplicas: ['쓰기를 거부합니다', '복제를 따라오는 레플리카가 min-replicas-to-write 설정보다 적습니다.'],
  paused: ['클라이언트 요청을 보류합니다', 'CLIENT PAUSE가 적용되는 동안 명령이 대기합니다.'],
  writesPaused: [
    '쓰기를 보류합니다',
    'CLIENT PAUSE가 적용되는 동안 쓰기가 대기합니다. 다른 연결의 읽기는 보류하지 않습니다.',
  ],
  awaitsReplicas: [
    '종료하기 전에 레플리카를 기다립니다',
    '레플리카가 복제 완료를 알릴 때까지, 최대 shutdown-timeout 동안 쓰기를 보류합니다.',
  ],
} as const;

/** The title and the line for a server whose process is about to end. */
export const endings = {
  saves: ['종료 중입니다', '먼저 데이터를 저장하며, 요청에는 더 이상 응답하지 않습니다.'],
  exits: ['종료 중입니다', '요청에 더 이상 응답하지 않습니다.'],
  crashes: ['비정상 종료 중입니다', '요청에 더 이상 응답하지 않습니다.'],
} as const;
