// Parses pasted or dropped logs in time slices, so that the page stays responsive. Command output among them
// is passed on to the audit.
// Boundary: logs stay in memory. They never go into storage, links or reports.
import type { ScannedLog } from '../../logs/index.ts';
import { MAX_LOG_BYTES } from '../../read/index.ts';
import { lazyImport, loadFailureReporter } from '../../../web/store/index.ts';
import { readSourceTexts } from './logFiles.ts';
import { isOfStage, useYourCluster } from '../state.ts';

const SLICE_MS = 20;

const showProgress = (progress: number | null): void => useYourCluster.setState({ progress });

async function runInTimeSlices(steps: Generator<number, ScannedLog[]>): Promise<ScannedLog[]> {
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
export async function importLogs(sources: readonly (File | string)[], readState: (text: string) => void) {
  const reader = await lazyImport(() => import('../../logs/index.ts'), loadFailureReporter('yours'));
  useYourCluster.setState({ unread: [] });
  const texts = await readSourceTexts(sources);
  if (!texts) {
    const refusal = { text: '', why: { why: 'tooLarge', limit: MAX_LOG_BYTES } } as const;
    return useYourCluster.setState(({ pasting }) => ({ refusal, pasting: pasting ?? 'more' }));
  }
  const all = await runInTimeSlices(reader.scanLogs(texts, Date.now())).finally(() => showProgress(null));
  const hasState = all.some(({ isState }) => isState);
  if (all.every(({ runs }) => runs.length === 0) && (hasState || !useYourCluster.getState().logs)) {
    readState(all.map(({ rest }) => rest.text).join('\n'));
    return useYourCluster.setState({
      unread: all.flatMap(({ flaws }) => flaws).filter(({ source }) => source !== ''),
    });
  }
  const { logs, state } = reader.separateLogsFromOutput(all);
  if (isOfStage(useYourCluster.getState())) useYourCluster.setState({ audit: null, unjudged: null });
  const scanned = [...(useYourCluster.getState().logs?.scanned ?? []), ...logs];
  useYourCluster.setState({
    logs: { scanned, story: reader.buildLogStory(scanned), reader },
    pasting: null,
    refusal: null,
  });
  // A bare prompt between the files ends a reply, so that the next file is not taken for its continuation.
  if (state.length > 0) readState(state.map(({ text }) => text).join('\nredis>\n'));
  useYourCluster.setState({ tab: 'logs' });
}

export const removeLogs = (): void => useYourCluster.setState({ logs: null, tab: 'losses', pasting: null });
