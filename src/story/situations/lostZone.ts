// Names the availability zone when a headline is about a server that has stopped with its whole zone. Pure.
import type { Catalogue } from '../../i18n';
import { isUp, namesOf } from '../state/run';
import type { RunFacts } from '../state/facts';
import { nodesSubject } from '../subjects/shared';
import type { SentenceWithSubject } from '../subjects/shared';

/**
 * Adds the availability zone to a sentence about a dead server, if that whole zone is dead while another zone
 * runs. The subject always gets the zone. The headline names it only if `namesZone` is true.
 */
export function withLostZone(
  sentence: SentenceWithSubject,
  namesZone: boolean,
  { nodes, sentinels }: RunFacts,
  words: Catalogue,
): SentenceWithSubject {
  const processes = [...nodes, ...sentinels];
  const { subject } = sentence;
  const zone = processes.find(
    ({ name, process }) => process === 'dead' && subject.nodes.includes(name),
  )?.zone;
  const members = zone ? processes.filter((node) => node.zone === zone) : [];
  if (!zone || members.some(({ process }) => process !== 'dead') || !processes.some(isUp)) return sentence;
  if (!namesZone) return { ...sentence, subject: { ...subject, place: zone } };
  return {
    ...sentence,
    headline: words.inLostZone(zone.replace(/^zone-/, ''), sentence.headline),
    subject: { ...subject, ...nodesSubject(subject.nodes, namesOf(members)), place: zone },
  };
}
