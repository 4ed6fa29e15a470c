// The body of the review screen: the user's commands, the notes on the selected one, and the reference solution.
import { Box } from 'ink';
import type { AttemptReview, ReviewedCommand } from '#practice/session/review/index.ts';
import { useApp } from '../../frame/hooks.ts';
import { Split, useColumnWidth, Viewport } from '../../frame/layout.tsx';
import { List } from '../../frame/list.tsx';
import { Excerpt, Line, Lines } from '../../frame/text.tsx';
import {
  renderCommandFacts,
  renderCommandNotes,
  renderCommandRows,
  renderHeadline,
  renderSolution,
  renderSummary,
} from './text.ts';

interface ReviewProps {
  review: AttemptReview;
  selected: ReviewedCommand | undefined;
  onSelect(command: ReviewedCommand): void;
}

/** From this width on, the solution and the summary are beside the commands. */
const minWideColumns = 120;

function Commands({ review, selected, onSelect, height }: ReviewProps & { height: number }) {
  const app = useApp();
  const width = useColumnWidth();
  if (!selected) return <Line height={height}>{app.translate('review.noCommands')}</Line>;
  const [heading = '', ...rows] = renderCommandRows(review, app.textStyle(width - 2));
  const notes = renderCommandNotes(review, selected, app.textStyle(width));
  const minNotesHeight = Math.min(height > 20 ? 8 : 4, Math.floor(height / 3));
  return (
    <Box flexDirection="column" flexShrink={0} height={height}>
      <List
        header={[heading]}
        rows={review.commands.map((item, i) => ({ cells: rows.slice(i, i + 1), item }))}
        selected={selected}
        onSelect={onSelect}
      />
      <Excerpt
        title={app.translate('review.command', { number: selected.number })}
        lines={notes.length > 0 ? notes : renderCommandFacts(selected, app.textStyle(width))}
        height={Math.max(minNotesHeight, height - review.commands.length - 2)}
      />
    </Box>
  );
}

function Stacked({ height, ...props }: ReviewProps & { height: number }) {
  const app = useApp();
  const solution = renderSolution(props.review, app.textStyle(useColumnWidth()));
  // The solution gets a third of the rows, and any that the commands and their notes do not need.
  const available = Math.max(Math.floor(height / 3), height - props.review.commands.length - 7);
  const solutionHeight = Math.min(solution.length + 1, available);
  return (
    <>
      <Commands {...props} height={height - solutionHeight} />
      <Excerpt title={app.translate('review.solution')} lines={solution} height={solutionHeight} />
    </>
  );
}

function SolutionAndSummary({ review, height }: { review: AttemptReview; height: number }) {
  const app = useApp();
  const width = useColumnWidth();
  const solution = renderSolution(review, app.textStyle(width));
  const summary = renderSummary(review, app.textStyle(width)).slice(1);
  const solutionHeight = Math.min(solution.length + 2, Math.max(Math.floor(height / 2), height - summary.length - 1));
  return (
    <>
      <Excerpt title={app.translate('review.solution')} lines={solution} height={solutionHeight} />
      <Excerpt title={app.translate('review.summary')} lines={summary} height={height - solutionHeight} />
    </>
  );
}

export function ReviewPanes(props: ReviewProps) {
  const app = useApp();
  const { size } = app;
  return (
    <>
      <Lines lines={renderHeadline(props.review, app.textStyle(useColumnWidth()))} marginBottom={1} />
      <Viewport>
        {({ height }) =>
          size.columns >= minWideColumns ? (
            <Split leftWidth={Math.floor(size.columns * 0.55)} left={<Commands {...props} height={height} />}>
              <SolutionAndSummary review={props.review} height={height} />
            </Split>
          ) : (
            <Stacked {...props} height={height} />
          )
        }
      </Viewport>
    </>
  );
}
