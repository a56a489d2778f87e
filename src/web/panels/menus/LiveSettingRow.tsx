// A row of the Settings tab. A choice applies at once, unless it deletes files: that one asks first.
import { useEffect, useId, useState } from 'react';
import type { ServerSettings } from '../../../engine/index.ts';
import type { Action } from '../../../engine/record.ts';
import { settingsTabTextsOf } from '../../../i18n/lazy/settingsTab.ts';
import type { SettingName, SettingValues } from '../../../i18n/texts/stage/menus.ts';
import type { OfferContext } from '../../../offers/actions/offer.ts';
import {
  isNothingOnDisk,
  maySettingStopWrites,
  settingChoices,
  withSettingWarnings,
} from '../../../offers/menus/settings.ts';
import { settingText } from '../../../story/state/settingText.ts';
import { useWords } from '../../ui/words.tsx';
import { applySetting, isUnderWay } from './applySettings.ts';
import type { SettingScope } from './applySettings.ts';
import { SettingCaveatLines } from './SettingCaveatLines.tsx';
import { SettingRow } from './SettingRow.tsx';

export interface CurrentSettings {
  /** The values to show: those of one server (the chosen one, or else a running master) and of one sentinel. */
  readonly values: SettingValues;
  /** The settings of the chosen server, or of each server and sentinel. */
  readonly servers: readonly ServerSettings[];
}

interface LiveSettingRowProps {
  readonly name: SettingName;
  readonly scope: SettingScope;
  readonly isDisabled: boolean;
  readonly settings: CurrentSettings;
  readonly context: OfferContext;
  readonly beforeApply: () => void;
}

/** How often a row checks whether to drop a value that the servers have not reported. They may have refused it. */
const UNCONFIRMED_CHECK_MS = 1000;

/** Whether there is a memory limit, and the clients' menu has larger values to offer. Orders have none. */
const needsMemoryHint = ({ maxmemory = '0' }: SettingValues, { config }: OfferContext): boolean =>
  maxmemory !== '0' && config?.['value-size'] === 0 && config.app !== 'orders';

const bringIntoView = (element: HTMLElement | null): void => element?.scrollIntoView({ block: 'nearest' });

interface SentChoice {
  readonly values: SettingValues;
  readonly actions: readonly Action[];
}

/** Returns the choice that was sent and that the servers have yet to report, and its setter. */
function useUnconfirmed(isReported: (values: SettingValues) => boolean) {
  const [sent, setSent] = useState<SentChoice | null>(null);
  if (sent && isReported(sent.values)) setSent(null);
  useEffect(() => {
    if (!sent) return;
    const timer = setInterval(() => isUnderWay(sent.actions) || setSent(null), UNCONFIRMED_CHECK_MS);
    return () => clearInterval(timer);
  }, [sent]);
  return [sent, setSent] as const;
}

interface QuestionProps {
  readonly choice: string;
  /** The text of the button that agrees. */
  readonly label: string;
  readonly onAnswer: (isAgreed: boolean) => void;
}

function DeletionQuestion({ choice, label, onAnswer }: QuestionProps) {
  const texts = settingsTabTextsOf(useWords());
  return (
    <div ref={bringIntoView}>
      <p role="alert">{texts.deletesFiles(choice)}</p>
      <button type="button" className="danger" onClick={() => onAnswer(true)}>
        {label}
      </button>
      <button type="button" onClick={() => onAnswer(false)}>
        {texts.cancel}
      </button>
    </div>
  );
}

export function LiveSettingRow(props: LiveSettingRowProps) {
  const { name, scope, isDisabled, settings, context, beforeApply } = props;
  const words = useWords();
  const texts = settingsTabTextsOf(words);
  const id = useId();
  const { target } = scope;
  const choices = settingChoices(name, context);
  const textOf = (values: SettingValues): string => settingText(name, values, words);
  const reported = Object.fromEntries(
    Object.keys(choices[0] ?? {}).map((parameter) => [parameter, settings.values[parameter] ?? '']),
  );
  const [sent, setSent] = useUnconfirmed((values) => textOf(values) === textOf(reported));
  const [asked, setAsked] = useState<SettingValues | null>(null);
  const current = { ...reported, ...sent?.values };
  function apply(values: SettingValues): void {
    setAsked(null);
    beforeApply();
    setSent({ values: { ...reported, ...values }, actions: applySetting(name, values, context, scope) });
  }
  /** Applies the values, if any, for a button that then disappears. */
  function answer(values: SettingValues | null): void {
    if (values) apply(values);
    else setAsked(null);
    requestAnimationFrame(() => document.getElementById(id)?.focus());
  }
  // A comparison starts again, so it has no old files to delete.
  const choose = (values: SettingValues): void =>
    isNothingOnDisk(values) && !context.compared ? setAsked(values) : apply(values);
  return (
    <SettingRow
      {...{ id, name, choices, current, isDisabled }}
      version={context.config?.version}
      isStopping={(values) => maySettingStopWrites({ values, target }, context)}
      onChoose={choose}
    >
      {needsMemoryHint(current, context) && <p>{texts.memoryHint}</p>}
      {asked && !isDisabled && (
        <DeletionQuestion
          choice={textOf(asked)}
          label={withSettingWarnings(texts.deleteAndApply, { values: asked, target }, context, words.offers)}
          onAnswer={(isAgreed) => answer(isAgreed ? asked : null)}
        />
      )}
      {!asked && !sent && (
        <SettingCaveatLines
          {...{ id, target, context }}
          shown={{ values: current, textOf }}
          servers={settings.servers}
          onApplyToAll={() => (isNothingOnDisk(current) ? choose(current) : answer(current))}
        />
      )}
    </SettingRow>
  );
}
