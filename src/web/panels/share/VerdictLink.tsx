// The Share dialog's link for a pasted deployment. Its servers at rest would look healthy, so
// the link plays the failure that stops them.
import { useEffect, useState } from 'react';
import { importAuditStage } from '../../../audit/page/lazy.ts';
import type { SharedRun } from '../../../runs/share/run.ts';
import { setUpIn } from '../../../runs/share/sharedView.ts';
import { withOwnEngine } from '../../../worker/page/ownEngine.ts';
import { replayAnonymized } from '../../store/connection/replay.ts';
import { lazyImport, loadFailureReporter } from '../../store/index.ts';
import { useWords } from '../../ui/words.tsx';
import type { CopyState } from '../../ui/controls/copyFeedback.tsx';
import { ShareLinkSection } from './ShareLinkSection.tsx';
import { shareDialogTextsOf } from '../../../i18n/lazy/shareDialog.ts';

interface Props {
  /** The run with the pasted servers, as the page shows it. */
  readonly run: SharedRun;
  readonly isNamed: boolean;
  readonly copying: CopyState;
}

/**
 * Returns the run to link to. It plays the failure that stops the deployment, if there is one, and `hasLoss`
 * says so.
 */
async function runForVerdictLink(
  current: SharedRun,
  isNamed: boolean,
): Promise<{ run: SharedRun; hasLoss: boolean }> {
  const opening = await (await lazyImport(importAuditStage, loadFailureReporter('yours'))).fatalOpening();
  const view = { ...current.view, selection: null, panels: ['yours'] };
  if (!opening) return { run: { ...current, view }, hasLoss: false };
  const { config, seed, timeline, from, setUp } = opening;
  const run = {
    ...current,
    config,
    seed,
    timeline,
    at: from,
    hash: null,
    view: { ...view, ...setUpIn(setUp), playing: true, director: true },
  };
  if (isNamed) return { run, hasLoss: true };
  return { run: (await withOwnEngine((engine) => replayAnonymized(run, engine))).run, hasLoss: true };
}

export function VerdictLink({ run, isNamed, copying }: Props) {
  const texts = shareDialogTextsOf(useWords());
  const { attempt } = copying;
  const [linked, setLinked] = useState<Awaited<ReturnType<typeof runForVerdictLink>> | null>(null);
  useEffect(() => attempt(() => runForVerdictLink(run, isNamed).then(setLinked)), [run, isNamed, attempt]);
  if (!linked) return <p>{texts.computing}</p>;
  return (
    <>
      <ShareLinkSection run={linked.run} texts={texts} copying={copying} />
      <p>{linked.hasLoss ? texts.verdict.loss : texts.verdict.servers}</p>
    </>
  );
}
