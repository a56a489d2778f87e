// Lists what had to be assumed about a pasted deployment, for the comments in its exported compose.yaml.
// Boundary: audit/texts has the sentences, and export/compose writes the file.
import { assumedSettingsOf, hideNames, modelOf, splitNames } from '../verdict/index.ts';
import type { Assumption, AssumptionKey, Model } from '../verdict/index.ts';
import type { Config } from '../../engine/config.ts';
import type { Catalogue } from '../../i18n/index.ts';
import type { AuditTexts } from '../texts/types.ts';
import type { Guesses } from '../../export/compose/index.ts';
import { deploymentAtStart } from '../../export/compose/atStart.ts';
import type { ExportedDeployment } from '../../export/compose/deployment.ts';

export interface ComposeSource {
  /**
   * The world that is exported: that of the model or of one of its runs, with the servers in the same order.
   */
  readonly config: Config;
  /** The deployment that the file describes: that world at its start, or at a later instant. */
  readonly deployment: ExportedDeployment;
  readonly hasNames: boolean;
}

/** The assumptions that do not affect the file, which starts healthy servers on one host, and no clients. */
const irrelevantToCompose: ReadonlySet<AssumptionKey> = new Set([
  'rate',
  'lag-ms',
  'restart-ms',
  'hosts',
  'zones',
  'moved-pods',
  'suspected',
  'down',
  'stuck',
  'unsynced',
  'not-watching',
  'open-slots',
  'stand-in',
] as const);

function withHiddenNames({ topology, answers }: Model): Model {
  const nameless = hideNames(topology, answers);
  const model = modelOf(nameless.topology, nameless.answers);
  if ('why' in model) throw new Error('a deployment has no model once its names are hidden');
  return model;
}

/** Returns the names of the settings that a run has changed on some server or sentinel. */
function changedSettings({ config, deployment }: ComposeSource): ReadonlySet<string> {
  const start = deploymentAtStart(config);
  const before = new Map(
    [...start.servers, ...start.sentinels].map(({ name, settings }) => [name, settings]),
  );
  return new Set(
    [...deployment.servers, ...deployment.sentinels].flatMap(({ name, settings }) => {
      const old = before.get(name) ?? settings;
      return Object.keys({ ...old, ...settings }).filter((key) => old[key] !== settings[key]);
    }),
  );
}

/**
 * Returns the assumed settings and the comment lines for a compose.yaml. Assumptions that the user has
 * answered, or whose setting has been changed since, are left out.
 */
export function composeGuessesOf(
  named: Model,
  source: ComposeSource & { readonly words: Catalogue & AuditTexts },
): Guesses {
  const { config, words, hasNames } = source;
  const changed = changedSettings(source);
  const model = hasNames ? named : withHiddenNames(named);
  const inFile = new Map(model.config.servers.map(({ name }, i) => [name, config.servers[i]?.name ?? name]));
  const rename = (names: readonly string[]) => names.map((name) => inFile.get(name) ?? name);
  const isKept = (key: string): boolean =>
    !changed.has(key) && config[key as keyof Config] === named.config[key as keyof Config];
  const sentence = (one: Assumption): string =>
    words.yours.assumption({
      ...one,
      names: rename(one.names),
      value: one.input.type === 'servers' ? rename(splitNames(one.value)).join() : one.value,
    });
  const listed = model.assumptions.filter(
    ({ key, isAnswered }) => !isAnswered && !irrelevantToCompose.has(key) && isKept(key),
  );
  return {
    settings: assumedSettingsOf(model).filter(isKept),
    lines: listed.length > 0 ? [words.share.assumed, ...listed.map((one) => `- ${sentence(one)}`)] : [],
  };
}
