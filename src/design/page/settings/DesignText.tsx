// "Edit as text": the lines of a design, in a field. Anything that the board has no control for is typed here.
import { useMemo, useState } from 'react';
import type { FormEvent } from 'react';
import { isMistake } from '../../../runs/transcript/index.ts';
import { parseDesign, printDesign } from '../../text.ts';
import { worldOf } from '../../world.ts';
import { useDesignTexts } from '../useTexts.ts';
import type { SettingsProps } from './MainSettings.tsx';

export function DesignText({ design, onChange }: SettingsProps) {
  const { settings } = useDesignTexts();
  const printed = useMemo(() => {
    const world = worldOf(design);
    return world ? printDesign(world) : '';
  }, [design]);
  /** What has been typed since the design last changed. */
  const [draft, setDraft] = useState<{ design: typeof design; text: string; error?: string } | null>(null);
  const { text, error } = draft?.design === design ? draft : { text: printed, error: undefined };
  function apply(event: FormEvent): void {
    event.preventDefault();
    if (text === printed) return;
    const parsed = parseDesign(text);
    if (isMistake(parsed))
      setDraft({ design, text, error: settings.mistake(Math.max(1, parsed.line), parsed.message) });
    else if (parsed.hasActions) setDraft({ design, text, error: settings.ignoresActions });
    else {
      setDraft(null);
      onChange(parsed.design);
    }
  }
  return (
    <form className="design-text" onSubmit={apply}>
      <textarea
        value={text}
        rows={Math.min(14, text.split('\n').length + 4)}
        aria-label={settings.asText}
        aria-invalid={error !== undefined}
        spellCheck={false}
        autoCapitalize="off"
        autoCorrect="off"
        onChange={({ target }) => setDraft({ design, text: target.value })}
      />
      <p className="refused" role="alert">
        {error}
      </p>
      <button type="submit" aria-disabled={text === printed}>
        {settings.apply}
      </button>
    </form>
  );
}
