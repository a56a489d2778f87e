// What each piece of news about the followed key is about, beside the key. Pure.
import type { KeyNews, Spread } from '../../i18n/key';
import { about, link, request } from '../story/subjects/shared';
import type { Subjects } from '../story/subjects/shared';

const copies = ({ master, odd, others }: Spread) => request(master, odd?.node, others);

export const keySubjects: Subjects<KeyNews> = {
  set: copies,
  holds: copies,
  behind: link,
  stale: (news) => ({ ...link(news), message: 'request' }),
  rivals: ({ master, node }) => about(master, node),
  promoted: ({ master }) => about(master),
  loaded: ({ master }) => about(master),
  lost: ({ master, by }) => about(master, by),
  missed: ({ master, by }) => about(master, by),
  undone: ({ master }) => about(master),
  expired: ({ master }) => about(master),
  evicted: ({ node, master }) => about(node, master),
  absent: ({ master, odd }) => request(master, odd?.node),
};
