// The three settings that are in sight beside the board: the disk, the timeout, and writing only with a replica.
import { useId, useState } from 'react';
import type { CSSProperties } from 'react';
import { SettingOptions } from '../../../web/panels/menus/SettingOptions.tsx';
import { useWords } from '../../../web/ui/words.tsx';
import { timeoutMsOf, timeoutSettingOf } from '../../design.ts';
import type { Design } from '../../design.ts';
import {
  changeSetting,
  diskChoices,
  diskOf,
  valueIn,
  withDisk,
  withWritesOnlyWithReplica,
  writesOnlyWithReplica,
} from '../../settings.ts';
import { timeoutText } from '../../texts/index.ts';
import { useDesignTexts } from '../useTexts.ts';

export interface SettingsProps {
  readonly design: Design;
  readonly onChange: (design: Design) => void;
}

function DiskSetting({ design, onChange }: SettingsProps) {
  const { settings } = useDesignTexts();
  const id = useId();
  return (
    <li>
      <span id={`${id}-name`}>{settings.disk}</span>
      <code>save, appendonly</code>
      <SettingOptions
        id={id}
        options={new Map(diskChoices.map((disk) => [settings.disks[disk], disk]))}
        shown={settings.disks[diskOf(design)]}
        onChoose={(disk) => onChange(withDisk(design, disk))}
      />
    </li>
  );
}

const TIMEOUTS_MS = [500, 1000, 2000, 3000, 5000, 10_000, 15_000, 30_000];

function TimeoutSetting({ design, onChange }: SettingsProps) {
  const words = useWords();
  const { settings } = useDesignTexts();
  const id = useId();
  /** The step under the pointer. A drag is one change, which is made when it ends. */
  const [dragged, setDragged] = useState<number | null>(null);
  const setting = timeoutSettingOf(design.config);
  const current = timeoutMsOf(design);
  const steps = [...new Set([...TIMEOUTS_MS, current ?? []].flat())].toSorted((a, b) => a - b);
  const step = dragged ?? (current === null ? steps.length - 1 : steps.indexOf(current));
  const length = timeoutText(steps[step] ?? 0, words);
  function commit(index: number): void {
    setDragged(null);
    if (steps[index] !== current)
      onChange(changeSetting(design, 'downAfter', { [setting?.field ?? '']: `${steps[index]}` }));
  }
  return (
    <li data-off={!setting}>
      <label htmlFor={id}>{setting ? settings.timeout(length) : settings.noTimeout}</label>
      <code>{setting?.field ?? '\u00a0'}</code>
      <input
        id={id}
        type="range"
        max={steps.length - 1}
        value={step}
        disabled={!setting}
        aria-valuetext={length}
        style={{ '--filled': step / Math.max(1, steps.length - 1) } as CSSProperties}
        onPointerDown={() => setting && setDragged(step)}
        onPointerUp={({ currentTarget }) => dragged !== null && commit(currentTarget.valueAsNumber)}
        onPointerCancel={() => setDragged(null)}
        onChange={({ target }) => (dragged === null ? commit : setDragged)(target.valueAsNumber)}
      />
      <small>
        {setting ? settings.redisDefault(timeoutText(setting.defaultMs, words)) : settings.needsFailover}
      </small>
    </li>
  );
}

function ReplicaSetting({ design, onChange }: SettingsProps) {
  const { settings } = useDesignTexts();
  const isOn = writesOnlyWithReplica(design);
  const shown = isOn ? design : withWritesOnlyWithReplica(design, true);
  return (
    <li>
      <label className="design-switch">
        {settings.onlyWithReplica}
        <input
          type="checkbox"
          role="switch"
          aria-checked={isOn}
          checked={isOn}
          onChange={() => onChange(withWritesOnlyWithReplica(design, !isOn))}
        />
      </label>
      {['min-replicas-to-write', 'min-replicas-max-lag'].map((name) => (
        <code key={name}>{`${name} ${valueIn(shown, name)}`}</code>
      ))}
    </li>
  );
}

export function MainSettings(props: SettingsProps) {
  return (
    <ul className="design-settings" aria-label={useDesignTexts().settings.name}>
      <DiskSetting {...props} />
      <TimeoutSetting {...props} />
      <ReplicaSetting {...props} />
    </ul>
  );
}
