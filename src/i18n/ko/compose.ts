// What compose.yaml leaves out, in Korean.
import type { ComposeTexts } from '../compose';
import { list } from './format';

export const compose: ComposeTexts = {
  omitted: 'compose.yaml에 포함되지 않는 내용:',
  omission(omission) {
    switch (omission.type) {
      case 'keys':
        return '키. 서버는 빈 상태로 시작합니다.';
      case 'workload':
        return '워크로드.';
      case 'network':
        return '네트워크 차단, 지연, 패킷 손실.';
      case 'speed':
        return '느린 CPU와 디스크.';
      case 'zones':
        return '존 배치.';
      case 'chaos':
        return '카오스의 무작위 장애.';
      case 'operation':
        return '진행 중인 작업. 슬롯은 지금의 담당 노드에 남습니다.';
      case 'stopped':
        return `${list(omission.names)}의 장애. 파일에 있는 프로세스는 모두 시작됩니다.`;
      case 'removed':
        return `구성에서 제거한 서버: ${list(omission.names)}.`;
      case 'settings':
        return `다음 설정: ${list(omission.names)}.`;
      case 'role':
        return `${omission.name}의 현재 역할. ${omission.master === null ? '마스터' : `${omission.master}의 레플리카`}로 시작합니다.`;
    }
  },
};
