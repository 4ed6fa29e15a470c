// The result of a lab, a test or an exam task: the verdict, the hint, the checks, the commands, and what comes next.
import { useState } from 'react';
import type { CheckResult, LabScore } from '#practice/labs/index.ts';
import { groupByItem } from '#practice/labs/items/results.ts';
import type { CheckPassages } from '#practice/session/exams/passages.ts';
import type { AttemptReview, StagedResult } from '#practice/session/review/index.ts';
import { ignoreSessionError } from '#practice/session/sessionStore.ts';
import { nameKeyFor } from '../../../system/keyNames.ts';
import type { App, AppScreen } from '../../context.ts';
import { type Action, closeAction } from '../../frame/actions.ts';
import { useApp } from '../../frame/hooks.ts';
import { selectAction } from '../../frame/list.tsx';
import { panelRows } from '../../frame/panel.tsx';
import { bodyHeight, Screen } from '../../frame/screen.tsx';
import { Lines } from '../../frame/text.tsx';
import type { CommandAdvice } from '../../text/review.ts';
import { renderSideEffects } from '../../text/sideEffects.ts';
import type { TextStyle } from '../../text/textStyle.ts';
import { formatCheckCount, renderChecks, renderItems } from '../lab/help.ts';
import { listShownResults } from '../pager/checks.ts';
import { type HelpPart, joinParts } from '../work/fit.ts';
import { completeInBackground } from './background.ts';
import { CommandsPanel, listCommandActions, measureCommands } from './commands.tsx';
import { allChecksAction, type HintSource, PartsPanel, useResultHint } from './hints.tsx';
import { type NextRow, useNextPanel } from './next.tsx';
import { renderSummary, type Summary } from './summary.tsx';

interface TaskResultContent {
  label: string;
  isGraded: boolean;
  title: string;
  summary: Summary;
  /** Markdown. Undefined if this release lacks the task. */
  task: string | undefined;
  results: readonly CheckResult[];
  /** The check that has led to this result, whose state is not graded again. */
  checked?: LabScore;
  /** The points of the whole task, if they are not 100. */
  weight?: number;
  /** Returns the rows below the summary. */
  renderNotes?(style: TextStyle): string[];
  /** Returns what precedes the checks. */
  renderPreface?(): HelpPart[];
  /** Set to name the passage of Docs for each lost item. */
  readPassages?(): CheckPassages | undefined;
  hasPoints: boolean;
  /** Undefined if the task is solved. */
  hints: HintSource | undefined;
  /** Undefined if there is no record of the commands. */
  attempt: number | undefined;
  next: readonly NextRow[];
  /** They end with the way back. */
  actions: readonly Action[];
  onShown(): void;
}

/** Gives each panel the rows that it needs. If they do not all fit, the longest ones share what the others leave. */
function shareRows(needs: readonly number[], height: number): number[] {
  const rows = [...needs];
  for (let excess = rows.reduce((sum, one) => sum + one, 0) - Math.max(0, height); excess > 0; excess--) {
    const longest = rows.lastIndexOf(Math.max(...rows));
    rows[longest] = (rows[longest] ?? 0) - 1;
  }
  const hidden = rows.findLastIndex((count) => count > 0 && count <= panelRows);
  return hidden < 0 ? rows : shareRows(needs.with(hidden, 0), height);
}

const measureParts = (parts: readonly HelpPart[]): number =>
  parts.length > 0 ? panelRows + joinParts(parts).length : 0;

/** The command that broke a check or caused the mistake, or else the last one. */
const findNotable = ({ commands, checks, slips, diagnosis }: AttemptReview): number =>
  diagnosis?.command ??
  checks.find(({ outcome }) => outcome === 'broken')?.command ??
  slips[0]?.command ??
  commands.length;

/** The rows above the panels, and the advice on the commands. */
function renderTop(app: App, content: TaskResultContent, review: AttemptReview | undefined) {
  const style = app.textStyle(app.size.columns - 4);
  const notes = content.renderNotes?.(style) ?? [];
  const shown = notes.slice(0, Math.floor(app.size.rows / 6));

  const advice: CommandAdvice = { slips: review?.slips ?? [], shorter: review?.shorter ?? [] };
  const summary = [...renderSummary(app, content.summary), ...renderSideEffects(review?.sideEffects, style), ...shown];
  return { summary, advice };
}

