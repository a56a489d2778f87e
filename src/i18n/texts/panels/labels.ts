// Every fixed text of the page, by its place. It is a function if a value is part of the text.
import type { StageViewName } from '../../../runs/urls/query.ts';

export interface Labels {
  readonly views: Readonly<Record<'name' | StageViewName | 'sequence', string>>;
  readonly page: {
    readonly title: string;
    readonly skipToStory: string;
    readonly loading: string;
    readonly scenario: string;
    /** The label for the version of the servers. */
    readonly version: string;
    readonly seed: string;
    readonly seedHelp: string;
    readonly setSeed: string;
    readonly share: string;
    readonly language: string;
    readonly fullScreen: string;
    readonly manual: string;
    readonly articles: string;
    readonly gallery: string;
    readonly search: string;
    readonly legend: string;
    readonly present: string;
    readonly presentBar: Readonly<Record<'key' | 'skip', string>>;
    readonly endPresent: string;
    readonly close: string;
    readonly keys: string;
    readonly glossary: string;
    readonly about: string;
    readonly topics: string;
    readonly yours: string;
    readonly yoursHelp: string;
    readonly tools: string;
    readonly menu: string;
    readonly panelWidth: string;
    readonly drawer: string;
    readonly enlargeDrawer: string;
    /** The message in place of something that could not be loaded. */
    readonly missing: string;
    readonly missingPiece: (piece: string) => string;
    /** The message in place of a component that has thrown. */
    readonly failed: string;
    /** The title in place of a dialog that has thrown. */
    readonly failedTitle: string;
    readonly tryAgain: string;
    readonly reload: string;
  };
  /** The names of what is loaded on demand, for `missingPiece`. */
  readonly pieces: Readonly<
    Record<
      | 'part'
      | 'engine'
      | 'language'
      | 'lessons'
      | 'yours'
      | 'export'
      | 'gif'
      | 'share'
      | 'legend'
      | 'keys'
      | 'about'
      | 'worlds'
      | 'class'
      | 'handIn'
      | 'terminal'
      | 'writes'
      | 'figures'
      | 'compare',
      string
    >
  >;
  readonly offline: {
    readonly status: Readonly<Record<'deferred' | 'saving' | 'ready' | 'failed', string>>;
    readonly saveNow: string;
    readonly saveNowHelp: string;
    /** Follows the message that a language could not be loaded. */
    readonly languageNotSaved: string;
    readonly update: string;
    readonly updateNow: string;
    readonly singleFile: string;
    readonly singleFileHelp: string;
  };
  readonly tools: Readonly<Record<'terminal' | 'writes' | 'figures' | 'compare', string>>;
  readonly stage: {
    readonly name: string;
  };
  readonly settings: {
    readonly theme: string;
    readonly themes: Readonly<Record<'auto' | 'light' | 'dark' | 'projector', string>>;
    readonly heartbeats: string;
    readonly reducedMotion: string;
    readonly shortcuts: string;
  };
  readonly tabs: {
    readonly settings: string;
    readonly name: string;
    readonly story: string;
    readonly lesson: string;
    readonly details: string;
  };
  readonly story: {
    readonly whoTookPart: string;
    readonly why: string;
    readonly whyNot: string;
    /**
     * Says in the story that a server had the last copy of replaced writes. `writes` is null if their number is
     * not known.
     */
    readonly droppedWrites: (server: string, writes: number | null, hasLock: boolean) => string;
  };
  readonly counters: {
    readonly name: string;
    readonly requests: string;
    readonly redirects: string;
    readonly errors: string;
    readonly unserved: string;
    readonly unwritable: string;
    readonly unreadable: string;
    /** The label of the time without service, once it counts more than the latest incident. */
    readonly inTotal: (label: string) => string;
    readonly lost: string;
    readonly atRisk: string;
    readonly keysLost: string;
    readonly evicted: string;
    readonly missed: string;
    /** The singular labels of the counters, where the language has other words for the number 1. */
    readonly one: Readonly<Partial<Record<'errors' | 'lost' | 'atRisk' | 'keysLost' | 'evicted', string>>>;
  };
  readonly transport: {
    readonly name: string;
    readonly play: string;
    readonly pause: string;
    readonly events: string;
    readonly previous: string;
    readonly next: string;
    readonly speed: string;
    readonly slowMotion: string;
    readonly director: string;
    readonly directorHelp: string;
  };
  readonly own: string;
}
