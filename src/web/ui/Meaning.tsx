// Renders the definition of a glossary term, for the deployment and the Redis versions of the current run.
import { versions } from '../../engine/versions';
import { meaningsOf } from '../../i18n/meanings';
import type { GlossaryEntry } from '../../i18n/reading';
import { useStore } from '../store';

export function Meaning({ entry }: { readonly entry: GlossaryEntry }) {
  const named = useStore(({ run, nodes }) =>
    [...new Set((nodes.length > 0 || !run ? nodes : [run.config]).map(({ version }) => version))].join(' '),
  );
  const deployment = useStore(({ run }) => run?.config.deployment ?? 'cluster');
  const present = versions.filter((version) => named.includes(version));
  return meaningsOf(entry, deployment, present).map((text) => (
    <span key={text} className="meaning">
      {text}
    </span>
  ));
}
