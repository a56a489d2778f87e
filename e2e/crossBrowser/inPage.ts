// Functions that run in the browser. Boundary: only their source gets there, so they use nothing else of this file.

declare const window: Window & { thrown?: string[]; saved?: Blob };

/** Records what the page throws, and takes the files that it saves in the place of the browser. */
export function record(): void {
  const thrown: string[] = (window.thrown = []);
  addEventListener('error', ({ message }) => thrown.push(message));
  addEventListener('unhandledrejection', ({ reason }) => thrown.push(String(reason)));
  addEventListener('securitypolicyviolation', ({ violatedDirective }) => thrown.push(violatedDirective));
  const create = URL.createObjectURL.bind(URL);
  URL.createObjectURL = (blob: Blob) => create((window.saved = blob));
  HTMLAnchorElement.prototype.click = () => undefined;
}

/** Without the browser's notice that it has put off a resize until the next frame. */
export const thrown = (): string[] =>
  window.thrown?.filter((text) => !text.startsWith('ResizeObserver loop')) ?? [];

/** The file that was saved last, as a data URL. */
export const saved = (): Promise<unknown> =>
  new Promise((resolve) => {
    const reader = new FileReader();
    reader.onload = () => resolve(reader.result);
    reader.readAsDataURL(window.saved ?? new Blob());
  });

/** The colours that fill areas of a picture, as `#rrggbb`. */
export async function coloursOf(url: string): Promise<string[]> {
  const image = Object.assign(new Image(), { src: url });
  document.body.prepend(image);
  await image.decode();
  // WebKit applies the # of an address when it paints the picture.
  await new Promise((painted) => requestAnimationFrame(() => requestAnimationFrame(painted)));
  const canvas = document.createElement('canvas');
  const context = canvas.getContext('2d') as CanvasRenderingContext2D;
  context.drawImage(image, 0, 0, canvas.width, canvas.height);
  image.remove();
  const { data } = context.getImageData(0, 0, canvas.width, canvas.height);
  const counts = new Map<string, number>();
  for (let i = 0; i < data.length; i += 4) {
    const colour = [0, 1, 2].map((channel) => data[i + channel]?.toString(16).padStart(2, '0')).join('');
    counts.set(colour, (counts.get(colour) ?? 0) + 1);
  }
  return [...counts].filter(([, count]) => count > 20).map(([colour]) => `#${colour}`);
}

/** Much faster than typing. */
export function paste(field: HTMLTextAreaElement, text: string): void {
  Reflect.set(HTMLTextAreaElement.prototype, 'value', text, field); // past React's own setter
  field.dispatchEvent(new Event('input', { bubbles: true }));
}

/** The frame of the first figure, once its scene is there. */
export function liveIframe(): Element | null {
  const player = document.querySelector('hashslot-player');
  player?.scrollIntoView();
  return player?.shadowRoot?.querySelector('.live ~ iframe') ?? null;
}
