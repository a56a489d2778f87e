// Opens the transcript that the element or the editor has put into the hash of the iframe's URL. Any other
// hash is opened as a shared run.
import { isTranscriptLink } from '../../runs/share/codec';
import { isRefusal, wrongLine } from '../../runs/share/refusal';
import { authoredOf } from '../../runs/share/authored';
import { leadIn, parseFigureScript } from '../../runs/share/figureScript';
import type { Setting } from '../../runs/share/figureScript';
import { parseQuery } from '../../runs/share/query';
import type { Query } from '../../runs/share/query';
import { limits } from '../../runs/share/refusal';
import type { ShareRefusal } from '../../runs/share/refusal';
import { isSameRun } from '../../runs/share/rules';
import { hashNamedIn } from '../../runs/share/storedHash';
import { readTranscriptLink } from '../../runs/share/transcriptLink';
import { describeHint, isMistake, isNotText, linesOf, readText } from '../../runs/transcript';
import type { Mistake } from '../../runs/transcript';
import { fromJson } from '../../runs/transcript/bytes';
import { carryOutScript } from '../../worker/page/background';
import type { CarriedOut } from '../../worker/protocol';
import type { Arrive } from '../app/open';
import { onPage, presetOf } from '../panels/share/config';
import { arrive } from '../panels/share/opening';
import type { Arrival } from '../panels/share/opening';
import { TRANSCRIPT } from '../player/messages';
import { controls } from '../store';
import { tellAuthor, tellOfOtherHash } from './author';
import { awake, playWhenSeen } from './seen';

export const hasTranscript = (): boolean =>
  location.hash.startsWith(`#${TRANSCRIPT}`) || isTranscriptLink(location.hash.slice(1));

/** Loads what the hash of a figure's URL holds: a transcript, or else a shared run. */
export const arriveInFigure: Arrive = async (hash, query) => {
  if (!hash.startsWith(TRANSCRIPT) && !isTranscriptLink(hash)) return arrive(hash, query);
  const read = isTranscriptLink(hash)
    ? await readTranscriptLink(hash)
    : decoded(hash.slice(TRANSCRIPT.length));
  return isRefusal(read) ? read : arriveAtTranscript(read.text, query);
};

function decoded(base64: string): { readonly text: string } | ShareRefusal {
  const bytes = fromJson({ base64 });
  if (bytes === null) return { why: 'damaged' };
  if (bytes.length > limits.bytes) return { why: 'tooLarge', limit: limits.bytes };
  const text = readText(Uint8Array.from(bytes, (byte) => byte.charCodeAt(0)));
  return isNotText(text) ? { why: 'notText', reason: text } : { text };
}

/** Returns the `setting=NAME=VALUE` parameters, which come from sliders in the host page's text. */
const settingsIn = (search: string): readonly Setting[] =>
  new URLSearchParams(search).getAll('setting').map((setting) => {
    const [name = '', ...value] = setting.split('=');
    return [name, value.join('=')];
  });

let latest: { readonly text: string; readonly result: CarriedOut } | undefined;

/**
 * Returns how to open a transcript's run, or why it is refused. A transcript's commands wait for their
 * replies, so it is run once beforehand to learn when each was sent.
 */
async function arriveAtTranscript(text: string, query: Query): Promise<Arrival | ShareRefusal> {
  // The refusal has the whole line, so that the column can be marked in it.
  const refuse = (mistake: Mistake): ShareRefusal =>
    Object.assign(wrongLine('', mistake), { text: linesOf(text)[mistake.line - 1] ?? '' });
  const settings = settingsIn(location.search);
  const script = parseFigureScript(text, query, settings);
  if (isMistake(script)) return refuse(script);
  const before = latest?.text === text ? latest.result : undefined;
  const pendingResult =
    settings.length === 0
      ? carryOutScript(script)
      : import('./rerun').then(({ rerun }) => rerun(script, before));
  const result = await pendingResult.catch(() => null);
  if (!result) return { why: 'unreadable' };
  if ('mistake' in result) return refuse(result.mistake);
  latest = { text, result };
  for (const hint of [...script.hints, ...result.hints])
    tellAuthor(`line ${hint.line}: ${describeHint(hint)}`);
  if (settings.length === 0 && !isSameRun(result.hash, hashNamedIn(script) ?? result.hash)) tellOfOtherHash();
  const { config, seed, timeline, end } = result.triple;
  const authored = authoredOf(script, result.instants);
  const { t, until, speed, autoplay, present } = parseQuery(location.search, authored.marks);
  const opening = {
    config: onPage(config),
    seed,
    timeline,
    from: t ?? leadIn(timeline),
    ...authored,
    isScheduled: true,
    preset: presetOf(config, timeline),
  } as const;
  return {
    start: { opening, playing: false, speed: speed ?? 1, director: speed === null },
    follow() {
      if (settings.length === 0) return void ((autoplay ?? !present) && playWhenSeen());
      controls.seek(typeof until === 'number' ? until : end); // after a slider moves, show the outcome
      void awake(controls.arrival());
    },
  };
}
