// The script in the head of both pages. It runs before their own scripts have arrived: it starts the worker, chooses theme and
// language, and shows the first screen. Boundary: the build inlines their source, so these functions use only their arguments and globals.

export interface BootOptions {
  /** Parameters of the address that show another scene, unless they have this value. */
  readonly scene: Readonly<Record<string, string | null>>;
  readonly languages: readonly string[];
}

export function boot({ scene, languages }: BootOptions, fitting: typeof fit): void {
  const query = new URLSearchParams(location.search);
  const attempt = <T>(work: () => T): T | undefined => {
    try {
      return work();
    } catch {
      return undefined; // as in a sandbox; the page finds another way
    }
  };
  if (query.get('worker') !== 'off')
    attempt(() => {
      const early = {
        worker: new Worker(document.currentScript?.dataset['worker'] ?? ''),
        events: [] as Event[],
        listening: new AbortController(),
      };
      const keep = (event: Event): void => {
        event.preventDefault(); // the page handles an error
        early.events.push(event);
      };
      for (const type of ['message', 'error']) early.worker.addEventListener(type, keep, early.listening);
      Object.assign(window, { earlyWorker: early });
    });
  const saved: Record<string, unknown> = attempt(() => JSON.parse(localStorage['hashslot.settings'])) ?? {};
  const chosen = (name: string): string => String(query.get(name) ?? saved[name]).toLowerCase();
  const tags = [chosen('lang'), ...navigator.languages].map((tag) => tag.replace(/[-_].*/, ''));
  const lang = tags.find((tag) => languages.includes(tag)) ?? 'en';
  const theme = /^(?:light|dark|projector)$/.exec(chosen('theme'))?.[0] ?? 'auto';
  Object.assign(document.documentElement, { lang }).dataset['theme'] = theme;
  const isOther = Object.entries(scene).some(([name, usual]) => query.has(name) && query.get(name) !== usual);
  const hasPicture = !isOther && !/:|%|.{40}/.test(location.hash) && !history.state?.handedOver;
  const isLesson = query.has('tour') || query.has('lesson') || location.hash.startsWith('#l1');

  const templates = (name: string) => [
    ...document.querySelectorAll<HTMLTemplateElement>(`template.${name}[lang=${lang}]`),
  ];
  function show(): void {
    const [root, [screen]] = [
      document.getElementById('root'),
      templates(hasPicture ? 'first-screen' : isLesson ? 'first-lesson' : 'first-placeholder'),
    ];
    if (root && screen && !root.firstChild) root.append(screen.content.cloneNode(true));
    const width = Number(saved['panelWidth']) || 380;
    root?.querySelector<HTMLElement>('.page')?.style.setProperty('--chosen', `${width}px`);
    const stage = root?.querySelector<HTMLElement>('.first-stage');
    if (!stage) return;
    const box = stage.closest('.scene') as HTMLElement;
    box.querySelector('.tour-door')?.setAttribute('href', `?tour${location.search.replace('?', '&')}`);
    new ResizeObserver(() => {
      box.dataset['narrow'] = String(box.clientWidth < 760); // as in diagram/corner.ts
      if (box.isConnected) fitting(stage, templates('first-picture'));
    }).observe(box);
    const button = stage.querySelector('button');
    button?.addEventListener('click', () => button.setAttribute('aria-busy', 'true'));
  }
  document.addEventListener('readystatechange', show, { once: true });
}

/** Shows the picture that fits the stage best, and puts the button in its place. */
export function fit(stage: HTMLElement, pictures: readonly HTMLTemplateElement[]): void {
  const sizes = pictures.map((template) => {
    const [width = 1, height = 1, left = 0, top = 0] = template.dataset['box']?.split(' ').map(Number) ?? [];
    const [across, down] = [stage.clientWidth / width, stage.clientHeight / height];
    const scale = Math.min(across, down);
    const [x, y] = [
      (across - scale) * width * 0.5 + left * scale,
      (down - scale) * height * 0.5 + top * scale,
    ];
    return {
      template,
      x,
      y,
      misfit: Math.abs(Math.log(scale)) + Math.abs(Math.log(across / down)) * (across < down ? 2 : 0.2),
    };
  });
  const [best] = sizes.toSorted((a, b) => a.misfit - b.misfit);
  if (!best) return;
  stage.querySelector('.hs-stage')?.replaceChildren(best.template.content.cloneNode(true));
  const prompt = stage.querySelector<HTMLElement>('.prompt');
  prompt?.style.setProperty('translate', `${Math.round(best.x)}px ${Math.round(best.y)}px`);
  prompt?.setAttribute('data-spot', [stage.clientWidth, stage.clientHeight, best.x, best.y].join(' '));
}
