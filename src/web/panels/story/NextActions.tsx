// The row of buttons below the story, which suggest what to do next. Boundary: `nextActions` decides which there are.
import { topicAfter } from '../../../runs/share/topics';
import type { Chapter } from '../../../story/chapters';
import { hasStoryBegun, isAtRest } from '../../../story/chapters/forecast';
import type { StepForecast } from '../../../story/chapters/forecast';
import { keyText } from '../../../story/key/text';
import { isScriptAhead } from '../../../story/offers/guideProgress';
import { SUGGESTED_VALUE } from '../../../story/offers/keyOffers';
import { nextActions } from '../../../story/offers/nextActions';
import type { NextActionState, StoryButton } from '../../../story/offers/nextActions';
import { offerText } from '../../../story/offers/offerText';
import type { Catalogue } from '../../../i18n';
import { controls } from '../../store';
import { focusNextSteps, focusStage } from '../../ui/focus';
import { markClippedChildren } from '../../ui/markClipped';
import { useRunLive, useRunState } from '../../ui/runStores';
import { useWords } from '../../ui/words';
import { performOffer, performAndFocus } from '../act/performOffer';
import { openScenario } from '../act/openScenario';
import { useNextActionState } from '../act/useNextActionState';
import { replay } from '../time/restart';

const isAboutPersonsAction = ({ summary }: Chapter): boolean =>
  'by' in summary && summary.by === 'you' && ['action', 'cut', 'healed'].includes(summary.type);

interface ButtonProps {
  readonly className: string;
  readonly children: string;
  readonly onClick: () => void;
}

/** Returns the style, the label and the click handler of a button. */
function buttonProps(
  button: StoryButton,
  { context, preset }: NextActionState,
  words: Catalogue,
): ButtonProps {
  switch (button.type) {
    case 'offer':
      return {
        className: button.isPrimary ? 'primary' : 'soft',
        children: offerText(button.offer, context, words.offers),
        onClick: () => performOffer(button.offer),
      };
    case 'readKey':
      return {
        className: 'soft key-read',
        children: words.key.offerRead(keyText(button.key), button.read.node, button.read.isLocal),
        onClick() {
          for (const argv of button.read.commands) controls.sendKeyFieldCommand(argv, button.read.node);
          focusStage();
        },
      };
    case 'setKey':
      return {
        className: 'primary key-set',
        children: words.key.offerSet(keyText(button.key), `"${SUGGESTED_VALUE}"`),
        onClick() {
          controls.sendKeyFieldCommand(['SET', button.key, SUGGESTED_VALUE]);
          focusStage();
        },
      };
    case 'moveKey':
      return {
        className: 'soft',
        children: words.key.offerMove(button.move.slot, keyText(button.key), button.move.to),
        onClick: () => performAndFocus([button.move.action], focusNextSteps),
      };
    case 'nextTopic': {
      const topic = topicAfter(preset);
      return {
        className: 'soft next-topic',
        children: words.topics.next(words.topics.questions[topic.name]),
        onClick() {
          openScenario(topic.scenario);
          focusStage();
        },
      };
    }
    case 'replay':
      return { className: 'soft', children: words.chapters.replay, onClick: replay };
  }
}

const reactKeyOf = (button: StoryButton): string =>
  button.type === 'offer' ? `${button.offer.kind} ${button.offer.who}` : button.type;

interface Props {
  readonly chapters: readonly Chapter[];
  readonly coming: StepForecast;
}

export function NextActions({ chapters, coming }: Props) {
  const words = useWords();
  const state = useNextActionState();
  const timeline = useRunState(({ strip }) => strip.actions);
  const buttons = nextActions(state, {
    place: 'story',
    hasBegun: hasStoryBegun(chapters),
    isAtRest: isAtRest(coming),
    hasPersonActed: chapters.some(isAboutPersonsAction),
    isScriptAhead: useRunLive(({ at }) => isScriptAhead(at, timeline, state.preset)),
    isPlaying: useRunState(({ playing }) => playing),
  });
  if (!buttons) return null;
  return (
    <div ref={markClippedChildren} className="next-acts">
      {buttons.map((button) => (
        <button key={reactKeyOf(button)} type="button" {...buttonProps(button, state, words)} />
      ))}
    </div>
  );
}
