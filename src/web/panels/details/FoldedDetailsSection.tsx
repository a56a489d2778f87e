// A collapsible section of the Details panel.
import type { ReactNode } from 'react';
import type { DetailsSection } from '../../../i18n/index.ts';
import { detailsTextsOf } from '../../../i18n/lazy/details.ts';
import { FoldableSection } from '../../ui/controls/FoldableSection.tsx';
import { useWords } from '../../ui/words.tsx';

interface Props {
  readonly name: DetailsSection;
  readonly children: () => ReactNode;
}

/**
 * A collapsible section with a translated title. Shared runs store open sections by their `id`, so it must
 * not change.
 */
export const FoldedDetailsSection = ({ name, children }: Props) => (
  <FoldableSection id={`inspect ${name}`} name={detailsTextsOf(useWords()).sections[name]}>
    {children}
  </FoldableSection>
);
