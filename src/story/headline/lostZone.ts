// Names the zone when a headline is about a server that has stopped with its whole zone. Pure.
import type { Catalogue } from '../../i18n';
import { isUp, namesOf } from '../state/run';
import type { RunFacts } from '../state/facts';
import { nodesSubject } from './subjects/shared';
import type { SentenceWithSubject } from './subjects/shared';

/**
 * Adds the zone to a sentence about a server whose whole zone has stopped. The subject always gets the zone;
 * the headline begins with it only if `isNamed`.
 */
export function withLostZone(
  sentence: SentenceWithSubject,
  isNamed: boolean,
  { nodes, sentinels }: RunFacts,
  words: Catalogue,
): SentenceWithSubject {
  const all = [...nodes, ...sentinels];
  const { subject } = sentence;
  const zone = all.find(({ name, process }) => process === 'dead' && subject.nodes.includes(name))?.zone;
  const members = zone ? all.filter((node) => node.zone === zone) : [];
  if (!zone || members.some(({ process }) => process !== 'dead') || !all.some(isUp)) return sentence;
  if (!isNamed) return { ...sentence, subject: { ...subject, place: zone } };
  return {
    ...sentence,
    headline: words.inLostZone(zone.replace(/^zone-/, ''), sentence.headline),
    subject: { ...subject, ...nodesSubject(subject.nodes, namesOf(members)), place: zone },
  };
}
