// The claims of a figure's last sentence. A figure may end at any screen.
import { totals } from '../../../src/engine/survey/observers';
import { catalogue as en } from '../../../src/i18n/en';
import type { RunFacts } from '../../../src/story/state/facts';
import { headlineOf } from '../../../src/story/situations/headline';
import { findUnmentionedLoss, appendLoss } from '../../../src/story/situations/unmentionedLoss';
import type { ClaimJudge } from './claim';

const say = (known: RunFacts) => headlineOf(known, en);

export const figureEnd: ClaimJudge = {
  name: 'figureEnd',
  deployments: ['standalone', 'replication', 'sentinel', 'cluster'],
  kinds: ['loss'],
  statements({ look, run: { simulation } }) {
    const { writesAtRisk, keysLost, ...counters } = totals(simulation.state);
    const writesLost = counters.writesLost - counters.writesRecovered;
    if (writesLost + writesAtRisk + keysLost === 0) return [];
    const loss = findUnmentionedLoss(look, writesLost, say);
    function check(): string | null {
      const { headline, line } = appendLoss(say(look), loss, en);
      if (loss?.lost && loss.lost !== simulation.ledger().lost) return 'the ledger has another number';
      if (loss?.atRisk && loss.atRisk !== writesAtRisk) return 'another number of writes is at risk';
      if (loss?.keysLost && loss.keysLost !== keysLost) return 'another number of initial keys is lost';
      const isNamed = /writes? (?:was|were|is|are) (?:lost|gone)/.test(`${headline} ${line}`);
      return writesLost > 0 && !isNamed ? 'it does not name the lost writes' : null;
    }
    return [{ kind: 'loss', text: (words) => appendLoss(headlineOf(look, words), loss, words).line, check }];
  },
};
