// Computes the signs of the workload's job in the Shards view: its users and its database. Pure.
// Boundary: the application's box is a client's card, which client.ts places.
import { isWorkloadName } from '../../engine/names.ts';
import { shardsTextsOf } from '../../i18n/lazy/shards.ts';
import { centreOf, unionBox } from '../diagram/geometry.ts';
import type { Box } from '../diagram/geometry.ts';
import type { ClientButton } from '../diagram/shapes.ts';
import { textBox } from '../diagram/textBounds.ts';
import { appOf } from './contents.ts';
import { databaseShapes } from './database.ts';
import { peopleShapes } from './people.ts';
import type { ShardsScene, ShardsSceneRequest } from './shapes.ts';

export function applicationShapes(
  request: ShardsSceneRequest,
  clients: ShardsScene['clients'],
): Pick<ShardsScene, 'app' | 'appButtons' | 'gauges' | 'queues' | 'texts'> {
  const { input, layout } = request;
  const app = appOf(input);
  const row = layout.app;
  const [first] = clients;
  if (!app || !row || !first) return { app: null, gauges: [], queues: [], texts: [] };
  const shards = shardsTextsOf(input.texts);
  const name = input.processes.findLast(isWorkloadName) ?? null;
  const button = (spoken: string, described: string, ...boxes: Box[]): ClientButton => ({
    name,
    spoken,
    described,
    selected: false,
    box: boxes.reduce(unionBox),
  });
  const { people, caption, spoken } = peopleShapes(app, row, request);
  const place = row.database;
  const database = app.job === 'cache' && place ? databaseShapes(app.database, row, place, request) : null;
  const { y } = centreOf(row.cards);
  return {
    app: {
      people,
      link: clients.length === 1 ? [row.cards.left, first.box.left].map((x) => ({ x, y })) : [],
      database: place && database && { box: place.cylinder, isAtLimit: database.gauge.isAtLimit },
    },
    appButtons: [
      button(shards.users.name, spoken, row.people, textBox(caption, request)),
      ...(place && database ? [button(shards.database, database.spoken, place.cylinder, place.gauge)] : []),
    ],
    gauges: database ? [database.gauge] : [],
    queues: database ? [database.queue] : [],
    texts: [caption, ...(database?.texts ?? [])],
  };
}
