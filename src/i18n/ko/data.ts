// Data in the picture, in Korean.
import type { DataTexts } from '../data';
import { number } from './format';

export const data: DataTexts = {
  keys: (keys) => `키 ${number(keys)}개`,
  unreplicated: (writes, plus) => [
    [`복제 안 된 쓰기 ${number(writes)}개${plus && ' 이상'}`],
    [`미복제 ${number(writes)}${plus}개`],
    ['미복제', `${number(writes)}${plus}개`],
  ],
  atRisk: (writes, isOnDisk) => [
    [`${isOnDisk ? '디스크의 ' : ''}쓰기 ${number(writes)}개 유실 위험`],
    [`쓰기 ${number(writes)}개`, '유실 위험'],
    [`${number(writes)}개 위험`],
  ],
  lost(writes, keys) {
    const [some, initial] = [`쓰기 ${number(writes)}개`, `초기 키 ${number(keys)}개`];
    if (keys === 0) return [[`${some} 유실`], [some, '유실'], [`${number(writes)}개 유실`]];
    if (writes === 0) return [[`${initial} 유실`], [initial, '유실']];
    return [
      [`${initial},`, `${some} 유실`],
      [`키 ${number(keys)}개,`, some, '유실'],
    ];
  },
  hot: '핫 키',
  hotKey: (key, slot, percent) => `핫 키 ${key}(슬롯 ${slot}): 워크로드 요청의 약 ${percent} %`,
  inAll: ([first = '', ...rest]) => [`누적 ${first}`, ...rest],
  memory: '메모리',
  disk: '디스크',
  empty: '비어 있음',
  file: { rdb: '스냅샷', aof: 'AOF' },
  unsaved: (changes) => `저장 안 된 변경 ${number(changes)}개`,
  unsynced: (changes) => `fsync 안 된 변경 ${number(changes)}개`,
  legend: {
    title: '화면의 데이터 표시',
    marks: [
      [
        '흐름 보기의 칸',
        '서버의 쓰기를 순서대로 놓고, 오래된 쓰기는 좁게 그립니다. 채워진 칸은 서버에 있는 쓰기, 테두리가 있는 칸은 여기에만 있는 쓰기, 틀 안의 칸은 백로그에 있는 쓰기, 점선 칸은 아직 받지 못한 쓰기입니다. 주황색은 유실 위험, 빗금은 유실, 흐린 칸은 종료된 프로세스의 쓰기, 점은 승격 후 받은 쓰기를 뜻합니다.',
      ],
      ['마스터 옆의 키 개수', '메모리에 있는 키의 개수입니다. 모든 데이터베이스의 DBSIZE를 더한 값입니다.'],
      [
        '점과 빨간 가위표',
        '채워진 점은 클라이언트의 쓰기, 빈 점은 읽기입니다. 가위표는 요청 실패의 원인이 된 서버 앞에 표시합니다. 빨간 막대가 있으면 어떤 요청도 처리되지 않습니다.',
      ],
      ['링 옆의 삼각형', '워크로드의 요청이 몰리는 핫 키의 슬롯입니다.'],
      [
        '‘미복제’와 ‘유실 위험’',
        '‘미복제’는 OK를 받았지만 아직 어느 레플리카에도 없는 쓰기입니다. ‘유실 위험’은 이대로 가면 유실될 쓰기입니다.',
      ],
      [
        '‘유실’',
        '유실된 쓰기와 초기 키(실행을 시작할 때부터 있던 키)입니다. 그 데이터를 마지막까지 갖고 있던 서버 옆에, 마지막 유실 후 1분 동안 표시합니다.',
      ],
      [
        '메모리와 디스크',
        '단일 서버의 메모리에 있는 키와, 강제 종료 후 재시작할 때 읽을 파일에 있는 키입니다. 저장 안 된 변경은 강제 종료 시, fsync 안 된 변경은 정전 시 유실됩니다.',
      ],
    ],
  },
};
