// What each loss would do: a row for each, with its runs. A change can be tried beside today's placement.
import { useState } from 'react';
import type { YoursTexts } from '../../../i18n';
import { outcomesOf, stop, useYours, watch } from '../../store/yours';
import type { Row } from '../../store/yours';
import { endOf } from '../../../analysis/study/effect';
import type { Effect } from '../../../analysis/study/effect';
import { Choose } from './Choose';
import { Outages } from './Outages';
import { TryChange } from './TryChange';

interface Props {
  readonly texts: YoursTexts;
}

function Progress({ texts }: Props) {
  const { done, wanted, isRunning } = useYours();
  if (!isRunning) return null;
  return (
    <div className="yours-progress">
      <progress value={done} max={wanted} aria-label={texts.running(done, wanted)} />
      <span className="muted">{texts.running(done, wanted)}</span>
      <button type="button" className="quiet" onClick={stop}>
        {texts.stop}
      </button>
    </div>
  );
}

interface MoreProps extends Props {
  readonly row: Row;
}

function source(texts: YoursTexts, { ruling, summary }: Effect): string {
  if (ruling.rule !== 'open') return texts.byRule;
  return summary ? texts.byRuns(summary.runs) : '';
}

function More({ texts, row: { loss, today, changed } }: MoreProps) {
  const { summary } = today;
  return (
    <div className="yours-more">
      <p>
        {texts.because(today, loss)} {texts.todo(today)} <span className="muted">{source(texts, today)}</span>
      </p>
      {summary && (
        <Outages texts={texts} outcomes={outcomesOf(today.key)} open={(seed) => watch(today, seed)} />
      )}
      <div className="yours-buttons">
        <button type="button" className="primary" onClick={() => watch(today, summary?.typical ?? 1)}>
          {summary ? texts.typical : texts.watch}
        </button>
        {summary && (
          <button type="button" onClick={() => watch(today, summary.outage.seed)}>
            {texts.worst}
          </button>
        )}
        {changed && (
          <button type="button" onClick={() => watch(today, summary?.typical ?? 1, changed)}>
            {texts.both}
          </button>
        )}
      </div>
      {loss.cases.length > 1 && (
        <p className="muted yours-small">{loss.cases.map((names) => names.join(' + ')).join(', ')}</p>
      )}
    </div>
  );
}

export function WhatIf({ texts }: Props) {
  const { rows, refusal } = useYours();
  const [open, setOpen] = useState(0);
  if (refusal && 'field' in refusal)
    return (
      <p className="refused" role="alert">
        {texts.wrongWorld(refusal.value, refusal.allowed)}
      </p>
    );
  return (
    <>
      <Progress texts={texts} />
      <ul className="yours-losses">
        {rows.map((row, index) => {
          const { loss, today, changed } = row;
          const isOpen = open === index;
          const end = endOf(today);
          return (
            <li key={`${loss.of} ${loss.cases[0]?.join(' ')}`} data-end={end}>
              <button type="button" aria-expanded={isOpen} onClick={() => setOpen(isOpen ? -1 : index)}>
                <strong>{texts.loss(loss)}</strong>
                <span className="unseen">{texts.ends[end]}</span>
                <span>{texts.effect(today, loss)}</span>
                {changed && (
                  <span data-end={endOf(changed)}>
                    <em>{texts.then}:</em> {texts.effect(changed, loss)}
                  </span>
                )}
              </button>
              {isOpen && <More texts={texts} row={row} />}
            </li>
          );
        })}
      </ul>
      <Choose texts={texts} />
      <TryChange texts={texts} />
    </>
  );
}
