// Renders the review screen: the user's commands, the notes on the selected one, and the reference solution.
import type { AttemptReview, ReviewedCommand } from '#practice/session/review/index.ts';
import type { App } from '../../context.ts';
import type { SelectableList } from '../../frame/list.ts';
import { fitRows, Rows } from '../../frame/rows.tsx';
import { renderRule } from '../../frame/rule.ts';
import { fitToWidth } from '../../text/width.ts';
import {
  formatReviewTitle,
  renderCommandNotes,
  renderCommandRows,
  renderHeadline,
  renderSolution,
  renderSummary,
} from './text.ts';

interface ReviewViewProps {
  app: App;
  review: AttemptReview;
  list: SelectableList<ReviewedCommand>;
}

/** From this width on, the solution and the summary are beside the commands. */
const minWideColumns = 120;

/** Renders a titled section of exactly `height` rows. The rule counts the lines that do not fit. */
function renderSection(app: App, title: string, lines: readonly string[], width: number, height: number): string[] {
  const count = lines.length - (height - 1);
  const more = count > 0 ? app.translate('review.moreLines', { count }) : '';
  return fitRows([renderRule(app.theme, width, title, more), ...lines], height);
}

/** Renders the list with its heading, and the notes below it. `top` is the row of the heading. */
function renderCommands({ app, review, list }: ReviewViewProps, width: number, top: number, height: number): string[] {
  const { theme } = app;
  const { current } = list;
  if (!current) return fitRows([app.translate('review.noCommands')], height);
  const notesHeight = Math.max(
    Math.min(height > 20 ? 8 : 4, Math.floor(height / 3)),
    height - review.commands.length - 2,
  );
  const listHeight = Math.max(1, height - notesHeight - 1);
  list.fit(width - 2);
  const rows = list.window(listHeight).map(({ text, isChosen, select }, index) => {
    const open = (): void => app.press({ name: 'enter', text: '' });
    app.pointer.onClick({ y: top + 1 + index, x: 0, width: width + 1 }, isChosen ? open : select);
    return isChosen ? theme.chosen(`> ${text}`) : `  ${text}`;
  });
  const title = app.translate('review.command', { number: current.number });
  const notes = renderCommandNotes(review, current, width, theme);
  const [heading] = renderCommandRows(review, width - 2, theme);
  return [`  ${heading}`, ...fitRows(rows, listHeight), ...renderSection(app, title, notes, width, notesHeight)];
}

function renderNarrow(props: ReviewViewProps, top: number, height: number): string[] {
  const { app, review } = props;
  const width = app.size.columns - 2;
  const solution = renderSolution(review, width, app.theme);
  // The solution gets a third of the rows, and any that the commands and their notes do not need.
  const available = Math.max(Math.floor(height / 3), height - review.commands.length - 7);
  const solutionHeight = Math.min(solution.length + 1, available);
  return [
    ...renderCommands(props, width, top, height - solutionHeight),
    ...renderSection(app, app.translate('review.solution'), solution, width, solutionHeight),
  ];
}

function renderWide(props: ReviewViewProps, top: number, height: number): string[] {
  const { app, review } = props;
  const { theme, size } = app;
  const leftWidth = Math.floor(size.columns * 0.55);
  const width = size.columns - leftWidth - 5;
  const solution = renderSolution(review, width, theme);
  const summary = renderSummary(review, width, theme).slice(1);
  const solutionHeight = Math.min(solution.length + 2, Math.max(Math.floor(height / 2), height - summary.length - 1));
  const right = [
    ...renderSection(app, app.translate('review.solution'), solution, width, solutionHeight),
    ...renderSection(app, app.translate('review.summary'), summary, width, height - solutionHeight),
  ];
  return fitRows(renderCommands(props, leftWidth, top, height), height).map(
    (left, i) => `${fitToWidth(left, leftWidth)} ${theme.quiet('│')} ${right[i] ?? ''}`,
  );
}

export function ReviewView(props: ReviewViewProps) {
  const { app, review } = props;
  const { size, theme } = app;
  const head = [...renderHeadline(review, size.columns - 2, theme), ''];
  const height = size.rows - 2 - head.length;
  const body = (size.columns >= minWideColumns ? renderWide : renderNarrow)(props, 1 + head.length, height);
  const header = app.header(
    app.translate('review.title', { title: formatReviewTitle(review) }),
    app.translate('review.attempt', { id: review.id }),
  );
  const rows = [...head, ...fitRows(body, height)].map((row) => ` ${row}`);
  return <Rows height={size.rows} rows={[header, ...rows, app.footer()]} />;
}
