// Shows the prerendered picture from the HTML until the engine has drawn the same scene, then fades it out.
// If its Kill button was pressed before the engine loaded, that kill is carried out here.
import { useEffect } from 'react';
import { prerenderedScene } from '../../firstScreen/handover.ts';
import { useStore } from '../../store/index.ts';
import { useIsFirstRun } from '../../store/runs/firstRun.ts';
import { focusStage } from '../../ui/keyboard/focus.ts';
import { sendEarlyKill, useIsKillPending } from '../../ui/run/earlyKill.ts';

function appendPrerenderedStage(place: HTMLElement | null): void {
  const stage = prerenderedScene()?.stage;
  if (stage) place?.append(stage);
}

function fadeOut({ stage, button }: NonNullable<ReturnType<typeof prerenderedScene>>): void {
  if (button.hasAttribute('aria-busy') || button === document.activeElement) focusStage(button.value);
  button.remove();
  const live = stage.closest('.stage-frame')?.querySelector('.stage');
  if (!live || matchMedia('(prefers-reduced-motion: reduce)').matches) return stage.remove();
  // The build cannot know this stage's size and fonts, so the live ring is animated from the prerendered
  // ring's bounds.
  const [from, to] = [stage, live].map((each) =>
    each.querySelector('.hs-layer-segments')?.getBoundingClientRect(),
  );
  if (from && to?.width) {
    const { x, y } = live.getBoundingClientRect();
    const transform = `translate(${from.x - to.x}px, ${from.y - to.y}px) scale(${from.width / to.width})`;
    const transformOrigin = `${to.x - x}px ${to.y - y}px`;
    live.animate(
      [
        { transform, transformOrigin },
        { transform: 'none', transformOrigin },
      ],
      { duration: 500, delay: 150, easing: 'ease-in-out', fill: 'backwards' },
    );
  }
  stage.animate({ opacity: 0 }, 150).onfinish = () => stage.remove();
}

export function PrerenderedPicture({ isLive }: { readonly isLive: boolean }) {
  const isFirstRun = useIsFirstRun();
  const isPending = useIsKillPending();
  const isOpen = useStore(({ opened }) => opened !== null);
  useEffect(() => {
    if (isPending && isOpen) void sendEarlyKill();
  }, [isPending, isOpen]);
  useEffect(() => {
    const first = prerenderedScene();
    if (first && isFirstRun && isLive && !isPending) fadeOut(first);
  }, [isFirstRun, isLive, isPending]);
  return isFirstRun && <div ref={appendPrerenderedStage} />;
}
