// Shows the advice for an audit finding: as a paragraph, or as a list if it has several steps.
import { stepsOf } from '../../../i18n/formatting/sentences.ts';

export function Advice({ text, className = '' }: { readonly text: string; readonly className?: string }) {
  const steps = stepsOf(text);
  if (steps.length === 1) return <p className={className}>{text}</p>;
  return (
    <ul className={`yours-advice ${className}`}>
      {steps.map((step, i) => (
        <li key={steps.slice(0, i + 1).join()}>{step} </li>
      ))}
    </ul>
  );
}
