// Korean: a master without keys, while a stopped server may have them.
import type { TextsOf } from '../findings';
import { josa } from '../../../i18n/josa';
import { names } from './fix';

export const emptySuccessor: TextsOf<'emptySuccessor'>['emptySuccessor'] = ({
  master,
  stopped,
  isCluster,
}) => ({
  title: `${master}에 키가 거의 없음(마지막 데이터는 ${names(stopped)}에 있을 수 있음)`,
  cost: `${master}에 데이터가 있어야 한다면 빈 상태로 승격된 것입니다. 복귀하는 서버는 이 마스터를 복제하면서 자신의 키를 삭제합니다.`,
  rule: '레플리카는 전체 동기화 데이터를 읽기 전에 기존 데이터를 지웁니다. 그 데이터를 읽지 못해도 승격될 수 있습니다.',
  todo: [
    `${josa(master, '이/가')} 원래 비어 있다면 ${josa(names(stopped), '을/를')} 다시 시작하세요. 아니라면 아직 어떤 서버도 시작하거나 종료하지 마세요.`,
    `${names(stopped)}의 데이터 파일과 ${master}의 dump.rdb를 다른 곳에 복사해 두세요. 이 dump.rdb에는 읽지 못한 최신 데이터가 남아 있을 수 있습니다. 키 개수는 새 버전의 redis-check-rdb로 확인합니다.`,
    `복구하려면 ${master}의 실행 중인 레플리카에 ${isCluster ? 'cluster-replica-no-failover yes' : 'replica-priority 0'} 설정을 적용하고, 마스터를 SHUTDOWN NOSAVE로 종료하세요. 가장 최신 파일을 dump.rdb로 넣고, 그 파일을 만든 버전과 appendonly no 설정으로 시작하세요. 페일오버 뒤의 쓰기는 유실됩니다.`,
    `키가 돌아오면 CONFIG SET 명령으로 설정을 되돌리고, 버전이 낮은 레플리카를 업그레이드한 뒤 ${josa(names(stopped), '을/를')} 시작하세요.`,
  ].join(' '),
});
