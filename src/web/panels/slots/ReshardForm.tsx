// The form that moves slots without dragging: source, target, and a count or a range. It sends the same
// command as a drag.
import { useId, useState } from 'react';
import type { FormEvent, ReactNode } from 'react';
import { slotsText } from '../../../i18n/index.ts';
import type { SlotTexts } from '../../../i18n/index.ts';
import { countSlotsToMove } from './owners.ts';
import type { SlotMoveRequest, SlotOwnership, SlotOwner } from './owners.ts';
import { parseTypedNumber } from '../../ui/controls/parseTypedNumber.ts';
import { useAtomicMoves } from '../../store/actions/atomicMoves.ts';

interface Props {
  readonly texts: SlotTexts;
  readonly map: SlotOwnership;
  /** The masters that can receive slots, including those that have none. */
  readonly masters: readonly string[];
  readonly onMove: (move: SlotMoveRequest) => void;
  /** The content to render before the Move button. */
  readonly children: ReactNode;
  /** The content to render after the Move button. */
  readonly after: ReactNode;
}

/** Parses `100-690`, `100 – 690` or `100` as a slot range. Returns null for anything else. */
function parseSlotRange(text: string): SlotMoveRequest['range'] {
  const [first = Number.NaN, last = first, ...more] = text.split(/[-–—~]|\.\./).map(parseTypedNumber);
  return more.length === 0 && Number.isInteger(first) && Number.isInteger(last) && first <= last
    ? [first, last]
    : null;
}

interface SourceAndTargetProps extends Pick<Props, 'texts'> {
  readonly choose: (move: SlotMoveRequest) => void;
  readonly move: SlotMoveRequest;
  readonly owners: SlotOwnership['owners'];
  readonly targets: readonly string[];
}

function SourceAndTarget({ texts, move, owners, targets, choose }: SourceAndTargetProps) {
  const options = (names: readonly string[]) => names.map((name) => <option key={name}>{name}</option>);
  return (
    <>
      <label className="field">
        {texts.from}
        <select
          value={move.from}
          onChange={({ target }) => choose({ ...move, from: target.value, range: null })}
        >
          {options(owners.map(({ name }) => name))}
        </select>
      </label>
      <label className="field">
        {texts.to}
        <select value={move.to} onChange={({ target }) => choose({ ...move, to: target.value })}>
          {options(targets)}
        </select>
      </label>
    </>
  );
}

interface RangeFieldProps extends Pick<SourceAndTargetProps, 'texts' | 'move' | 'choose'> {
  readonly map: SlotOwnership;
  readonly isInvalid: boolean;
  /** The id of the element with the error message. */
  readonly messageId: string;
}

function RangeField({ texts, map, move, choose, isInvalid, messageId }: RangeFieldProps) {
  const [typed, setTyped] = useState('');
  const matchesMove = String(parseSlotRange(typed)) === String(move.range);
  const onType = (text: string) => {
    const range = parseSlotRange(text);
    setTyped(text);
    choose({ ...move, range, count: range ? countSlotsToMove(map, { ...move, range }) : move.count });
  };
  return (
    <label className="field">
      {texts.which}
      <input
        name="which"
        value={matchesMove ? typed : (move.range?.join('-') ?? '')}
        placeholder={texts.whichHelp}
        aria-invalid={isInvalid}
        aria-describedby={messageId}
        onChange={({ target }) => onType(target.value)}
      />
    </label>
  );
}

function CountField({ texts, move, choose, isInvalid, messageId }: Omit<RangeFieldProps, 'map'>) {
  return (
    <label className="field">
      {texts.count}
      <input
        inputMode="numeric"
        value={Number.isNaN(move.count) ? '' : move.count}
        aria-invalid={isInvalid}
        aria-describedby={messageId}
        onChange={({ target }) => choose({ ...move, range: null, count: parseTypedNumber(target.value) })}
      />
    </label>
  );
}

/** Returns the line below the form: an error, or which slots will move. */
function helpOrErrorText(
  texts: SlotTexts,
  invalidField: 'count' | 'range' | null,
  from: SlotOwner,
  hasRange: boolean,
): string {
  if (invalidField === 'range') return texts.wrongRange(slotsText(from.ranges));
  if (invalidField === 'count') return texts.wrongCount(String(from.count));
  return hasRange ? texts.named(from.name) : texts.lowest;
}

export function ReshardForm({ texts, map, masters, onMove, children, after }: Props) {
  const { owners } = map;
  const [invalidField, setInvalidField] = useState<'count' | 'range' | null>(null);
  const [chosen, setChosen] = useState<SlotMoveRequest | null>(null);
  const id = useId();
  const isAtomic = useAtomicMoves((state) => state.isChosen);
  const from = owners.find(({ name }) => name === chosen?.from) ?? owners[0];
  if (!from) return null;
  const targets = masters.filter((name) => name !== from.name);
  const to = chosen?.to && chosen.to !== from.name ? chosen.to : (targets[0] ?? '');
  const range = chosen?.range ?? null;
  const move: SlotMoveRequest = { from: from.name, to, count: chosen?.count ?? 100, range };
  const submit = (event: FormEvent<HTMLFormElement>) => {
    event.preventDefault();
    const isCountValid = Number.isInteger(move.count) && move.count >= 1 && move.count <= from.count;
    const hasRange = new FormData(event.currentTarget).get('which') !== '';
    setInvalidField(hasRange && !(range && isCountValid) ? 'range' : isCountValid ? null : 'count');
    if (!isCountValid || (hasRange && !range) || to === '') return;
    onMove(move);
    setChosen(null);
  };
  return (
    <form className="slots-reshard" aria-label={texts.reshard} onSubmit={submit}>
      <h3>{texts.reshard}</h3>
      <div className="fields">
        <SourceAndTarget texts={texts} move={move} owners={owners} targets={targets} choose={setChosen} />
        <CountField
          texts={texts}
          move={move}
          choose={setChosen}
          isInvalid={invalidField === 'count'}
          messageId={`${id}-says`}
        />
        <RangeField
          texts={texts}
          map={map}
          move={move}
          choose={setChosen}
          isInvalid={invalidField === 'range'}
          messageId={`${id}-says`}
        />
      </div>
      <p
        id={`${id}-says`}
        className={invalidField ? 'refused' : 'muted'}
        role={invalidField ? 'alert' : undefined}
      >
        {(invalidField || !isAtomic || !range) && helpOrErrorText(texts, invalidField, from, range !== null)}
      </p>
      {children}
      <button type="submit" disabled={to === ''}>
        {texts.move}
      </button>
      {after}
    </form>
  );
}
