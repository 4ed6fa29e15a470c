// The user's commands in a result, with their points and their time, and the advice on them.
import { type AttemptReview, isFailureStatus, type ReviewedCommand } from '#practice/session/review/index.ts';
import type { App } from '../../context.ts';
import type { Action } from '../../frame/actions.ts';
import { useApp } from '../../frame/hooks.ts';
import { List } from '../../frame/list.tsx';
import { Panel, panelRows } from '../../frame/panel.tsx';
import { Lines } from '../../frame/text.tsx';
import { formatClockDuration } from '../../text/duration.ts';
import { renderMark } from '../../text/glyphs.ts';
import { renderListRows } from '../../text/listRows.ts';
import {
  type CommandAdvice,
  formatCommandLine,
  renderAdvice,
  renderCommandDetails,
  renderCommandNotes,
} from '../../text/review.ts';
import type { TextStyle } from '../../text/textStyle.ts';
import { alignRight } from '../../text/width.ts';
import { startLab } from '../lab/start.ts';
import { type CommandRow, condenseCommands } from './commandRows.ts';

function retryAttempt(app: App, { id, lab, title }: AttemptReview, command: number): void {
  startLab(app, { id: lab, title }, () =>
    app.session.reviews.retry(id, command, app.translate('review.earlierCommands')),
  );
}

export function listCommandActions(app: App, review: AttemptReview, command: ReviewedCommand): Action[] {
  const { number } = command;
  const retry: Action = {
    name: 'review.retry',
    key: 'restart',
    priority: 9,
    run: () => retryAttempt(app, review, number),
  };
  const read = (): void =>
    app.read({
      title: app.translate('review.command', { number }),
      lines: (width) => ['', ...renderCommandDetails(review, command, app.textStyle(width))],
      actions: () => [retry],
    });
  return [{ name: 'review.details', keys: ['enter'], isMain: true, run: read }, ...(review.canRetry ? [retry] : [])];
}

/** The points that a row has gained or lost, in a task that is worth `weight`. They need the grades before and after it. */
function computeGain({ commands, startPoints }: AttemptReview, row: CommandRow, weight = 100): number {
  const tenths = row.map(({ number, points, changed }) => {
    const before = number === 1 ? startPoints : (commands[number - 2]?.points ?? null);
    return changed && points !== null && before !== null
      ? Math.round((points * weight) / 10) - Math.round((before * weight) / 10)
      : 0;
  });
  return tenths.reduce((sum, one) => sum + one, 0) / 10;
}

const hasFailed = (row: CommandRow): boolean => row.some(({ status }) => isFailureStatus(status));

const hasCommand = (row: CommandRow, command: number | undefined): boolean =>
  row.some(({ number }) => number === command);

/** The gain of a row, or a mark if it failed. */
function formatEffect({ slips }: AttemptReview, row: CommandRow, gain: number, { theme }: TextStyle): string {
  if (gain !== 0) return gain > 0 ? theme.success(`+${gain}`) : theme.failure(String(gain));
  if (row.some(({ broke }) => broke.length > 0)) return renderMark('failed', theme);
  return hasFailed(row) || slips.some(({ command }) => hasCommand(row, command)) ? theme.warning('!') : '';
}

const listRows = (review: AttemptReview, all: readonly CommandRow[], weight: number, style: TextStyle) =>
  all.map((row) => ({
    item: row[0].number,
    cells: [
      formatClockDuration(row[0].at),
      formatCommandLine(row[0], style.translations),
      alignRight(formatEffect(review, row, computeGain(review, row, weight), style), 4),
    ],
  }));

const columns = ['right', 'fill', 'right'] as const;

export function measureCommands(app: App, review: AttemptReview, advice: CommandAdvice): number {
  const { length: count } = condenseCommands(review);
  const notes = renderAdvice(advice, app.textStyle(app.size.columns - 4));
  return count === 0 ? 0 : panelRows + count + notes.length;
}

interface CommandsPanelProps {
  review: AttemptReview;
  /** Follows the list while no command is selected. */
  advice: CommandAdvice;
  /** Undefined while the panel does not have the focus. It then shows the last commands. */
  selected: ReviewedCommand | undefined;
  onSelect(number: number): void;
  weight: number;
  height: number;
}

export function CommandsPanel({ review, advice, selected, onSelect, weight, height }: CommandsPanelProps) {
  const app = useApp();
  if (height <= panelRows) return null;

  const style = app.textStyle(app.size.columns - 2);
  const all = selected ? review.commands.map((command): CommandRow => [command]) : condenseCommands(review);
  const rows = listRows(review, all, weight, style);
  const room = height - panelRows;
  const inner = { ...style, width: style.width - 2 };
  const allNotes = selected ? renderCommandNotes(review, selected, inner) : renderAdvice(advice, inner);
  const notes = allNotes.slice(0, Math.floor(room / 2));

  // With a selection, rows are kept free for its notes, so that the list does not move.
  const spare = room - (selected ? Math.min(4, Math.floor(room / 2)) : notes.length);
  const count = Math.min(rows.length, spare);
  const { editor } = review.time;
  const facts = [
    review.grading && app.translate('lab.checking'),
    // The advice explains the mark of a slip.
    all.some((row) => hasFailed(row) && computeGain(review, row, weight) === 0) && app.translate('result.failedMark'),
    count < rows.length && app.translate('review.headline.commands', { count: rows.length }),
    editor >= 1000 && app.translate('result.inEditor', { time: formatClockDuration(editor) }),
  ];
  return (
    <Panel
      title={app.translate('review.commands')}
      note={facts.filter(Boolean).join(' · ')}
      isFocused={selected !== undefined}
      height={height}
    >
      {selected ? (
        <List rows={rows} columns={columns} onSelect={onSelect} selected={selected.number} height={count} />
      ) : (
        <Lines lines={renderListRows({ rows, columns }, style.width, style.theme).slice(-count)} />
      )}
      <Lines lines={notes} marginLeft={2} />
    </Panel>
  );
}
