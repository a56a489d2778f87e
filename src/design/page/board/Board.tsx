// The board: the zones of a design with their pieces, and the new pieces beside them.
import { Plus } from 'lucide-react';
import { useLayoutEffect, useRef, useState } from 'react';
import type { KeyboardEvent, MouseEvent } from 'react';
import { Popover } from '../../../web/ui/menu/Popover.tsx';
import { MAX_SERVERS_AS_PIECES, piecesWith, roles, serverCount } from '../../design.ts';
import type { Design, Piece } from '../../design.ts';
import { addPiece, canAdd, movePiece, removePiece } from '../../edits.ts';
import { mastersOf } from '../../replicas.ts';
import { MAX_NAME_INSIDE } from '../../shapes.ts';
import { useDesignTexts } from '../useTexts.ts';
import { BoardMenu } from './BoardMenu.tsx';
import type { MenuSubject } from './BoardMenu.tsx';
import { Counters } from './Counters.tsx';
import { preventFling, startDrag } from './drag.ts';
import { PieceIcon } from './PieceIcon.tsx';
import { ReplicationLines } from './ReplicationLines.tsx';

interface Props {
  readonly design: Design;
  readonly onChange: (design: Design) => void;
}

interface PartProps extends Props {
  /** Returns the attributes of a button that opens the menu of this subject. */
  readonly opens: (subject: MenuSubject) => object;
}

function PieceButton({ design, onChange, opens, piece }: PartProps & { readonly piece: Piece }) {
  const texts = useDesignTexts();
  const { name, role, zone } = piece;
  const master = mastersOf(design).get(name);
  const masters = piecesWith(design, 'master').map((each) => each.name);
  const caption = master && masters.length > 1 ? texts.board.replicaOf(master) : [texts.board.roles[role]];
  function onKeyDown(event: KeyboardEvent): void {
    const step = { ArrowLeft: -1, ArrowRight: 1 }[event.key];
    if (step) onChange(movePiece(design, name, design.zones[design.zones.indexOf(zone) + step] ?? zone));
    else if (event.key === 'Delete' || event.key === 'Backspace') onChange(removePiece(design, name));
    else return;
    event.preventDefault();
  }
  return (
    <button
      type="button"
      className="piece"
      data-name={name}
      aria-label={texts.board.piece(name, role, texts.zone(zone), master)}
      ref={preventFling}
      onPointerDown={(event) => startDrag(event, (target) => onChange(movePiece(design, name, target)))}
      onKeyDown={onKeyDown}
      {...opens({ piece })}
    >
      <PieceIcon role={role} name={name} shard={masters.indexOf(master ?? name)} />
      {name.length > MAX_NAME_INSIDE && <b>{name}</b>}
      {caption.map((line) => (
        <span key={line}>{` ${line}`}</span>
      ))}
    </button>
  );
}

function NewPieces({ design, onChange, opens }: PartProps) {
  const { board } = useDesignTexts();
  return (
    <div className="new-pieces" role="group" aria-label={board.dragHint}>
      <p aria-hidden="true">{board.dragHint}</p>
      {roles.map((role) => (
        <button
          key={role}
          type="button"
          aria-label={board.add[role]}
          data-off={!canAdd(design, role)}
          title={canAdd(design, role) ? undefined : board.sentinelsLeft}
          ref={preventFling}
          onPointerDown={(event) =>
            canAdd(design, role) && startDrag(event, (zone) => onChange(addPiece(design, role, zone)))
          }
          {...opens({ role })}
        >
          <PieceIcon role={role} />
          {canAdd(design, role) ? board.newPieces[role] : <s>{board.newPieces[role]}</s>}
        </button>
      ))}
    </div>
  );
}

function Zone({ zone, isLarge, ...props }: PartProps & { readonly zone: string; readonly isLarge: boolean }) {
  const texts = useDesignTexts();
  const label = texts.zone(zone);
  const pieces = props.design.pieces.filter((piece) => piece.zone === zone);
  return (
    <div className="zone" role="group" aria-label={label} data-zone={zone}>
      <span className="zone-name">{label}</span>
      {isLarge ? (
        <p>{texts.board.servers(pieces.filter(({ role }) => role !== 'sentinel').length)}</p>
      ) : (
        <>
          <button
            type="button"
            className="quiet zone-add icon"
            aria-label={texts.board.addTo(label)}
            {...props.opens({ zone })}
          >
            <Plus />
          </button>
          <div className="zone-pieces">
            {pieces.map((piece) => (
              <PieceButton key={piece.name} piece={piece} {...props} />
            ))}
          </div>
        </>
      )}
    </div>
  );
}

/**
 * Returns the board's ref, and a function to call before a change. A moved piece is a new element, so it gets the
 * focus again. After a removal, its zone's + does.
 */
function useFocusKeeping() {
  const board = useRef<HTMLDivElement>(null);
  const last = useRef<{ name?: string; zone?: string } | null>(null);
  useLayoutEffect(() => {
    if (!last.current || !board.current) return;
    const { name, zone } = last.current;
    last.current = null;
    if (document.activeElement !== document.body) return;
    const find = (selector: string, key: string, value?: string) =>
      [...(board.current?.querySelectorAll<HTMLElement>(selector) ?? [])].find(
        (one) => one.dataset[key] === value,
      );
    const next = find('.piece', 'name', name) ?? find('.zone', 'zone', zone)?.querySelector('button');
    (next ?? board.current.querySelector('input'))?.focus({ preventScroll: true });
  });
  function remember(): void {
    const focused = document.activeElement;
    const [piece, zone] = ['.piece', '.zone'].map((selector) => focused?.closest<HTMLElement>(selector));
    if (board.current?.contains(focused))
      last.current = { name: piece?.dataset['name'], zone: zone?.dataset['zone'] };
  }
  return [board, remember] as const;
}

export function Board({ design, onChange: change }: Props) {
  const { board: texts } = useDesignTexts();
  const [menu, setMenu] = useState<{ opener: HTMLElement; subject: MenuSubject } | null>(null);
  const [board, rememberFocus] = useFocusKeeping();
  const isLarge = serverCount(design) > MAX_SERVERS_AS_PIECES;
  function onChange(next: Design): void {
    if (next === design) return;
    rememberFocus();
    setMenu(null);
    change(next);
  }
  const opens = (subject: MenuSubject) => ({
    'aria-haspopup': 'menu',
    'aria-expanded': JSON.stringify(menu?.subject) === JSON.stringify(subject),
    onClick: ({ currentTarget: opener }: MouseEvent<HTMLElement>) =>
      setMenu(menu?.opener === opener ? null : { opener, subject }),
  });
  const parts = { design, onChange, opens };
  return (
    <div className="board design-row" ref={board}>
      {isLarge ? <Counters design={design} onChange={onChange} /> : <NewPieces {...parts} />}
      <div className="zones design-columns">
        <span className="board-shop">{texts.shop}</span>
        {design.zones.map((zone) => (
          <Zone key={zone} zone={zone} isLarge={isLarge} {...parts} />
        ))}
        {!isLarge && <ReplicationLines design={design} />}
      </div>
      {menu && (
        <Popover
          className="board-menu"
          label={menu.opener.getAttribute('aria-label') ?? ''}
          opener={menu.opener}
          anchor={menu.opener}
          onClose={() => setMenu(null)}
        >
          <BoardMenu design={design} subject={menu.subject} onChange={onChange} />
        </Popover>
      )}
    </div>
  );
}
