// The hint and the checks of a result. The hint opens at what differs, and F3 shows the next one.
import { useEffect, useState } from 'react';
import type { CheckResult } from '#practice/labs/index.ts';
import type { RevealedHint } from '#practice/session/index.ts';
import type { App } from '../../context.ts';
import { type Action, docsAction } from '../../frame/actions.ts';
import { useApp } from '../../frame/hooks.ts';
import { Panel, panelRows } from '../../frame/panel.tsx';
import { Lines } from '../../frame/text.tsx';
import { hintHelp } from '../lab/help.ts';
import { listGoBackActions } from '../lab/start.ts';
import { renderCheckResult } from '../pager/checks.ts';
import { fitParts, type HelpPart, joinParts } from '../work/fit.ts';

export interface HintSource {
  /** Undefined until the mistake is found, or if only a hint may reveal it. */
  readFirst(): RevealedHint | undefined;
  onShown?(hint: RevealedHint): void;
  /** `number` follows that of the hint on the screen. */
  reveal(number: number): RevealedHint | undefined;
  /** Returns to the state before the command with this number, or with 0 to the start. */
  goBack(command: number): void;
}

/** Starts again when `subject` changes. After the last hint, F3 opens it as a page. */
export function useResultHint(source: HintSource | undefined, subject = 0) {
  const app = useApp();
  const [revealed, setRevealed] = useState<{ subject: number; hint: RevealedHint }>();
  const hint = revealed?.subject === subject ? revealed.hint : source?.readFirst();
  // biome-ignore lint/correctness/useExhaustiveDependencies: the IDs identify the hint, which is a new object in each render.
  useEffect(() => void (hint && source?.onShown?.(hint)), [hint?.ids?.join()]);

  const help = hint && hintHelp(app, hint);
  const reveal = (): void =>
    app.busy(app.translate('lab.findingHint'), () => {
      const next = source?.reveal((hint?.number ?? 0) + 1);
      if (next) setRevealed({ subject, hint: next });
      else app.showMessage(app.translate('result.noHint'));
    });
  const read = (): void =>
    help && app.read({ title: help.title, lines: (width) => ['', ...joinParts(help.render(app.textStyle(width)))] });
  const name = help ? help.series?.action : 'lab.hint';
  const action: Action = name
    ? { name, key: 'hint', priority: 8, run: reveal }
    : { name: 'hints.whole', key: 'hint', run: read };
  const passage = help?.passage;
  const docs = passage ? [{ ...docsAction(() => app.docs.open(undefined, passage)), priority: 7 }] : [];
  return { help, actions: source ? [action, ...docs, ...listGoBackActions(help?.retry, source.goBack)] : [] };
}

/** Opens a page with the points and all findings of each check. */
export const allChecksAction = (app: App, results: readonly CheckResult[]): Action => ({
  name: 'result.checks',
  key: 'result',
  run: () =>
    app.read({
      title: app.translate('check.heading'),
      lines: (width) => ['', ...results.flatMap((result) => renderCheckResult(result, app.textStyle(width)))],
    }),
});

interface PartsPanelProps {
  title: string;
  note?: string | undefined;
  parts: readonly HelpPart[];
  height: number;
  /** The key that shows what does not fit. */
  moreKey: string;
}

/** Renders nothing without a row for the content. */
export function PartsPanel({ title, note = '', parts, height, moreKey }: PartsPanelProps) {
  const app = useApp();
  if (height <= panelRows) return null;
  const lines = fitParts(parts, height - panelRows);
  const more =
    lines.length < joinParts(parts).length
      ? app.theme.quiet(`${app.translate('result.showAll', { key: moreKey })}${note && '  '}`)
      : '';
  return (
    <Panel title={title} note={more + note}>
      <Lines lines={lines} />
    </Panel>
  );
}
