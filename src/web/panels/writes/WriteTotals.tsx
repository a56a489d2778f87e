// The totals of requests and writes in the Writes tool. The write counts come from the same ledger answer as
// the rest of the tool. The others are live, and update the DOM without a React render.
import { useCallback } from 'react';
import type { ReactNode } from 'react';
import type { WritesTexts } from '../../../i18n/index.ts';
import type { LedgerPage, LiveValues, LatestFrame, Totals } from '../../store/index.ts';
import { memoryInFrame } from '../details/metrics.ts';
import { LiveText, PerFrameText } from '../../ui/controls/LiveText.tsx';
import { markClipped } from '../../ui/controls/markClipped.ts';
import { useRunLive, useRunState } from '../../ui/run/runStores.tsx';
import { TermButton } from '../../ui/terms/Term.tsx';
import { useWords } from '../../ui/words.tsx';

const MB = 1024 * 1024;

interface LiveTotalProps {
  readonly of: Exclude<keyof Totals, 'outageFrom' | 'lastOutageFrom' | 'unexplained' | 'app'>;
  readonly children: ReactNode;
}

function LiveTotal({ of, children }: LiveTotalProps) {
  const { number } = useWords();
  const read = useCallback(({ totals }: LiveValues) => number(totals[of]), [of, number]);
  return (
    <div ref={markClipped} data-figure={of}>
      <dt>{children}</dt>
      <dd>
        <LiveText read={read} />
      </dd>
    </div>
  );
}

/** The total memory of all running servers. Without slots, each server holds a full copy of the data. */
function TotalMemory() {
  const { slotless, number } = useWords();
  const copies = useRunState(
    ({ nodes }) => nodes.filter(({ role, process }) => role !== 'sentinel' && process !== 'dead').length,
  );
  const read = useCallback((latest: LatestFrame) => `${number(memoryInFrame(latest) / MB)} MB`, [number]);
  return (
    <div ref={markClipped} data-figure="memory">
      <dt>{slotless.labels.memoryOf(copies)}</dt>
      <dd>
        <PerFrameText read={read} />
      </dd>
    </div>
  );
}

export function WriteTotals({
  page,
  texts: { metrics },
}: {
  readonly page: LedgerPage;
  readonly texts: WritesTexts;
}) {
  const { number } = useWords();
  const slotted = useRunState(({ run }) => run?.config.deployment === 'cluster');
  const requests = useRunLive(({ totals }) => metrics.requests(totals.requests));
  const redirects = useRunLive(({ totals }) => metrics.redirects(totals.redirects));
  return (
    <dl className="writes-figures">
      <div ref={markClipped} data-figure="writesAcknowledged">
        <dt>
          <TermButton id="acknowledged">{metrics.acknowledged}</TermButton>
        </dt>
        <dd>{number(page.totals.acknowledged)}</dd>
      </div>
      <div ref={markClipped} data-figure="writesLost">
        <dt>{metrics.lost}</dt>
        <dd>{number(page.totals.lost)}</dd>
      </div>
      <LiveTotal of="requests">{requests}</LiveTotal>
      {slotted ? (
        <LiveTotal of="redirects">
          <TermButton id="moved">{redirects}</TermButton>
        </LiveTotal>
      ) : (
        <TotalMemory />
      )}
    </dl>
  );
}
