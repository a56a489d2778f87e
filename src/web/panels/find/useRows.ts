// The rows of the field's list: what each says, and what choosing it does.
import {
  BookOpen,
  CircleHelp,
  CornerDownLeft,
  GraduationCap,
  Play,
  Server,
  Settings2,
  Wrench,
  Zap,
} from 'lucide-react';
import type { LucideIcon } from 'lucide-react';
import { useMemo, useState } from 'react';
import type { Catalogue, TermId } from '../../../i18n/index.ts';
import { findTextsOf } from '../../../i18n/lazy/find.ts';
import type { SettingName } from '../../../i18n/texts/stage/menus.ts';
import { isDestructiveOffer } from '../../../offers/actions/offer.ts';
import type { Offer } from '../../../offers/actions/offer.ts';
import { cliProgramName } from '../../../offers/actions/shellLines.ts';
import type { MenuContext } from '../../../offers/menus/entries.ts';
import { settingChoices } from '../../../offers/menus/settings.ts';
import { offerText } from '../../../offers/warnings/offerText.ts';
import { currentOffer, fieldRows, withPlacesOf } from '../../../search/finder.ts';
import type { Find } from '../../../search/finds.ts';
import { parseFieldInput } from '../../../story/commands/fieldInput.ts';
import { keyText } from '../../../story/commands/text.ts';
import { controls, front, nodeByName, useStore } from '../../store/index.ts';
import { useDialogs } from '../../ui/dialogs/dialogs.tsx';
import { useWords } from '../../ui/words.tsx';
import { openScenario } from '../act/openScenario.ts';
import { commandLineOfAction } from '../act/performOffer.ts';
import { useOfferContext } from '../act/useOfferContext.ts';
import type { FieldLine } from '../key/KeyField.tsx';
import { chooseOffer } from '../menus/chooseOffer.ts';
import { openSetting, openTool } from './openFind.ts';
import type { LoadedFinder } from './useFinder.ts';

export interface Row {
  readonly kind: Find['target']['kind'] | 'line' | 'alone';
  readonly Icon: LucideIcon;
  readonly text: string;
  readonly hint?: string;
  /** Redis's own words for it. They take the place of the hint. */
  readonly code?: string | undefined;
  readonly isDestructive?: boolean;
  /** The term that the row explains when it is chosen. */
  readonly term?: TermId;
  /** Absent for a term, and for an action that is no longer possible. */
  readonly choose?: () => void;
}

const icons = {
  action: Zap,
  setting: Settings2,
  tool: Wrench,
  topic: CircleHelp,
  scenario: Play,
  lesson: GraduationCap,
  term: BookOpen,
};

/** Says what the field does with the line itself. */
function lineText(line: string, words: Catalogue): string {
  const typed = parseFieldInput(line);
  const texts = findTextsOf(words);
  if (typed.type === 'key') return texts.readKey(keyText(typed.key));
  if (typed.type === 'needsTerminal') return words.key.field.needsTerminal(typed.command);
  if (typed.type === 'quotes' || typed.type === 'curlyQuotes') return words.key.field[typed.type];
  return texts.send(line.trim());
}

function offerRow(found: Offer, context: MenuContext, { offers: texts }: Catalogue) {
  const offer = currentOffer(found, context);
  if (!offer) return { text: texts.names[found.kind](found) };
  const cli = cliProgramName(context.config);
  const [command, ...others] = offer.actions.flatMap((action) => commandLineOfAction(action, cli) ?? []);
  return {
    text: offerText(offer, context, texts),
    code: command && `${command}${others.length > 0 ? ' …' : ''}`,
    isDestructive: isDestructiveOffer(offer),
    choose: () => chooseOffer(offer),
  };
}

function settingRow(name: SettingName, context: MenuContext) {
  const parameters = Object.keys(settingChoices(name, context)[0] ?? {});
  return { code: parameters.join(', '), choose: () => openSetting(name, context) };
}

/** Returns the state of the menus as one object for as long as it holds, since the finder caches by it. */
export function useFindContext(): MenuContext {
  const context = useOfferContext();
  const run = useStore((state) => state.run);
  return useMemo(
    () => ({
      ...context,
      preset: run?.preset ?? null,
      processes: run?.processes ?? [],
      past: controls.pastActions(front),
    }),
    [context, run],
  );
}

/**
 * Returns at most `count` rows for the line with which the component was mounted. They keep their places while the
 * world goes on, so that Enter does what the user has read. An action's text and warning follow the world. A term
 * that has been explained gets one more row, which leads on.
 */
export function useRows(
  { line, send, clear }: FieldLine,
  finder: LoadedFinder,
  context: MenuContext,
  count: number,
  explained: readonly TermId[],
): Row[] {
  const words = useWords();
  const texts = findTextsOf(words);
  const dialogs = useDialogs();
  const server = useStore((state) => nodeByName(state, state.selection)?.name ?? null);
  const [finds] = useState(() => finder.find(line, context, server));
  function detailsOf({ target }: Find): Partial<Row> {
    switch (target.kind) {
      case 'action':
        return offerRow(target.offer, context, words);
      case 'setting':
        return settingRow(target.name, context);
      case 'tool':
        return { choose: () => openTool(target.name, (name) => dialogs.open(name)) };
      case 'topic':
      case 'scenario':
        return { choose: () => openScenario(target.name) };
      case 'lesson':
        return { choose: () => finder.openLesson?.(target.name) };
      case 'term':
        return { term: target.name };
    }
  }
  return withPlacesOf(explained, fieldRows(line, finds, server, count)).map((row): Row => {
    if ('server' in row) {
      const { server: to } = row;
      return to === null
        ? { kind: 'line', Icon: CornerDownLeft, text: lineText(line, words), choose: () => send() }
        : {
            kind: 'alone',
            Icon: Server,
            text: texts.sendAlone(to),
            hint: texts.noRedirects,
            choose: () => send(to),
          };
    }
    const { kind } = row.target;
    const { choose, ...details } = detailsOf(row);
    function clearAndChoose(): void {
      clear();
      choose?.();
    }
    const hint = kind === 'action' || kind === 'setting' ? '' : texts.kinds[kind];
    return {
      kind,
      Icon: icons[kind],
      text: row.titles[0] ?? '',
      hint,
      ...details,
      ...(choose && { choose: clearAndChoose }),
    };
  });
}
