// Offers for all nodes together: zones, a new server, and the slots of a cluster.
import type { NetworkTexts } from '../../../i18n';
import { Offers } from '../act/OfferList';
import { Card } from './parts';

export const Members = ({ texts }: { readonly texts: NetworkTexts['members'] }) => (
  <Card name={texts.title}>
    <Offers />
  </Card>
);
