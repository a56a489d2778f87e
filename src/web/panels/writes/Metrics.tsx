// The totals of requests and writes in the Writes tool. The write counts come from the same ledger answer as
// the rest of the tool. The others are live, and update the DOM without a React render.
import { useCallback } from 'react';
import type { ReactNode } from 'react';
import type { WritesTexts } from '../../../i18n';
import type { LedgerPage, Live, Latest, Totals } from '../../store';
import { memoryIn } from '../details/metrics';
import { LiveText, LatestText } from '../../ui/live';
import { markCut } from '../../ui/markCut';
import { useRunLive, useRunState } from '../../ui/runStores';
import { TermButton } from '../../ui/Term';
import { useWords } from '../../ui/words';

const MB = 1024 * 1024;

interface MetricProps {
  readonly of: Exclude<keyof Totals, 'outageFrom' | 'lastOutageFrom' | 'unexplained'>;
  readonly children: ReactNode;
}

function Metric({ of, children }: MetricProps) {
  const { number } = useWords();
  const read = useCallback(({ totals }: Live) => number(totals[of]), [of, number]);
  return (
    <div ref={markCut} data-figure={of}>
      <dt>{children}</dt>
      <dd>
        <LiveText read={read} />
      </dd>
    </div>
  );
}

/** The total memory of all running servers. Without slots, each server holds a full copy of the data. */
function Memory() {
  const { slotless, number } = useWords();
  const copies = useRunState(
    ({ nodes }) => nodes.filter(({ role, process }) => role !== 'sentinel' && process !== 'dead').length,
  );
  const read = useCallback((latest: Latest) => `${number(memoryIn(latest) / MB)} MB`, [number]);
  return (
    <div ref={markCut} data-figure="memory">
      <dt>{slotless.labels.memoryOf(copies)}</dt>
      <dd>
        <LatestText read={read} />
      </dd>
    </div>
  );
}

export function Metrics({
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
      <div ref={markCut} data-figure="writesAcknowledged">
        <dt>
          <TermButton id="acknowledged">{metrics.acknowledged}</TermButton>
        </dt>
        <dd>{number(page.totals.acknowledged)}</dd>
      </div>
      <div ref={markCut} data-figure="writesLost">
        <dt>{metrics.lost}</dt>
        <dd>{number(page.totals.lost)}</dd>
      </div>
      <Metric of="requests">{requests}</Metric>
      {slotted ? (
        <Metric of="redirects">
          <TermButton id="moved">{redirects}</TermButton>
        </Metric>
      ) : (
        <Memory />
      )}
    </dl>
  );
}
