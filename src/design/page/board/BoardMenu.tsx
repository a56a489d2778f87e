// The entries of the board's menus: of a zone's +, of a new piece, and of a piece in a zone.
import { Menu, MenuItem } from '../../../web/ui/menu/Menu.tsx';
import { piecesWith, roles } from '../../design.ts';
import type { Design, Piece, Role } from '../../design.ts';
import { addPiece, canAdd, chooseMaster, movePiece, removePiece } from '../../edits.ts';
import { mastersOf } from '../../replicas.ts';
import { useDesignTexts } from '../useTexts.ts';

export type MenuSubject = { readonly zone: string } | { readonly role: Role } | { readonly piece: Piece };

interface Props {
  readonly design: Design;
  readonly subject: MenuSubject;
  readonly onChange: (design: Design) => void;
}

function PieceEntries({ design, piece, onChange }: Omit<Props, 'subject'> & { readonly piece: Piece }) {
  const texts = useDesignTexts();
  const { name } = piece;
  const own = mastersOf(design).get(name);
  const otherMasters = own ? piecesWith(design, 'master').filter((master) => master.name !== own) : [];
  return (
    <>
      {design.zones
        .filter((zone) => zone !== piece.zone)
        .map((zone) => (
          <MenuItem key={zone} onChoose={() => onChange(movePiece(design, name, zone))}>
            {texts.board.moveTo(texts.zone(zone))}
          </MenuItem>
        ))}
      {otherMasters.map((master) => (
        <MenuItem key={master.name} onChoose={() => onChange(chooseMaster(design, name, master.name))}>
          {texts.board.replicate(master.name)}
        </MenuItem>
      ))}
      <MenuItem onChoose={() => onChange(removePiece(design, name))}>{texts.board.remove(name)}</MenuItem>
    </>
  );
}

export function BoardMenu({ design, subject, onChange }: Props) {
  const texts = useDesignTexts();
  const noteOn = (role: Role, usual?: string) =>
    canAdd(design, role) ? usual : texts.board.noSentinelsInCluster;
  const adding = (role: Role, zone: string, label: string, note = noteOn(role)) => (
    <MenuItem
      key={label}
      onChoose={canAdd(design, role) ? () => onChange(addPiece(design, role, zone)) : null}
    >
      {label} {note && <small>{note}</small>}
    </MenuItem>
  );
  return (
    <Menu>
      {'piece' in subject && <PieceEntries design={design} piece={subject.piece} onChange={onChange} />}
      {'zone' in subject &&
        roles.map((role) =>
          adding(role, subject.zone, texts.board.add[role], noteOn(role, texts.board.purposes[role])),
        )}
      {'role' in subject &&
        design.zones.map((zone) => adding(subject.role, zone, texts.board.addTo(texts.zone(zone))))}
    </Menu>
  );
}
