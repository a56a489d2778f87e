// The details of the link between two processes: its connections, latency and loss, what each end knows about
// the other, and the messages in flight.
import { LinkFormSection } from '../network/formSections.tsx';
import { controls } from '../../store/index.ts';
import type { SeenEnd, SeenLink } from '../../store/index.ts';
import { linkName } from '../../../story/state/selectionNames.ts';
import { linkCutOf } from '../../../story/state/details.ts';
import { FoldableSection } from '../../ui/controls/FoldableSection.tsx';
import { useQuery } from '../../ui/run/useQuery.ts';
import { useWords } from '../../ui/words.tsx';
import { WireSection } from './WireSection.tsx';
import { detailsTextsOf } from '../../../i18n/lazy/details.ts';
import { TableHead } from '../../ui/controls/TableHead.tsx';
import { FactList } from './FactList.tsx';

type LinkEnds = readonly [string, string];
const isCutNow = ({ ways }: SeenLink): boolean => ways.some(({ cut }) => cut);

/** A table of the link's network conditions, with a column for each direction. */
function DirectionsTable({ link: { ways } }: { readonly link: SeenLink }) {
  const words = useWords();
  const { link: texts } = detailsTextsOf(words);
  const percent = (share: number) => `${words.number(share * 100)} %`;
  const rows: readonly (readonly [string, (way: SeenLink['ways'][number]) => string])[] = [
    [texts.cut, ({ cut }) => (cut ? texts.isCut : texts.isOpen)],
    [texts.latency, ({ latency }) => words.length(latency)],
    [texts.jitter, ({ jitter }) => (jitter === 0 ? '0' : words.length(jitter))],
    [texts.loss, ({ loss }) => percent(loss)],
    [texts.duplicate, ({ duplicate }) => percent(duplicate)],
    [texts.underWay, ({ underWay }) => words.number(underWay)],
    [texts.held, ({ held }) => words.number(held)],
  ];
  return (
    <table aria-label={texts.ways}>
      <TableHead names={[texts.ways]} figures={ways.map(({ from, to }) => `${from} → ${to}`)} />
      <tbody>
        {rows.map(([name, read]) => (
          <tr key={name}>
            <th scope="row">{name}</th>
            {ways.map((way) => (
              <td key={way.from} className="figure" data-cut={name === texts.cut && way.cut}>
                {read(way)}
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

/**
 * Returns a function that lists what one end of a link knows about the other, as pairs of label and value.
 */
function useEndFacts(): (end: SeenEnd) => readonly (readonly [string, string])[] {
  const words = useWords();
  const { link: texts } = detailsTextsOf(words);
  const ago = (ms: number | null, fallback: string) =>
    ms === null ? fallback : texts.ago(words.length(ms * 1000));
  return (end) => {
    switch (end.as) {
      case 'peer':
        return [
          [texts.flags, end.flags],
          [texts.own, end.linked ? texts.connected : texts.disconnected],
          [texts.pingSent, ago(end.pingSent, texts.answered)],
          [texts.pongReceived, ago(end.pongReceived, texts.never)],
        ];
      case 'replica':
        return [
          [texts.replica, end.state],
          [texts.acknowledged, `${words.number(end.offset)} · ${ago(end.heard, texts.never)}`],
        ];
      case 'master':
        return [
          [texts.master, end.state],
          ...(end.heard === null ? [] : [[texts.heard, ago(end.heard, texts.never)] as const]),
        ];
      case 'watched':
        return [
          [texts.verdict, end.sdown ? 'sdown' : texts.up],
          [texts.pingSent, ago(end.pingSent, texts.answered)],
          [texts.pongReceived, ago(end.pongReceived, texts.never)],
        ];
    }
  };
}

function EndKnowledge({ link }: { readonly link: SeenLink }) {
  const { link: texts } = detailsTextsOf(useWords());
  const factsOf = useEndFacts();
  return link.ends.map((name) => {
    const facts = link.peerEntries.filter((end) => end.name === name).flatMap(factsOf);
    const [peer = ''] = link.ends.filter((other) => other !== name);
    return (
      facts.length > 0 && (
        <section key={name}>
          <h4>{texts.knows(name, peer)}</h4>
          <FactList facts={facts} />
        </section>
      )
    );
  });
}

function LinkActions({ ends: [a, b], link }: { readonly ends: LinkEnds; readonly link: SeenLink }) {
  const { link: texts } = detailsTextsOf(useWords());
  return (
    <div className="details-actions">
      {isCutNow(link) ? (
        <button type="button" onClick={() => controls.perform({ type: 'heal', from: [a], to: [b] })}>
          {texts.heal}
        </button>
      ) : (
        <button type="button" className="danger" onClick={() => controls.cut([a], [b])}>
          {texts.doCut}
        </button>
      )}
      {[a, b].map((name) => (
        <button key={name} type="button" onClick={() => controls.select(name)}>
          {name}
        </button>
      ))}
    </div>
  );
}

function Connections({ link: { connections } }: { readonly link: SeenLink }) {
  const { link: texts } = detailsTextsOf(useWords());
  if (connections.length === 0) return <p className="muted">{texts.nothing}</p>;
  return (
    <ul>
      {connections.map(({ from, to, what, state }, at) => (
        <li key={`${at} ${what} ${from}`}>
          {`${texts.what[what]} · ${from} → ${to} · ${texts.state[state]}`}
        </li>
      ))}
    </ul>
  );
}

export function LinkDetails({ ends }: { readonly ends: LinkEnds }) {
  const { says, link: texts, sections } = detailsTextsOf(useWords());
  const link = useQuery({ kind: 'links', of: ends })?.links[0];
  if (!link) return <h2>{ends.join(' ↔ ')}</h2>;
  return (
    <>
      <h2>{says.link(...ends, linkCutOf(link))}</h2>
      <LinkActions ends={ends} link={link} />
      <Connections link={link} />
      <div>
        <LinkFormSection names={ends} />
        <FoldableSection id="link ways" name={texts.ways}>
          {() => <DirectionsTable link={link} />}
        </FoldableSection>
        {link.peerEntries.length > 0 && (
          <FoldableSection id="link known" name={texts.known}>
            {() => <EndKnowledge link={link} />}
          </FoldableSection>
        )}
        <FoldableSection id="inspect wire" name={sections.wire}>
          {() => <WireSection of={ends} />}
        </FoldableSection>
      </div>
    </>
  );
}

/** The Links section of a process's details: a button for each of its links. */
export function LinksSection({ name }: { readonly name: string }) {
  const { link: texts } = detailsTextsOf(useWords());
  const answer = useQuery({ kind: 'links', of: [name] });
  if (!answer) return null;
  if (answer.links.length === 0) return <p className="muted">{texts.nobody}</p>;
  return (
    <ul className="details-wire">
      {answer.links.map((link) => {
        const [, other] = link.ends;
        const kinds = [...new Set(link.connections.map(({ what }) => texts.what[what]))];
        return (
          <li key={other} data-link={linkName(name, other)}>
            <button type="button" onClick={() => controls.select(linkName(name, other))}>
              <strong>{other}</strong> <span className="muted">{kinds.join(', ')}</span>
              {isCutNow(link) && <span data-cut="true"> · {texts.isCut}</span>}
            </button>
          </li>
        );
      })}
    </ul>
  );
}
