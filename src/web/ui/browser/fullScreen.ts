// Enters or leaves full screen. Does nothing where that is unavailable: on an iPhone, or in an iframe whose
// host page forbids it.

export function toggleFullScreen(): void {
  if (!document.fullscreenEnabled) return;
  const done = document.fullscreenElement
    ? document.exitFullscreen()
    : document.documentElement.requestFullscreen();
  done.catch(() => undefined);
}
