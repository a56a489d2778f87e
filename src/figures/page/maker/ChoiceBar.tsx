// The toolbar for a figure's options: view, servers and keys, headline, terminology, language, width and theme.
import { useId } from 'react';
import { figureThemes, viewNames } from '../../picture/index.ts';
import { languageCodes, languages } from '../../../runs/languages.ts';
import { NO_HEADLINE } from '../../../runs/urls/query.ts';
import { PopoverButton } from '../../../web/ui/menu/PopoverButton.tsx';
import { useWords } from '../../../web/ui/words.tsx';
import { OptionCheckbox, OptionField } from './fields.tsx';
import { serverNamesOf, figureWidths, headlineVisibilityChange } from './options.ts';
import type { OptionsChange, FigureDesign } from './options.ts';
import { useFigureTexts } from './texts.ts';
import { Select } from '../../../web/ui/controls/inputs.tsx';

export interface ChoiceProps {
  readonly design: FigureDesign;
  readonly onChange: (change: OptionsChange) => void;
}

function ViewPicker({ design, onChange }: ChoiceProps) {
  const { views } = useWords().labels;
  const name = useId();
  return (
    <div className="segmented" role="radiogroup" aria-label={views.name}>
      {viewNames.map((view) => (
        <label key={view} data-checked={view === design.choices.view}>
          <input
            type="radio"
            name={name}
            checked={view === design.choices.view}
            onChange={() => onChange({ view })}
          />
          <span>{views[view]}</span>
        </label>
      ))}
    </div>
  );
}

function ServersMenu({ design: { run, options, choices }, onChange }: ChoiceProps) {
  const texts = useFigureTexts().choices;
  const all = serverNamesOf(run);
  const shown = choices.only ?? all;
  function toggle(name: string, isOn: boolean): void {
    const only = all.filter((each) => (each === name ? isOn : shown.includes(each)));
    onChange({ only: only.length === all.length ? null : only.join(' ') });
  }
  return (
    <PopoverButton label={texts.serversAndKeys} className="has-arrow" isDialog>
      {all.length > 1 && (
        <fieldset className="figure-servers">
          <legend>{choices.view === 'ring' ? texts.serversInRing : texts.servers}</legend>
          {all.map((name) => (
            <OptionCheckbox
              key={name}
              label={name}
              checked={shown.includes(name)}
              disabled={shown.length === 1 && shown[0] === name}
              onChange={(isOn) => toggle(name, isOn)}
            />
          ))}
        </fieldset>
      )}
      <OptionField
        label={texts.keys}
        hint={texts.keysHint}
        value={options['follow'] ?? ''}
        onChange={(follow) => onChange({ follow: follow || null })}
      />
    </PopoverButton>
  );
}

function TextOptionsMenu({ design: { options, choices }, onChange }: ChoiceProps) {
  const texts = useFigureTexts().choices;
  const isHidden = choices.headline === NO_HEADLINE;
  return (
    <PopoverButton label={texts.words} className="has-arrow" isDialog>
      <OptionField
        label={texts.headline}
        hint={texts.headlineHint}
        value={options['hiddenHeadline'] ?? options['headline'] ?? ''}
        onChange={(headline) => onChange({ headline: headline || null, hiddenHeadline: null })}
      />
      <OptionCheckbox
        label={texts.noHeadline}
        checked={isHidden}
        onChange={(isOn) => onChange(headlineVisibilityChange(options, isOn))}
      />
      <OptionCheckbox
        label={texts.bare}
        checked={choices.bare}
        onChange={(isOn) => onChange({ bare: isOn ? 'yes' : null })}
      />
      {choices.view === 'ring' && (
        <OptionCheckbox
          label={texts.mesh}
          checked={choices.mesh}
          onChange={(isOn) => onChange({ mesh: isOn ? 'yes' : null })}
        />
      )}
      <OptionCheckbox
        label={texts.primary}
        checked={choices.terms === 'primary'}
        onChange={(isOn) => onChange({ terms: isOn ? 'primary' : null })}
      />
      <label>
        {texts.language}
        <Select
          options={languageCodes.map((code) => [code, languages[code].name])}
          value={choices.language}
          onChange={(lang) => onChange({ lang })}
        />
      </label>
    </PopoverButton>
  );
}

export function ChoiceBar(props: ChoiceProps) {
  const texts = useFigureTexts().choices;
  const { width, theme } = props.design.choices;
  const allWidths = [...new Set([...figureWidths, width])].toSorted((a, b) => a - b);
  return (
    <div className="figure-bar">
      <ViewPicker {...props} />
      <div className="figure-group">
        <ServersMenu {...props} />
        <TextOptionsMenu {...props} />
        <Select
          aria-label={texts.width}
          options={allWidths.map((each) => [String(each), `${each} px`])}
          value={String(width)}
          onChange={(value) => props.onChange({ width: value })}
        />
        <Select
          aria-label={texts.theme}
          options={figureThemes.map((each) => [each, texts.themes[each]])}
          value={theme}
          onChange={(value) => props.onChange({ theme: value })}
        />
      </div>
    </div>
  );
}
