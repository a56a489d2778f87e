// The contents of the header's two dropdown menus: Tools, and ••• with appearance, language, seed and help.
import { useState } from 'react';
import type { FormEvent, ReactNode } from 'react';
import { MAX_SEED, configAtStart } from '../../engine/config.ts';
import { versionsOfPreset } from '../../runs/scenarios/compared.ts';
import { languageCodes, languages } from '../../runs/languages.ts';
import { presetNamed, versioned, withKeyNames } from '../../runs/scenarios/presets.ts';
import { parseQuery } from '../../runs/urls/query.ts';
import { controls, lazyImport, loadFailureReporter, tools, useStore } from '../store/index.ts';
import type { Settings } from '../store/index.ts';
import { useDialogs } from '../ui/dialogs/dialogs.tsx';
import { Menu, MenuItem } from '../ui/menu/Menu.tsx';
import { usePopover } from '../ui/menu/Popover.tsx';
import { toggleFullScreen } from '../ui/browser/fullScreen.ts';
import { OfflineMenu } from './OfflineMenu.tsx';
import { SiteMenuLinks } from '../ui/controls/SiteLinks.tsx';
import { chosenLanguage } from '../store/page/language.ts';
import { chooseLanguage } from '../ui/loading/languageLoading.ts';
import { lessonLoader } from '../ui/loading/lessonLoader.ts';
import { isMotionReduced } from '../ui/browser/reducedMotion.ts';
import { useWords } from '../ui/words.tsx';
import { parseTypedNumber } from '../ui/controls/parseTypedNumber.ts';
import type { Language } from '../../i18n/index.ts';
import { Select } from '../ui/controls/inputs.tsx';

/** The menu of tools. `children` come first. */
export function ToolsMenu({ children }: { readonly children?: ReactNode }) {
  const { labels, slotless } = useWords();
  return (
    <Menu>
      {children}
      {tools.map((tool) => (
        <MenuItem key={tool} onChoose={() => controls.showPanel(tool)}>
          {labels.tools[tool]} <small>{slotless.labels.tools[tool]}</small>
        </MenuItem>
      ))}
      <MenuItem onChoose={() => controls.showPanel('yours')}>
        {labels.page.yours} <small>{labels.page.yoursHelp}</small>
      </MenuItem>
    </Menu>
  );
}

interface SelectSettingProps<Value extends string> {
  readonly label: string;
  readonly value: Value;
  readonly choices: Readonly<Record<Value, string>>;
  readonly onChoose: (value: Value) => void;
}

function SelectSetting<Value extends string>({ label, value, choices, onChoose }: SelectSettingProps<Value>) {
  return (
    <label>
      {label}
      <Select options={Object.entries(choices) as [Value, string][]} value={value} onChange={onChoose} />
    </label>
  );
}

interface CheckboxSettingProps {
  readonly label: string;
  readonly on: boolean;
  readonly onChange: (on: boolean) => void;
}

function CheckboxSetting({ label, on, onChange }: CheckboxSettingProps) {
  return (
    <label>
      {label}
      <input type="checkbox" checked={on} onChange={(event) => onChange(event.target.checked)} />
    </label>
  );
}

function DisplaySettings() {
  const { labels } = useWords();
  const { theme, heartbeats, motion, shortcuts } = useStore((state) => state.settings);
  const language = useStore(chosenLanguage);
  const { settings } = labels;
  const set = (some: Partial<Settings>) => controls.changeSettings(some);
  return (
    <>
      <SelectSetting
        label={settings.theme}
        value={theme}
        choices={settings.themes}
        onChoose={(chosen) => set({ theme: chosen })}
      />
      <SelectSetting
        label={labels.page.language}
        value={language} // so that a failed choice can be taken back
        choices={
          Object.fromEntries(languageCodes.map((code) => [code, languages[code].name])) as Record<
            Language,
            string
          >
        }
        onChoose={(lang) => void chooseLanguage(lang)}
      />
      <CheckboxSetting
        label={settings.heartbeats}
        on={heartbeats}
        onChange={(shown) => set({ heartbeats: shown })}
      />
      <CheckboxSetting
        label={settings.reducedMotion}
        on={isMotionReduced(motion)}
        onChange={(reduced) => set({ motion: reduced ? 'reduced' : 'full' })}
      />
      <CheckboxSetting label={settings.shortcuts} on={shortcuts} onChange={(on) => set({ shortcuts: on })} />
    </>
  );
}

