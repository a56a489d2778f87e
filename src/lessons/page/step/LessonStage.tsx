// The interactive stage of a lesson. In a task, a click on a server opens the same menu as in the playground.
// In a puzzle, the click makes or lists the moves for that server.
import { useCallback, useLayoutEffect, useRef, useState } from 'react';
import type { StageViewName } from '../../../runs/urls/query.ts';
import type { Layout } from '../../../scene/diagram/layout.ts';
import { controls, nodeByName, useStore } from '../../../web/store/index.ts';
import { useLessonStepDisplay } from '../../../web/store/stage/lessonStepDisplay.ts';
import { NodeMenu } from '../../../web/panels/act/NodeMenu.tsx';
import { Stage } from '../../../web/panels/stage/Stage.tsx';
import type { StepProps } from '../navigation/lessons.ts';
import { MoveMenu, useServerTap } from '../puzzle/MoveMenu.tsx';

interface Props extends StepProps {
  readonly view: StageViewName;
  /** Whether the student may work on the step. */
  readonly isAdmitted: boolean;
}

export function LessonStage({ view, isAdmitted, ...props }: Props) {
  const { challenge } = props.located.step;
  const [layout, setLayout] = useState<Layout | null>(null);
  const [pressed, setPressed] = useState<string | null>(null);
  const isStoryHidden = useLessonStepDisplay((step) => step.isStoryHidden);
  const isTask = challenge !== null && !challenge.puzzle && props.state.phase === 'asked';
  const node = useStore((state) => (state.selection === pressed ? nodeByName(state, pressed) : null));
  const tap = useServerTap(props);
  const close = useCallback(() => setPressed(null), []);
  // The stage is rebuilt when `onPress` changes, so it gets a stable callback that reads this ref.
  const latestOnPress = useRef((_name: string | null): void => undefined);
  useLayoutEffect(() => {
    latestOnPress.current = (name) => {
      const isNew = name !== null && name !== node?.name && isAdmitted;
      const opensMenu = isNew && (isTask ? !isStoryHidden : tap(name) === 'menu');
      setPressed(opensMenu ? name : null);
      if (challenge?.puzzle && !opensMenu) controls.select(null);
    };
  });
  const onPress = useCallback((name: string | null) => latestOnPress.current(name), []);
  return (
    <>
      <Stage looks={false} hasField={false} name={view} onLayout={setLayout} onPress={onPress} />
      {layout && node && isTask && <NodeMenu key={node.name} {...{ layout, node, close }} />}
      {layout && node && challenge?.puzzle && (
        <MoveMenu key={node.name} {...props} layout={layout} server={node.name} />
      )}
    </>
  );
}
