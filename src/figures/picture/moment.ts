// A moment in a language: the input of the stage, and the picture in words for those who cannot see it. Pure.
import { versionNames } from '../../engine/versions/index.ts';
import type { Catalogue } from '../../i18n/index.ts';
import { dataTextsAt } from '../../scene/diagram/dataTexts.ts';
import type { Scene } from '../../scene/diagram/shapes.ts';
import type { StageInput } from '../../scene/diagram/input.ts';
import { stageKeyOf } from '../../scene/diagram/stageKey.ts';
import { sentenceOf } from '../../story/sentence/index.ts';
import type { SentenceWithSubject } from '../../story/subjects/shared.ts';
import type { Moment } from './watch.ts';

/**
 * Returns the headline and its second line for a moment. At the figure's end (`isEnd`), it adds the losses
 * that the page would leave to its counters.
 */
export const saidAt = ({ facts, keyView }: Moment, words: Catalogue, isEnd = true): SentenceWithSubject =>
  sentenceOf(facts, words, { mode: 'figure', keyView, isEnd });

export const versionsAt = ({ nodes, facts }: Moment): string =>
  versionNames(nodes.length > 0 ? nodes : [facts.run.config]);

export function inputFrom(
  moment: Moment,
  words: Catalogue,
  subject = saidAt(moment, words, false).subject,
): StageInput {
  const { at, nodes, metrics, data, flights, requests, exchanges, clientDetails, keyView } = moment;
  const { cuts, ring, run } = moment.facts;
  const { deployment } = run.config;
  return {
    at,
    nodes,
    metrics,
    data,
    flights,
    requests,
    exchanges,
    clientDetails,
    cuts,
    ring,
    deployment,
    subject,
    processes: run.processes,
    key: stageKeyOf(keyView, words),
    texts: deployment === 'cluster' ? words.stage : words.slotless.stage,
    playing: false,
    speed: 1,
    generation: 1,
    selection: null,
    highlight: [],
    disputed: [],
    settings: { heartbeats: false, reducedMotion: true, theme: 'auto' },
  };
}

/**
 * Describes the picture in words for alt text: a sentence for each node, from its labels, contents and key
 * chips.
 */
export const seenIn = ({ nodes, appButtons = [] }: Scene, input: StageInput): string =>
  [
    ...appButtons.map(({ spoken, described }) => `${spoken}: ${described}.`),
    ...nodes.flatMap(({ name, label, contents = [] }) => {
      const chips = input.key?.chips.flatMap(({ node, spoken }) => (node === name ? spoken : [])) ?? [];
      const said = [
        ...(label?.lines.map(({ text }) => text) ?? []),
        ...contents,
        ...dataTextsAt(name, input),
        ...chips,
      ];
      return said.length > 0 ? `${name}: ${said.join(', ')}.` : [];
    }),
  ].join(' ');
