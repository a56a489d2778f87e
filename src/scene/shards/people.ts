// Computes the application's users in the Shards view: a block of people with a caption. Each person stands for an
// equal share of the requests that have just ended or still wait. Pure.
import type { ApplicationView } from '../../engine/survey/view.ts';
import { shardsTextsOf } from '../../i18n/lazy/shards.ts';
import type { TextShape, Tone } from '../diagram/shapes.ts';
import type { StageInput } from '../diagram/input.ts';
import { quietText } from '../diagram/textBounds.ts';
import type { AppRow, PersonShape, ShardsSceneRequest } from './shapes.ts';
import { isSinceAction } from './traces.ts';

/** With fewer recent requests than this, the caption counts them, since a share would say too much. */
const MIN_REQUESTS_FOR_SHARE = 10;

/** The words for a share of failures, each with the share below which it applies. */
const shareWords = [
  ['some', 0.2],
  ['quarter', 0.29],
  ['third', 0.41],
  ['half', 0.59],
  ['twoThirds', 0.72],
] as const;

/** Returns the state of each person. A state that any request has gets at least one. */
function statesOf({ recent, waiting }: ApplicationView, count: number): PersonShape['state'][] {
  const total = recent.failed + waiting + recent.succeeded;
  const shareOf = (requests: number, most: number): number =>
    requests && Math.max(1, Math.min(most, Math.round((count * requests) / total)));
  const room = count - Math.sign(recent.succeeded);
  const failed = shareOf(recent.failed, room - Math.sign(waiting));
  const unserved = recent.succeeded > 0 ? failed + shareOf(waiting, room - failed) : count;
  return Array.from({ length: count }, (_, at) => {
    if (total === 0) return 'idle';
    return at < failed ? 'failed' : at < unserved ? 'waiting' : 'served';
  });
}

const turnedAway = (app: ApplicationView): number => (app.job === 'cache' ? app.turnedAway : 0);

function captionOf(app: ApplicationView, input: StageInput): { wordings: readonly string[]; tone: Tone } {
  const { job, recent, waiting, failing } = app;
  const { failed, succeeded } = recent;
  const { users, percent } = shardsTextsOf(input.texts);
  const ended = failed + succeeded;
  if (failed === 0 && waiting > 0) return { wordings: [users.waiting(job, waiting)], tone: 'suspected' };
  if (failed === 0 && turnedAway(app) > 0)
    return { wordings: users.turnedAway(percent(turnedAway(app))), tone: 'ink' };
  const hasRecovered = failed === 0 && ended > 0 && failing;
  if (job === 'cache' && hasRecovered && !input.isCompared && isSinceAction(failing, input))
    return { wordings: users.recovered(failing.count), tone: 'ink' };
  if (job === 'orders' && hasRecovered) return { wordings: users.ordersRecovered, tone: 'quiet' };
  if (failed === 0) return { wordings: ended > 0 ? users.served[job] : [users.idle], tone: 'quiet' };
  if (ended < MIN_REQUESTS_FOR_SHARE && (succeeded > 0 || failed === 1))
    return { wordings: users.failedOf(job, failed, ended), tone: 'failed' };
  const share = failed / ended;
  const word = succeeded > 0 ? (shareWords.find(([, limit]) => share < limit)?.[0] ?? 'most') : 'all';
  return { wordings: users.failing(job, word, percent(share)), tone: 'failed' };
}

export function peopleShapes(
  app: ApplicationView,
  { people: box, columns, rows, caption }: AppRow,
  { input, type, measure }: ShardsSceneRequest,
): { people: PersonShape[]; caption: TextShape; spoken: string } {
  const size = (box.right - box.left) / columns;
  const count = columns * rows;
  const away = Math.min(count - 3, Math.ceil(count * turnedAway(app)));
  const { wordings, tone } = captionOf(app, input);
  const isStrong = tone !== 'quiet' && tone !== 'ink';
  const text =
    wordings.find((each) => measure(each, isStrong ? 'strong' : 'plain', type.facts) <= caption.width) ??
    wordings.at(-1);
  return {
    people: [...statesOf(app, count - away), ...Array.from({ length: away }, () => 'away' as const)].map(
      (state, at) => ({
        state,
        size,
        x: box.left + (Math.floor(at / rows) + 0.5) * size,
        y: box.top + ((at % rows) + 0.5) * size,
      }),
    ),
    caption: {
      ...quietText('people', text ?? '', caption, type),
      tone,
      isStrong,
      isOutlined: true,
    },
    spoken: wordings[0] ?? '',
  };
}
