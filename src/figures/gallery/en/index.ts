// The files of the gallery's examples in English, by name.
import ask from './ask.md?raw';
import coldCache from './cold-cache.md?raw';
import failover from './failover.md?raw';
import hashSlots from './hash-slots.md?raw';
import hashTags from './hash-tags.md?raw';
import hotKey from './hot-key.md?raw';
import lostWrite from './lost-write.md?raw';
import moved from './moved.md?raw';
import replication from './replication.md?raw';
import resharding from './resharding.md?raw';
import resync from './resync.md?raw';
import sentinel from './sentinel.md?raw';
import splitBrain from './split-brain.md?raw';

export const exampleFiles = {
  ask,
  'cold-cache': coldCache,
  failover,
  'hash-slots': hashSlots,
  'hash-tags': hashTags,
  'hot-key': hotKey,
  'lost-write': lostWrite,
  moved,
  replication,
  resharding,
  resync,
  sentinel,
  'split-brain': splitBrain,
};
