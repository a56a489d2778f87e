// Reads pasted and dropped logs in slices of time, and passes the output of servers among them on.
// Boundary: logs stay in memory. They are in no storage, link or report.
import type { Scanned } from '../../../audit/logs';
import { MOST_LOG_BYTES, readLogOrText } from '../../../audit/read';
import { isNotText } from '../../../runs/transcript';
import { later, whenMissing } from '../../store';
import { useYours } from './state';

const SLICE_MS = 20;

const sizeOf = (source: File | string): number => (typeof source === 'string' ? source.length : source.size);

async function textOf(source: File | string) {
  if (typeof source === 'string') return { name: '', text: source };
  const bytes = await source.arrayBuffer().catch(() => new ArrayBuffer(0));
  const text = readLogOrText(new Uint8Array(bytes));
  return { name: source.name, text: isNotText(text) ? '' : text };
}

async function inSlices(steps: Generator<number, Scanned>, show: (share: number) => void): Promise<Scanned> {
  for (let end = 0, step = steps.next(); ; step = steps.next()) {
    if (step.done) return step.value;
    if (performance.now() < end) continue;
    show(step.value);
    await new Promise((resume) => setTimeout(resume));
    end = performance.now() + SLICE_MS;
  }
}

/** The logs are added to those before. `readState` gets all other text. */
export async function takeLogs(sources: readonly (File | string)[], readState: (text: string) => void) {
  const total = sources.reduce((sum, source) => sum + sizeOf(source), 0);
  if (total > MOST_LOG_BYTES) {
    const refusal = { text: '', why: { why: 'tooLarge', limit: MOST_LOG_BYTES } } as const;
    return useYours.setState(({ pasting }) => ({ refusal, pasting: pasting ?? 'more' }));
  }
  const reader = await later(() => import('../../../audit/logs'), whenMissing('yours'));
  const all: Scanned[] = [];
  let done = 0;
  try {
    for (const source of sources) {
      const before = done;
      const show = (share: number) =>
        useYours.setState({ progress: (before + share * sizeOf(source)) / total });
      all.push(await inSlices(reader.scan(await textOf(source)), show));
      done += sizeOf(source);
    }
  } finally {
    useYours.setState({ progress: null });
  }
  if (all.every(({ runs }) => runs.length === 0))
    return readState(all.map(({ rest }) => rest.text).join('\n'));
  const { logs, state } = reader.separate(all);
  const scanned = [...(useYours.getState().logs?.scanned ?? []), ...logs];
  useYours.setState({
    logs: { scanned, story: reader.storyOf(scanned), reader },
    pasting: null,
    refusal: null,
  });
  // A bare prompt ends a reply, so that the next file is not taken for its rest.
  if (state.length > 0) readState(state.map(({ text }) => text).join('\nredis>\n'));
  useYours.setState({ tab: 'logs' });
}

export const removeLogs = (): void =>
  useYours.setState(({ audit }) => ({ logs: null, tab: 'losses', pasting: audit ? null : 'new' }));
