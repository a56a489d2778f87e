// Parses pasted or dropped logs in time slices, so that the page stays responsive. Command output among them
// is passed on to the audit.
// Boundary: logs stay in memory. They never go into storage, links or reports.
import type { Scanned } from '../../../audit/logs';
import { MOST_LOG_BYTES } from '../../../audit/read';
import { later, whenMissing } from '../../store';
import { textsOf } from './logFiles';
import { useYours } from './state';

const SLICE_MS = 20;

const showProgress = (progress: number | null): void => useYours.setState({ progress });

async function inSlices(steps: Generator<number, Scanned[]>): Promise<Scanned[]> {
  for (let end = 0, step = steps.next(); ; step = steps.next()) {
    if (step.done) return step.value;
    if (performance.now() < end) continue;
    showProgress(step.value);
    await new Promise((resume) => setTimeout(resume));
    end = performance.now() + SLICE_MS;
  }
}

/**
 * Parses files or pasted texts, and adds their logs to the earlier ones. `readState` is called with all text
 * that is not a log.
 */
export async function takeLogs(sources: readonly (File | string)[], readState: (text: string) => void) {
  const reader = await later(() => import('../../../audit/logs'), whenMissing('yours'));
  useYours.setState({ unread: [] });
  const texts = await textsOf(sources);
  if (!texts) {
    const refusal = { text: '', why: { why: 'tooLarge', limit: MOST_LOG_BYTES } } as const;
    return useYours.setState(({ pasting }) => ({ refusal, pasting: pasting ?? 'more' }));
  }
  const all = await inSlices(reader.scan(texts, Date.now())).finally(() => showProgress(null));
  const hasState = all.some(({ isState }) => isState);
  if (all.every(({ runs }) => runs.length === 0) && (hasState || !useYours.getState().logs)) {
    readState(all.map(({ rest }) => rest.text).join('\n'));
    return useYours.setState({
      unread: all.flatMap(({ flaws }) => flaws).filter(({ source }) => source !== ''),
    });
  }
  const { logs, state } = reader.separate(all);
  const scanned = [...(useYours.getState().logs?.scanned ?? []), ...logs];
  useYours.setState({
    logs: { scanned, story: reader.storyOf(scanned), reader },
    pasting: null,
    refusal: null,
  });
  // A bare prompt between the files ends a reply, so that the next file is not taken for its continuation.
  if (state.length > 0) readState(state.map(({ text }) => text).join('\nredis>\n'));
  useYours.setState({ tab: 'logs' });
}

export const removeLogs = (): void =>
  useYours.setState(({ audit }) => ({ logs: null, tab: 'losses', pasting: audit ? null : 'new' }));