/** Reopens the current world, or the current step of a lesson, with another seed. */
function reopenWithSeed(seed: number): void {
  const { run, opened } = useStore.getState();
  if (opened?.world.lesson && lessonLoader.load) {
    const query = { ...parseQuery(location.search), seed };
    void lazyImport(lessonLoader.load, loadFailureReporter('lessons')).then(({ follow }) =>
      follow(query, location.hash.slice(1)),
    );
    return;
  }
  const preset = presetNamed(run?.preset ?? '');
  const [version = run?.config.version] = opened ? versionsOfPreset(opened.world) : [];
  if (preset)
    controls.openNewRun({
      ...versioned(withKeyNames(preset, run?.config['key-names']), version),
      seed,
      preset: preset.name,
    });
  else if (run) controls.openConfig(configAtStart(run.config), seed);
}

function SeedForm() {
  const { labels } = useWords();
  const { close } = usePopover();
  const seed = useStore((state) => state.run?.seed ?? 0);
  const [typed, setTyped] = useState<string | null>(null);
  const seedTyped = typed === null ? seed : parseTypedNumber(typed);
  const isValid = Number.isInteger(seedTyped) && seedTyped >= 0 && seedTyped <= MAX_SEED;
  const submit = (event: FormEvent<HTMLFormElement>) => {
    event.preventDefault();
    if (!isValid || typed === null) return;
    close();
    setTyped(null);
    reopenWithSeed(seedTyped);
  };
  return (
    <form onSubmit={submit} title={labels.page.seedHelp}>
      <label>
        {labels.page.seed}
        <input
          inputMode="numeric"
          autoComplete="off"
          value={typed ?? seed}
          aria-invalid={!isValid}
          onChange={(event) => setTyped(event.target.value.trim())}
        />
      </label>
      {!isValid && <p className="refused">0 – {MAX_SEED}</p>}
      {typed !== null && (
        <button type="submit" disabled={!isValid}>
          {labels.page.setSeed}
        </button>
      )}
    </form>
  );
}

const helpDialogNames = ['legend', 'about', 'keys'] as const;

export function PageMenu() {
  const { labels } = useWords();
  const { open } = useDialogs();
  return (
    <>
      {/* For phones, whose header has no room for these buttons. */}
      <div className="narrow-head">
        <ToolsMenu>
          <MenuItem onChoose={() => open('share')}>{labels.page.share}</MenuItem>
        </ToolsMenu>
      </div>
      <CommonMenu>
        <SeedForm />
      </CommonMenu>
    </>
  );
}

/**
 * The settings and entries that the ••• menus of the playground and of a lesson share. `children` go between
 * the two.
 */
export function CommonMenu({ children }: { readonly children?: ReactNode }) {
  const { labels } = useWords();
  const { open } = useDialogs();
  const presenting = useStore((state) => state.presenting);
  return (
    <>
      <DisplaySettings />
      {children}
      <Menu>
        <MenuItem onChoose={() => controls.setPresenting(!presenting)}>
          {presenting ? labels.page.endPresent : labels.page.present}
        </MenuItem>
        {document.fullscreenEnabled && (
          <MenuItem onChoose={toggleFullScreen}>{labels.page.fullScreen}</MenuItem>
        )}
        <SiteMenuLinks />
        {helpDialogNames.map((name) => (
          <MenuItem key={name} onChoose={() => open(name)}>
            {labels.page[name]}
          </MenuItem>
        ))}
      </Menu>
      <OfflineMenu />
    </>
  );
}
