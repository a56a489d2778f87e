// Opens the transcript that the element or the editor has put into the hash of the iframe's URL. Any other
// hash is opened as a shared run.
import { isTranscriptLink } from '../../../runs/share/codec.ts';
import { isRefusal, wrongLine } from '../../../runs/share/refusal.ts';
import { authoredOf } from '../../../runs/share/readAuthored.ts';
import { parseFigureScript } from '../../../runs/transcript/figureScript.ts';
import { leadIn } from '../../../runs/transcript/leadIn.ts';
import type { Setting } from '../../../runs/transcript/figureScript.ts';
import { parseQuery } from '../../../runs/urls/query.ts';
import type { Query } from '../../../runs/urls/query.ts';
import { limits } from '../../../runs/share/refusal.ts';
import type { ShareRefusal } from '../../../runs/share/refusal.ts';
import { isSameRun } from '../../../runs/share/rules.ts';
import { hashNamedIn } from '../../../runs/share/storedHash.ts';
import { readTranscriptLink } from '../../../runs/share/transcriptLink.ts';
import { describeHint, isMistake, isNotText, linesOf, readText } from '../../../runs/transcript/index.ts';
import type { Mistake } from '../../../runs/transcript/index.ts';
import { fromJson } from '../../../runs/transcript/bytes.ts';
import { runTranscriptInBackground } from '../../../worker/page/backgroundJobs.ts';
import type { TranscriptResult } from '../../../worker/protocol.ts';
import type { LinkDecoder } from '../../../web/app/startup.ts';
import { withTranscriptDefaults, findMatchingPreset } from '../../../web/panels/share/matchPreset.ts';
import { prepareLink } from '../../../web/panels/share/openInput.ts';
import type { LinkArrival } from '../../../web/panels/share/openInput.ts';
import { TRANSCRIPT_HASH_PREFIX } from '../player/messages.ts';
import { controls } from '../../../web/store/index.ts';
import { pageAddress } from '../../../web/store/browserHistory.ts';
import { warnAuthor, warnOfHashMismatch } from './authorWarnings.ts';
import { keepAwakeDuring, playWhenVisible } from './visibility.ts';

/** Loads what the hash of a figure's URL holds: a transcript, or else a shared run. */
export const openFigureHash: LinkDecoder = async (hash, query) => {
  if (!hash.startsWith(TRANSCRIPT_HASH_PREFIX) && !isTranscriptLink(hash)) return prepareLink(hash, query);
  const read = isTranscriptLink(hash)
    ? await readTranscriptLink(hash)
    : decodeTranscript(hash.slice(TRANSCRIPT_HASH_PREFIX.length));
  return isRefusal(read) ? read : loadTranscript(read.text, query);
};

function decodeTranscript(base64: string): { readonly text: string } | ShareRefusal {
  const bytes = fromJson({ base64 });
  if (bytes === null) return { why: 'damaged' };
  if (bytes.length > limits.bytes) return { why: 'tooLarge', limit: limits.bytes };
  const text = readText(Uint8Array.from(bytes, (byte) => byte.charCodeAt(0)));
  return isNotText(text) ? { why: 'notText', reason: text } : { text };
}

/** Returns the `setting=NAME=VALUE` parameters, which come from sliders in the host page's text. */
const parseSliderSettings = (search: string): readonly Setting[] =>
  new URLSearchParams(search).getAll('setting').map((setting) => {
    const [name = '', ...value] = setting.split('=');
    return [name, value.join('=')];
  });

let lastResult: { readonly text: string; readonly result: TranscriptResult } | undefined;

/**
 * Returns how to open a transcript's run, or why it is refused. A transcript's commands wait for their
 * replies, so it is run once beforehand to learn when each was sent.
 */
async function loadTranscript(text: string, query: Query): Promise<LinkArrival | ShareRefusal> {
  // The refusal has the whole line, so that the column can be marked in it.
  const refuse = (mistake: Mistake): ShareRefusal =>
    Object.assign(wrongLine('', mistake), { text: linesOf(text)[mistake.line - 1] ?? '' });
  const settings = parseSliderSettings(pageAddress().search);
  const script = parseFigureScript(text, query, settings);
  if (isMistake(script)) return refuse(script);
  const before = lastResult?.text === text ? lastResult.result : undefined;
  const pendingResult =
    settings.length === 0
      ? runTranscriptInBackground(script)
      : import('./rerun.ts').then(({ rerun }) => rerun(script, before));
  const result = await pendingResult.catch(() => null);
  if (!result) return { why: 'unreadable' };
  if ('mistake' in result) return refuse(result.mistake);
  lastResult = { text, result };
  for (const hint of [...script.hints, ...result.hints])
    warnAuthor(`line ${hint.line}: ${describeHint(hint)}`);
  if (settings.length === 0 && !isSameRun(result.hash, hashNamedIn(script) ?? result.hash))
    warnOfHashMismatch();
  const { config, seed, timeline, end } = result.triple;
  const authored = authoredOf(script, result.instants);
  const { t, until, speed, autoplay, present } = parseQuery(pageAddress().search, authored.marks);
  const opening = {
    config: withTranscriptDefaults(config),
    seed,
    timeline,
    from: t ?? leadIn(timeline),
    ...authored,
    isScheduled: true,
    preset: findMatchingPreset(config, timeline),
  } as const;
  return {
    start: { opening, playing: false, speed: speed ?? 1, director: speed === null },
    follow() {
      if (settings.length === 0) {
        if (autoplay ?? !present) playWhenVisible();
        return;
      }
      controls.seek(typeof until === 'number' ? until : end); // after a slider moves, show the outcome
      void keepAwakeDuring(controls.whenRunLoaded());
    },
  };
}
