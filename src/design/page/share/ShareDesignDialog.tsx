// The Share dialog of one design or two: their link, their picture, their settings and compose.yaml.
// Boundary: it works from the designs that it is given, never from the page's open run.
import { useEffect, useId, useMemo, useState } from 'react';
import { sideLetters } from '../../../export/comparison/sides.ts';
import { takeAlongTextsOf } from '../../../i18n/lazy/takeAlong.ts';
import { shareDialogTextsOf } from '../../../i18n/lazy/shareDialog.ts';
import type { SharedRun } from '../../../runs/share/run.ts';
import { isLocal } from '../../../runs/urls/snippet.ts';
import { ComposeOmissions } from '../../../web/panels/share/ComposeOmissions.tsx';
import { copySettings } from '../../../web/panels/share/copyExports.ts';
import { LinkField } from '../../../web/panels/share/dialogControls.tsx';
import { saveCompose } from '../../../web/panels/share/exportRun.ts';
import { hiddenIn } from '../../../web/panels/share/privacy.ts';
import { queryableRun } from '../../../web/panels/share/sides.ts';
import { CopyFeedback, useCopyState } from '../../../web/ui/controls/copyFeedback.tsx';
import type { CopyState } from '../../../web/ui/controls/copyFeedback.tsx';
import { Checkbox } from '../../../web/ui/controls/inputs.tsx';
import { ModalDialog } from '../../../web/ui/dialogs/ModalDialog.tsx';
import { useWords } from '../../../web/ui/words.tsx';
import type { Design } from '../../design.ts';
import { designOf } from '../../world.ts';
import { useScorecard } from '../useScorecard.ts';
import type { Scorecard } from '../useScorecard.ts';
import { useDesignTexts } from '../useTexts.ts';
import { PictureSection } from './PictureSection.tsx';
import { anonymized, designUrlOf, runOfDesigns, sidesOf, withoutNames } from './sharedDesigns.ts';

export interface ShareDesignProps {
  readonly designs: readonly Design[];
  readonly scorecards: readonly Scorecard[];
  readonly page?: string | undefined;
  readonly onClose: () => void;
}

function LinkSection({
  run,
  page,
  copying,
}: Pick<ShareDesignProps, 'page'> & { readonly run: SharedRun; readonly copying: CopyState }) {
  const { link, local } = shareDialogTextsOf(useWords());
  const { share } = useDesignTexts();
  const [address, setAddress] = useState<string | null>();
  const { attempt } = copying;
  useEffect(() => attempt(() => designUrlOf(run, page).then(setAddress)), [run, page, attempt]);
  if (address === null) return <p className="notice">{share.tooLong}</p>;
  return (
    <section className="share-part" aria-label={link.heading}>
      <LinkField address={address} label={share.link} isPrimary copying={copying} />
      {isLocal(location.href) && <p className="share-warning">{local}</p>}
    </section>
  );
}

interface FilesProps {
  readonly run: SharedRun;
  /** The same with its real passwords, since compose.yaml is a person's own copy. */
  readonly forCompose: SharedRun;
  /** Empty for a single design. */
  readonly letter: string;
  readonly isAnonymized: boolean;
  readonly copying: CopyState;
}

function Files({ run, forCompose, letter, isAnonymized, copying }: FilesProps) {
  const words = useWords();
  const { share } = useDesignTexts();
  const texts = takeAlongTextsOf(words);
  const omissionsId = useId();
  const exported = useMemo(() => ({ ...queryableRun(forCompose), letter }), [forCompose, letter]);
  const confirmation = (files: readonly string[]): string =>
    letter ? texts.settingsCopied(letter, files) : share.settingsCopied(files);
  return (
    <div className="share-part">
      <div className="control-row">
        <button
          type="button"
          onClick={() =>
            copying.attempt(() => copySettings({ run, isAnonymized, confirmation }, copying, words))
          }
        >
          {letter ? texts.copySettings(letter) : share.copySettings}
        </button>
        <button
          type="button"
          aria-describedby={omissionsId}
          onClick={() => copying.attempt(() => saveCompose(exported, words, !isAnonymized))}
        >
          {share.compose(letter)}
        </button>
      </div>
      <ComposeOmissions shared={exported} id={omissionsId} />
    </div>
  );
}

interface ExportsProps extends Omit<ShareDesignProps, 'onClose'> {
  readonly original: SharedRun;
  readonly isAnonymized: boolean;
}

function Exports({ original, isAnonymized, designs, scorecards, page }: ExportsProps) {
  const copying = useCopyState();
  const { run, renamed, forCompose } = useMemo(() => {
    if (!isAnonymized) return { run: original, renamed: null, forCompose: sidesOf(original) };
    const hidden = anonymized(original);
    return {
      run: hidden,
      renamed: sidesOf(hidden).map(designOf),
      forCompose: sidesOf(withoutNames(original)),
    };
  }, [original, isAnonymized]);
  // Other names make other runs. The picture has the numbers that the link's reader will get.
  const rows = scorecards[0]?.rows;
  const rescored = [useScorecard(renamed?.[0], rows), useScorecard(renamed?.[1], rows)];
  return (
    <>
      <LinkSection run={run} page={page} copying={copying} />
      <PictureSection
        designs={renamed ?? designs}
        scorecards={renamed ? rescored : scorecards}
        copying={copying}
      />
      {sidesOf(run).map((side, index) => (
        <Files
          key={index}
          run={side}
          forCompose={forCompose[index] ?? side}
          letter={(run.beside && sideLetters[index]) ?? ''}
          isAnonymized={isAnonymized}
          copying={copying}
        />
      ))}
      <CopyFeedback copying={copying} />
    </>
  );
}

export function ShareDesignDialog({ designs, scorecards, page, onClose }: ShareDesignProps) {
  const { keep, replaced, composeKeeps } = shareDialogTextsOf(useWords());
  const { share, headlines } = useDesignTexts();
  const [isNamed, setNamed] = useState(false);
  const [first, second] = designs; // the array may be a new one on each render
  const original = useMemo(() => runOfDesigns([first ?? [], second ?? []].flat()), [first, second]);
  const hidden = original && hiddenIn(original, {});
  return (
    <ModalDialog title={share.title(designs.length)} onClose={onClose}>
      {hidden && (
        <div className="share-part">
          <Checkbox label={keep[hidden]} checked={isNamed} onChange={setNamed} />
          {!isNamed && <p className="muted">{`${replaced} ${composeKeeps}`}</p>}
        </div>
      )}
      {/* The key remounts the exports, so nothing with names stays while they are anonymized. */}
      {original ? (
        <Exports
          key={`${isNamed}`}
          {...{ original, designs, scorecards, page }}
          isAnonymized={hidden !== null && !isNamed}
        />
      ) : (
        <p>{headlines.addMaster}</p>
      )}
    </ModalDialog>
  );
}
