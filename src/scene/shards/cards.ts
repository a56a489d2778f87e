// Looks up the cards of the Shards view in its layout. Pure.
import type { NodeCard, ShardsLayout } from './shapes.ts';

export const cardOf = (name: string, { cards }: ShardsLayout): NodeCard | undefined =>
  cards.find((card) => card.name === name);
