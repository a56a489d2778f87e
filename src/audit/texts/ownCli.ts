// The sentences of a verdict that may give advice, with the name of the deployment's own client. Pure.
import type { Audit } from '../verdict';
import { cliOf, textWithCli } from '../verdict/cli';
import type { LossTexts, VerdictTexts } from './verdict';

type Advice = Pick<VerdictTexts & LossTexts, 'verdict' | 'remedyNow' | 'remedy'>;

const named = ({ model }: Audit, text: string): string => textWithCli(text, cliOf(model));

export const withOwnCli = (texts: VerdictTexts, losses: LossTexts): Advice => ({
  verdict(audit, verdict, summary) {
    const { title, line } = texts.verdict(audit, verdict, summary);
    return { title: named(audit, title), line: named(audit, line) };
  },
  remedyNow: (audit) => named(audit, texts.remedyNow(audit)),
  remedy: (audit, result) => named(audit, losses.remedy(audit, result)),
});