/** The task's own items, or its checks if they are not linked to items. */
function describeGrading(app: App, content: TaskResultContent, shown: readonly CheckResult[], isDiagnosed: boolean) {
  const { task, results, checked, hasPoints, weight = 100 } = content;
  const style = app.textStyle(app.size.columns - 2);
  const items = groupByItem(task, results);
  const passages = content.readPassages?.();
  const rows = items
    ? renderItems(items, { ...checked, total: weight, isDiagnosed, passages }, style)
    : renderChecks(shown, { isDiagnosed, hasPoints, passages }, style);
  return {
    title: app.translate(items ? 'work.notes.task' : 'check.heading'),
    note: items ? '' : formatCheckCount(app, results),
    hasItems: items !== undefined,
    parts: [...(content.renderPreface?.() ?? []), ...rows],
  };
}

function TaskResult({ content, review }: { content: TaskResultContent; review: AttemptReview | undefined }) {
  const app = useApp();
  const { label, isGraded, title, results, weight = 100 } = content;
  const [number, setNumber] = useState<number>();
  const selected = number === undefined ? undefined : review?.commands[number - 1];
  const next = useNextPanel(content.next, !selected);
  const { help, actions: hintActions } = useResultHint(content.hints);
  const style = app.textStyle(app.size.columns - 2);
  const { summary, advice } = renderTop(app, content, review);
  const shown = listShownResults({ ...content.checked, results }, style.translations);
  const hint = help?.render(style) ?? [];
  const { parts: checks, hasItems, ...heading } = describeGrading(app, content, shown, help !== undefined);

  // The focused commands replace the checks and Next.
  const room = bodyHeight(app.size) - summary.length - (selected ? 0 : next.height);
  const hintRows = Math.min(measureParts(hint), selected ? Math.floor(room / 3) : room);

  // The commands replace the task of a solved lab. Otherwise, the task's items leave them one row.
  const neededRows = review ? measureCommands(app, review, advice) : 0;
  const taskRows = !isGraded && content.summary.mark === 'passed' && neededRows > 0 ? 0 : measureParts(checks);
  const maxCommandRows = hasItems ? Math.max(panelRows + 1, room - hintRows - taskRows) : room;
  const [checkRows = 0, commandRows = 0] = selected
    ? [0, room - hintRows]
    : shareRows([taskRows, Math.min(maxCommandRows, neededRows)], room - hintRows);
  const unfocus = (): void => setNumber(undefined);
  const focus: Action = {
    name: 'result.commands',
    keys: ['tab'],
    priority: 6,
    run: () => setNumber(review && findNotable(review)),
  };
  const actions =
    review && selected
      ? [
          ...listCommandActions(app, review, selected),
          selectAction,
          { ...closeAction(unfocus, 'back'), keys: ['escape', 'tab'] },
        ]
      : [
          next.action,
          ...hintActions,
          ...content.actions.slice(0, 1),
          ...(review?.commands.length ? [focus] : []),
          allChecksAction(app, shown),
          ...content.actions.slice(1),
        ];
  return (
    <Screen label={label} isGraded={isGraded} title={title} actions={actions} about={['help.review']}>
      <Lines lines={summary} marginLeft={2} />
      {help && (
        <PartsPanel title={help.title} note={help.note} parts={hint} height={hintRows} moreKey={nameKeyFor('hint')} />
      )}
      <PartsPanel {...heading} parts={checks} height={checkRows} moreKey="d" />
      {review && (
        <CommandsPanel
          review={review}
          advice={advice}
          selected={selected}
          weight={weight}
          onSelect={setNumber}
          height={commandRows}
        />
      )}
      {!selected && next.panel}
    </Screen>
  );
}

/** Undefined if there is no record, or if it cannot be read. */
function openReview(
  { session }: App,
  attempt: number | undefined,
  checked?: LabScore,
): StagedResult<AttemptReview> | undefined {
  return attempt === undefined ? undefined : ignoreSessionError(() => session.reviews.open(attempt, checked));
}

/** Shows the commands at once. Their points follow as the states are graded. */
export function taskResultScreen(app: App, content: TaskResultContent): AppScreen {
  const review = openReview(app, content.attempt, content.checked);
  return {
    parent: app.screen,
    view: () => <TaskResult content={content} review={review?.read()} />,
    shown() {
      content.onShown();
      if (review) completeInBackground(app, review);
    },
  };
}
