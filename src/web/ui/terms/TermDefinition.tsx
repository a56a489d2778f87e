// Renders the definition of a glossary term, for the deployment and the Redis versions of the current run.
import { versions } from '../../../engine/versions/index.ts';
import { meaningsOf } from '../../../i18n/glossary/meanings.ts';
import type { GlossaryEntry } from '../../../i18n/texts/panels/reading.ts';
import { useStore } from '../../store/index.ts';
import { addStyles } from '../loading/addStyles.ts';
import styles from './terms.css?inline';

addStyles(styles);

export function TermDefinition({ entry }: { readonly entry: GlossaryEntry }) {
  const joinedVersions = useStore(({ run, nodes }) =>
    [...new Set((nodes.length > 0 || !run ? nodes : [run.config]).map(({ version }) => version))].join(' '),
  );
  const deployment = useStore(({ run }) => run?.config.deployment ?? 'cluster');
  const runningVersions = versions.filter((version) => joinedVersions.includes(version));
  return meaningsOf(entry, deployment, runningVersions).map((text) => (
    <span key={text} className="meaning">
      {text}
    </span>
  ));
}
