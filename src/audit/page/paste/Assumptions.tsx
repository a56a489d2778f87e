// Shows what the audit had to assume because the pasted text leaves it open. The assumptions that decide the
// verdict are always visible. The full list and the unused input are in a collapsible section.
import type { Audit } from '../../verdict/index.ts';
import { setPasteMode } from '../controls.ts';
import { FoldableSection } from '../../../web/ui/controls/FoldableSection.tsx';
import { useAuditWords } from '../words.ts';
import { AssumptionField } from './AssumptionField.tsx';
import { PlacementForm } from './PlacementForm.tsx';

interface Props {
  readonly audit: Audit;
}

const MAX_DECIDING_ASSUMPTIONS = 2;
const MAX_UNREAD_LINES = 20;

function PasteMoreButton() {
  const texts = useAuditWords().yours;
  return (
    <button type="button" className="term" onClick={() => setPasteMode('more')}>
      {texts.more}
    </button>
  );
}

/** Shows the assumptions that decide the verdict, and the commands whose output would confirm them. */
export function DecidingAssumptions({ audit }: Props) {
  const { yours: texts, findings } = useAuditWords();
  const deciding = audit.deciding.slice(0, MAX_DECIDING_ASSUMPTIONS);
  // Unknown placement is not mentioned if one server, host or zone already stops the deployment.
  const placementMatters =
    audit.losses.length > 0 && !(audit.verdict.type === 'fatal' && audit.verdict.loss.of !== 'pair');
  const unplaced = placementMatters ? texts.unknownPlacementCaveat(audit) : '';
  const zones = audit.model.assumptions.filter(({ key }) => key === 'zones' && unplaced !== '');
  const suggestedCommands = [
    ...new Map(
      [...deciding, ...zones].flatMap(({ ask }) =>
        ask ? [[ask.argv.join(' '), ask.mayBeDead ? findings.where(ask) : ask.on]] : [],
      ),
    ),
  ];
  if (deciding.length === 0 && unplaced === '') return null;
  return (
    <p className="yours-deciding muted yours-small">
      {deciding.length > 0 && <strong>{deciding[0]?.isGuess ? texts.guessed : texts.assumed} </strong>}
      {deciding.map(texts.assumption).join(' ')} {unplaced}{' '}
      {suggestedCommands.length > 0 && (
        <>
          {texts.toBeSure}{' '}
          {suggestedCommands.map(([line, on], index) => (
            <span key={line}>
              <code>{line}</code>
              {on && ` (${on})`}
              {index < suggestedCommands.length - 1 ? ', ' : '. '}
            </span>
          ))}
        </>
      )}
      <PasteMoreButton />
    </p>
  );
}

function UnusedInput({ audit: { model } }: Props) {
  const texts = useAuditWords().yours;
  const { unread } = model.topology;
  if (unread.length === 0 && model.ignored.length === 0) return null;
  return (
    <>
      <h4>{texts.notUsed}</h4>
      <ul className="yours-unread muted yours-small">
        {unread.slice(0, MAX_UNREAD_LINES).map(({ line, text, why }) => (
          <li key={line}>
            {texts.line(line)}: {texts.why[why]} <code>{text.slice(0, 80)}</code>
          </li>
        ))}
        {unread.length > MAX_UNREAD_LINES && <li>{texts.cases(unread.length - MAX_UNREAD_LINES)}</li>}
        {texts.ignored(model.ignored).map((text) => (
          <li key={text}>{text}</li>
        ))}
      </ul>
    </>
  );
}

export function Assumptions({ audit }: Props) {
  const texts = useAuditWords().yours;
  const { assumptions, topology } = audit.model;
  const { length: unread } = topology.unread;
  const name = [texts.assumptions(assumptions.length), ...(unread > 0 ? [texts.unread(unread)] : [])].join(
    ' · ',
  );
  return (
    <FoldableSection id="yours assumptions" name={name}>
      {() => (
        <>
          <ul className="yours-assumptions">
            {assumptions.map((one) => (
              <AssumptionField key={one.key} assumption={one} />
            ))}
          </ul>
          {!topology.isSimulated && (
            <>
              <p>
                <PasteMoreButton />
              </p>
              <PlacementForm model={audit.model} />
              <UnusedInput audit={audit} />
            </>
          )}
        </>
      )}
    </FoldableSection>
  );
}
