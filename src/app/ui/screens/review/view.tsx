// The body of the review screen: the user's commands, the notes on the selected one, and the reference solution.
import { Box } from 'ink';
import type { AttemptReview, ReviewedCommand } from '#practice/session/review/index.ts';
import { ExcerptPanel } from '../../frame/excerptPanel.tsx';
import { formatShortcut } from '../../frame/footer.tsx';
import { useApp } from '../../frame/hooks.ts';
import { Column, useColumnWidth } from '../../frame/layout.tsx';
import { List } from '../../frame/list.tsx';
import { isWide, Panel, panelInset } from '../../frame/panel.tsx';
import { bodyHeight } from '../../frame/screen.tsx';
import { Line, Lines } from '../../frame/text.tsx';
import { stripStyles } from '../../text/width.ts';
import {
  renderCommandFacts,
  renderCommandNotes,
  renderCommandRows,
  renderCutCommand,
  renderHeadline,
  renderSolution,
  renderSummary,
} from './text.ts';

interface ReviewProps {
  review: AttemptReview;
  selected: ReviewedCommand | undefined;
  onSelect(command: ReviewedCommand): void;
}

/** Gives each panel the rows that it needs. If they do not all fit, the longest ones share what the others leave. */
function shareRows(needs: readonly number[], height: number): number[] {
  const rows = [...needs];
  for (let excess = rows.reduce((sum, one) => sum + one, 0) - Math.max(0, height); excess > 0; excess--) {
    const longest = rows.lastIndexOf(Math.max(...rows));
    rows[longest] = (rows[longest] ?? 0) - 1;
  }
  return rows;
}

function CommandsPanel({ review, selected, onSelect, height }: ReviewProps & { height: number }) {
  const app = useApp();
  const width = useColumnWidth() - panelInset(app.size).columns;
  const [heading = '', ...rows] = renderCommandRows(review, app.textStyle(width - 2));
  // The list highlights only a row without styles.
  const styleRow = (row: string, item: ReviewedCommand): string => (item === selected ? stripStyles(row) : row);
  return (
    <Panel title={app.translate('review.commands')} height={height} isFocused>
      {selected ? (
        <List
          columns={['fill']}
          header={[heading]}
          rows={review.commands.map((item, i) => ({ cells: [styleRow(rows[i] ?? '', item)], item }))}
          selected={selected}
          onSelect={onSelect}
        />
      ) : (
        <Line>{app.translate('review.noCommands')}</Line>
      )}
    </Panel>
  );
}

/** Returns the props of the panels with text, and the rows that each one needs in a column of this width. */
function useExcerpts({ review, selected }: ReviewProps) {
  const app = useApp();
  const inset = panelInset(app.size);
  const excerpt = (title: string, key: string, render: (width: number) => string[]) => ({
    props: { title, more: formatShortcut(key, app.translate('review.showAll'), app.theme), render },
    rowsAt: (width: number): number => render(width - inset.columns).length + inset.rows,
  });
  const renderNotes = (command: ReviewedCommand, width: number): string[] => {
    const style = app.textStyle(width);
    const notes = renderCommandNotes(review, command, style);
    const text = notes.length > 0 ? notes : renderCommandFacts(review, command, style);
    return [...renderCutCommand(review, command, style), ...text];
  };
  return {
    notes:
      selected &&
      excerpt(app.translate('review.command', { number: selected.number }), 'd', (width) =>
        renderNotes(selected, width),
      ),
    solution: excerpt(app.translate('review.solution'), 'F4', (width) => renderSolution(review, app.textStyle(width))),
    summary: excerpt(app.translate('review.summary'), 'u', (width) =>
      renderSummary(review, app.textStyle(width)).slice(1),
    ),
  };
}

/** The notes have at least this many rows, so that the panels rarely move with the selection. */
const minNoteRows = 2;

export function ReviewPanes(props: ReviewProps) {
  const app = useApp();
  const width = useColumnWidth();
  const { notes, solution, summary } = useExcerpts(props);
  const isBeside = isWide(app.size);
  const inset = panelInset(app.size).rows;
  const headline = renderHeadline(props.review, app.textStyle(width));
  const height = bodyHeight(app.size) - headline.length - 1;
  const leftWidth = isBeside ? Math.floor(width / 2) : width;
  const rightWidth = isBeside ? width - leftWidth - 1 : width;
  const leftNeeds = [
    props.review.commands.length + 1 + inset,
    notes ? Math.max(minNoteRows + inset, notes.rowsAt(leftWidth)) : 0,
  ];
  const [commandRows = 0, noteRows = 0, rowsBelow = 0] = shareRows(
    isBeside ? leftNeeds : [...leftNeeds, solution.rowsAt(width)],
    height,
  );
  const [solutionRows = 0] = shareRows([solution.rowsAt(rightWidth), summary.rowsAt(rightWidth)], height);
  return (
    <>
      <Lines lines={headline} {...(isBeside ? { marginBottom: 1 } : { marginTop: 1 })} />
      <Box columnGap={1}>
        <Column width={leftWidth}>
          <CommandsPanel {...props} height={isBeside ? height - noteRows : commandRows} />
          {notes && <ExcerptPanel {...notes.props} height={noteRows} />}
          {!isBeside && <ExcerptPanel {...solution.props} height={rowsBelow} />}
        </Column>
        {isBeside && (
          <Column width={rightWidth}>
            <ExcerptPanel {...solution.props} height={solutionRows} />
            <ExcerptPanel {...summary.props} height={height - solutionRows} />
          </Column>
        )}
      </Box>
    </>
  );
}
