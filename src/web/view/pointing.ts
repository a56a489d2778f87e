// Lights up a server and its lines while a mouse is on it or on its name in the headline, or while it has the
// keyboard's focus.
// Boundary: only sets `data-lit` on what is drawn, so it needs no new scene. stageEffects.css has the look.

/** The attributes that name the server for which an element stands. */
const serverAttributes = ['data-node', 'data-label', 'data-card', 'data-mention'];
const serverSelector = serverAttributes.map((name) => `[${name}]`).join();

function serverOf(target: Element | null): string | undefined {
  const element = target?.isConnected ? target.closest(serverSelector) : null;
  return serverAttributes.flatMap((name) => element?.getAttribute(name) ?? [])[0];
}

/**
 * Follows the pointer and the focus on the stage and its headline, until `signal` aborts. Returns a function
 * to call after each drawing, which may have added lines.
 */
export function lightPointedServer(stage: HTMLElement, signal: AbortSignal): () => void {
  const withHeadline = stage.closest<HTMLElement>('.scene, .lesson') ?? stage;
  let pointed: Element | null = null;
  let focused: Element | null = null;
  let lit: string | undefined;
  function light(): void {
    const name = serverOf(pointed) ?? serverOf(focused);
    if (name === undefined && lit === undefined) return;
    lit = name;
    for (const element of stage.querySelectorAll('[data-node], [data-card], [data-ends]')) {
      const names = element.getAttribute('data-ends')?.split(' ') ?? [serverOf(element)];
      element.toggleAttribute('data-lit', name !== undefined && names.includes(name));
    }
  }
  function onPointer({ type, pointerType, target }: PointerEvent): void {
    pointed = type === 'pointerover' && pointerType !== 'touch' ? (target as Element) : null;
    light();
  }
  function onFocus({ type, target }: FocusEvent): void {
    // A click or a tap moves the focus too, and must not leave the light on.
    focused =
      type === 'focusin' && (target as Element).matches(':focus-visible') ? (target as Element) : null;
    light();
  }
  withHeadline.addEventListener('pointerover', onPointer, { signal });
  withHeadline.addEventListener('pointerleave', onPointer, { signal });
  stage.addEventListener('focusin', onFocus, { signal });
  stage.addEventListener('focusout', onFocus, { signal });
  return light;
}
