// Replaces the stage's texts for a pasted deployment. Its kills and cuts only stand in for unknown causes, so
// the labels name symptoms instead of saying "dead" or "cut".
// Boundary: text only; the shapes stay.
import type { ServerView, StageInput, Status } from './stage';

/**
 * Whether a master's only trouble is a cut link to a replica. The replica's label says that, and the master
 * still serves.
 */
const lacksReplica = ({ role }: ServerView, { kind }: Status): boolean =>
  role === 'master' && kind === 'linkCut';

export function withSymptomTexts(input: StageInput): StageInput {
  const { texts, whatIf } = input;
  if (!whatIf?.symptoms) return input;
  const { silent, unlinked } = whatIf.symptoms;
  const words: Partial<Record<string, string>> = { dead: silent, cutOff: unlinked, linkCut: unlinked };
  const instead = (kind: string): readonly string[] | null => (words[kind] ? [words[kind]] : null);
  const { sentinel } = texts;
  return {
    ...input,
    texts: {
      ...texts,
      cut: () => unlinked,
      role: (node, standing) => texts.role(node, standing === 'dead' ? 'master' : standing),
      state: (node, status) =>
        lacksReplica(node, status) ? [] : (instead(status.kind) ?? texts.state(node, status)),
      serverName(node, status) {
        if (lacksReplica(node, status)) return `${node.name}, ${texts.role(node, 'master')}`;
        const word = words[node.process] ?? words[status.kind];
        return word
          ? `${node.name}, ${texts.role(node, node.role)}, ${word}`
          : texts.serverName(node, status);
      },
      sentinel: sentinel && {
        ...sentinel,
        state: (node, status) => instead(status.kind) ?? sentinel.state(node, status),
        name: (node, status) =>
          words[status.kind]
            ? `${node.name}, ${sentinel.role(node)}, ${words[status.kind]}`
            : sentinel.name(node, status),
      },
    },
  };
}
