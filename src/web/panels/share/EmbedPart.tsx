// The live figure: what its readers may do, the two ways to write it, and the figure itself.
import { Fragment, useEffect, useState } from 'react';
import type { Figure } from '../../../export/figure';
import { printLink } from '../../../runs/share/codec';
import type { SharedRun } from '../../../runs/share/run';
import { frameAddress, frameCode, isLocal, playerCode } from '../../../runs/share/snippet';
import type { SnippetOptions } from '../../../runs/share/snippet';
import { figureMistakes } from '../../../scene/figureMistakes';
import { useFollowing } from '../../store/servedState';
import { useWords } from '../../ui/words';
import { Choice, Part } from './controls';
import type { Copying } from './copying';
import { snippetOf } from './sharing';
import type { Readers } from './sharing';
import type { Choices } from './useFigures';

/** A page that is one file has no hashslot.js beside it, and may not load a frame. */
const isSingleFile = document.querySelector('script[src]') === null;

interface ReadersProps {
  readonly run: SharedRun;
  readonly moves: boolean;
  readonly readers: Readers;
  readonly change: (change: Partial<Readers>) => void;
}

function ReadersChoices({ run, moves, readers, change }: ReadersProps) {
  const { embed } = useWords().share;
  const names = run.config.servers.map(({ name }) => name);
  const [typed, setTyped] = useState(`kill ${names[0] ?? 'n1'}; restart ${names[0] ?? 'n1'}`);
  const [may, setMay] = useState<keyof typeof embed.may>('anything');
  const read = (text: string) => text.split(';').flatMap((line) => line.trim() || []);
  const world = { config: run.config, actions: run.timeline.map(({ action }) => action) };
  const isValid = (line: string): boolean =>
    figureMistakes(new URLSearchParams({ actions: line }), world).length === 0;
  const wrong = may === 'some' ? read(typed).find((line) => !isValid(line)) : undefined;
  function allow(kind: typeof may, text: string): void {
    setMay(kind);
    setTyped(text);
    const valid = read(text).filter(isValid);
    change({ actions: kind === 'anything' ? null : kind === 'some' ? valid : [] });
  }
  const kinds = (['anything', 'nothing', 'some'] as const).map((kind) => [kind, embed.may[kind]] as const);
  return (
    <>
      <Choice legend={embed.readers} options={kinds} value={may} onChange={(kind) => allow(kind, typed)} />
      {may === 'some' && (
        <input
          type="text"
          className="code"
          aria-label={embed.actions}
          aria-invalid={wrong !== undefined}
          value={typed}
          onChange={({ target }) => allow(may, target.value)}
        />
      )}
      {wrong && (
        <p className="share-warning" role="alert">
          {embed.leftOut(wrong)}
        </p>
      )}
      <div className="share-choice">
        {(moves ? (['plays', 'loops'] as const) : (['plays'] as const)).map((name) => (
          <label key={name}>
            <input
              type="checkbox"
              checked={readers[name]}
              onChange={({ target }) => change({ [name]: target.checked })}
            />
            {embed[name]}
          </label>
        ))}
      </div>
    </>
  );
}

function Codes({ snippet, copying }: { readonly snippet: SnippetOptions; readonly copying: Copying }) {
  const { embed } = useWords().share;
  const frame = { name: embed.code, text: frameCode(snippet), label: embed.copy };
  const element = { name: embed.element, text: playerCode(snippet), label: embed.copyElement };
  return (isSingleFile ? [frame] : [frame, element]).map(({ name, text, label }) => (
    <Fragment key={name}>
      <textarea
        className="code"
        readOnly
        rows={2}
        aria-label={name}
        value={text}
        onFocus={(event) => event.target.select()}
      />
      <div className="actions">
        <button type="button" onClick={() => void copying.copyText(text, embed.copied)}>
          {label}
        </button>
      </div>
    </Fragment>
  ));
}

interface Props {
  readonly run: SharedRun;
  /** Null while it is computed. */
  readonly still: Figure | null;
  readonly choices: Choices;
  readonly copying: Copying;
}

export function EmbedPart({ run, still, choices, copying }: Props) {
  const words = useWords();
  const { embed, link: linkTexts, local } = words.share;
  const [isOpen, open] = useState(false);
  const [changed, setChanged] = useState<Partial<Readers>>({});
  const [link, setLink] = useState<string | null>();
  const hasEnded = useFollowing(({ over }) => over === 'ended' || over === 'missed'); // the figure's page has gone with the servers
  const { attempt } = copying;
  // A figure has room for one world only.
  useEffect(() => attempt(() => printLink({ ...run, beside: undefined }).then(setLink)), [run, attempt]);
  const readers = { plays: choices.moves || run.view.playing, loops: false, actions: null, ...changed };
  const snippet = link && still && snippetOf(run, { link, still, choices, readers, words });
  return (
    <Part heading={embed.heading} onOpen={open}>
      <ReadersChoices
        run={run}
        moves={choices.moves}
        readers={readers}
        change={(change) => setChanged({ ...changed, ...change })}
      />
      {snippet && isOpen && !isSingleFile && !hasEnded && (
        // oxlint-disable-next-line react/iframe-missing-sandbox -- it is this very site
        <iframe
          key={frameAddress(snippet)}
          className="share-preview"
          src={frameAddress(snippet)}
          title={embed.preview}
        />
      )}
      {link === null && <p className="notice">{linkTexts.tooLong}</p>}
      {snippet && <Codes snippet={snippet} copying={copying} />}
      {isOpen && isLocal(location.href) && <p className="share-warning">{local}</p>}
      <p className="muted">{isSingleFile ? embed.singleHint : embed.hint}</p>
    </Part>
  );
}
