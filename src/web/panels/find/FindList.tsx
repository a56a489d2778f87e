// The list above the key field: what Enter does, and what else the line may mean. With the field's input, it is an
// ARIA combobox.
// Boundary: src/search decides the rows, and FindingField.tsx what Enter does until this list is ready.
import {
  useEffect,
  useEffectEvent,
  useId,
  useImperativeHandle,
  useLayoutEffect,
  useRef,
  useState,
} from 'react';
import type { RefObject } from 'react';
import { glossaryOf } from '../../../i18n/glossary/glossaries.ts';
import type { TermId } from '../../../i18n/index.ts';
import { findTextsOf } from '../../../i18n/lazy/find.ts';
import type { MenuContext } from '../../../offers/menus/entries.ts';
import { addStyles } from '../../ui/loading/addStyles.ts';
import { TermDefinition } from '../../ui/terms/TermDefinition.tsx';
import { useWords } from '../../ui/words.tsx';
import type { FieldLine } from '../key/KeyField.tsx';
import styles from './find.css?inline';
import { useFinder } from './useFinder.ts';
import type { LoadedFinder } from './useFinder.ts';
import { useFindContext, useRows } from './useRows.ts';
import type { Row } from './useRows.ts';
import { useInputEvent, useRoomAbove } from './inputHooks.ts';

addStyles(styles);

const MAX_ROWS = 6;
const MIN_ROWS = 3;
/** The room that a row needs, with a share of what stays free above the list for the headline. */
const ROOM_PER_ROW_PX = 70;

interface Props extends FieldLine {
  /** Gets what Enter does, while the list knows. */
  readonly onEnter: RefObject<(() => void) | null>;
  /** Whether Enter was pressed on this line before the list was ready. */
  readonly isHeld: boolean;
}

interface OptionProps {
  readonly id: string;
  readonly row: Row;
  readonly isActive: boolean;
  readonly isExplained: boolean;
  readonly onChoose: () => void;
}

function Option({ id, row, isActive, isExplained, onChoose }: OptionProps) {
  const words = useWords();
  const ref = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    if (isActive && (isExplained || ref.current?.previousSibling || ref.current?.parentElement?.scrollTop))
      ref.current?.scrollIntoView({ block: 'nearest' });
  }, [isActive, isExplained]);
  return (
    // oxlint-disable-next-line jsx-a11y/click-events-have-key-events, jsx-a11y/interactive-supports-focus -- the input has the focus and the keys
    <div
      {...{ id, ref }}
      role="option"
      aria-selected={isActive}
      aria-disabled={!row.choose && !row.term}
      data-kind={row.kind}
      data-destructive={row.isDestructive}
      onClick={onChoose}
    >
      <row.Icon aria-hidden />
      <span className="find-label">
        <span className="find-text">{row.text}</span>{' '}
        {row.code ? <code>{row.code}</code> : <small>{row.hint}</small>}
      </span>
      {row.term && (
        <span className="find-meaning" aria-live="polite">
          {isExplained && <TermDefinition entry={glossaryOf(words)[row.term]} />}
        </span>
      )}
    </div>
  );
}

/** Tells assistive technology that the input's list is open, and which row is active. */
function useExpanded({ input }: FieldLine, listId: string, activeId: string): void {
  useLayoutEffect(() => {
    const element = input.current;
    element?.setAttribute('aria-expanded', 'true');
    element?.setAttribute('aria-controls', listId);
    element?.setAttribute('aria-activedescendant', activeId);
    return () => {
      element?.setAttribute('aria-expanded', 'false');
      element?.removeAttribute('aria-controls');
      element?.removeAttribute('aria-activedescendant');
    };
  }, [input, listId, activeId]);
}

function Options(props: Props & { readonly finder: LoadedFinder; readonly context: MenuContext }) {
  const { input, onEnter, isHeld, finder, context } = props;
  const id = useId();
  const room = useRoomAbove(input);
  const [everExplained, setEverExplained] = useState<readonly TermId[]>([]);
  const rows = useRows(
    props,
    finder,
    context,
    Math.min(MAX_ROWS, Math.max(MIN_ROWS, Math.floor(room / ROOM_PER_ROW_PX))),
    everExplained,
  );
  const [moves, setMoves] = useState(0);
  const [explained, explain] = useState<Row['term']>();
  const active = moves % rows.length;
  function choose(at: number): void {
    const { term, choose: carryOut } = rows[at] ?? {};
    setMoves(at);
    explain(term === explained ? undefined : term);
    if (term) setEverExplained([...everExplained, term]);
    carryOut?.();
  }
  useImperativeHandle(onEnter, () => () => choose(active));
  useInputEvent(input, 'keydown', (event) => {
    const step = { ArrowDown: 1, ArrowUp: rows.length - 1 }[event.key];
    if (step === undefined || event.isComposing) return;
    event.preventDefault();
    setMoves(active + step);
  });
  // An Enter that came before the list sends a line that means nothing else. It chooses no find, which the user has not seen.
  const sendIfHeld = useEffectEvent(() => isHeld && rows[0]?.kind === 'line' && rows[0].choose?.());
  useEffect(() => void sendIfHeld(), []);
  useExpanded(props, id, `${id}-${active}`);
  return (
    <div
      id={id}
      className="find-list"
      role="listbox"
      tabIndex={-1}
      aria-label={findTextsOf(useWords()).list}
      style={{ maxHeight: room }}
      onMouseDown={(event) => event.preventDefault()} // the input keeps the focus
    >
      {rows.map((row, at) => (
        <Option
          key={at}
          id={`${id}-${at}`}
          row={row}
          isActive={at === active}
          isExplained={row.term !== undefined && row.term === explained}
          onChoose={() => choose(at)}
        />
      ))}
    </div>
  );
}

/** The open list. It alone follows the world, so that a closed one costs nothing. */
function OpenList(props: Props & { readonly finder: LoadedFinder }) {
  return <Options key={props.line} {...props} context={useFindContext()} />;
}

/** Makes Enter send the line, as in a field without a list. */
function ClosedList({ onEnter, send }: Props) {
  useImperativeHandle(onEnter, () => () => send());
  return null;
}

export function FindList(props: Props) {
  const { line, input } = props;
  const finder = useFinder(line);
  const [closedLine, closeFor] = useState<string | null>(null);
  const [hasFocus, setFocus] = useState(() => document.activeElement === input.current);
  const isClosed = closedLine === line || !hasFocus || line.trim() === '';
  if (closedLine !== null && closedLine !== line) closeFor(null);
  const close = () => closeFor(line);
  // A line that cannot be sent stays in the field, and the list would cover the reason.
  function send(server?: string): void {
    close();
    props.send(server);
  }
  useInputEvent(input, 'focus', () => setFocus(true));
  useInputEvent(input, 'blur', () => setFocus(false));
  useInputEvent(input, 'keydown', (event) => {
    if (event.isComposing) return;
    if (event.key === 'ArrowDown' && isClosed) closeFor(null);
    if (event.key !== 'Escape' || isClosed || !finder) return;
    event.stopPropagation(); // it would cancel a blocked command, or end the selection
    close();
  });
  if (isClosed) return <ClosedList {...props} />;
  return finder && <OpenList {...props} {...{ finder, send }} />;
}
