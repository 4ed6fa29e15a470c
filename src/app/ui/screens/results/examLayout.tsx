// The two layouts of the exam report.
import { Box } from 'ink';
import type { ComponentProps } from 'react';
import type { ExamReport, TaskReport } from '#practice/session/index.ts';
import type { ProgressChanges } from '#practice/study/index.ts';
import { useApp } from '../../frame/hooks.ts';
import { Column } from '../../frame/layout.tsx';
import { List } from '../../frame/list.tsx';
import { isWide, Panel, panelInset } from '../../frame/panel.tsx';
import { bodyHeight } from '../../frame/screen.tsx';
import { Lines, useTextStyle } from '../../frame/text.tsx';
import type { TextStyle } from '../../text/textStyle.ts';
import { fitToWidth, widthOf } from '../../text/width.ts';
import { ChangedPanel } from './changed.tsx';
import {
  describeProvenChange,
  listTaskRows,
  renderChangedMap,
  renderDomains,
  renderExamEstimate,
  renderLostTasks,
  renderScoreBar,
  renderScoreFigure,
  renderTaskDetail,
} from './examText.ts';

interface ExamLayoutProps {
  report: ExamReport;
  changes: ProgressChanges;
  selected: TaskReport | undefined;
  onSelect(task: TaskReport): void;
}

type TextPanelProps = ComponentProps<typeof Panel> & {
  width: number;
  height: number;
  render(style: TextStyle): string[];
};

function TextPanel({ render, ...panel }: TextPanelProps) {
  const app = useApp();
  const inset = panelInset(app.size);
  return (
    <Panel {...panel}>
      <Lines lines={render(app.textStyle(panel.width - inset.columns))} height={panel.height - inset.rows} />
    </Panel>
  );
}

const TaskList = ({ report, selected, onSelect }: ExamLayoutProps) => (
  <List {...listTaskRows(report.tasks, useTextStyle())} selected={selected} onSelect={onSelect} />
);

const heights = { top: 10, bottom: 9 };

function TaskPanel({ task, width, height }: { task: TaskReport; width: number; height: number }) {
  const app = useApp();
  return (
    <TextPanel
      title={app.translate('result.exam.task', { n: task.n })}
      note={app.translate('report.task.points', { earned: task.earned, weight: task.weight })}
      {...{ width, height }}
      render={(style) => renderTaskDetail(task, style, height - panelInset(app.size).rows)}
    />
  );
}

/** The tasks and the map on the left, and on the right the selected task, which takes the rows below if it needs them. */
function TaskColumns(props: ExamLayoutProps) {
  const app = useApp();
  const { report, changes, selected } = props;
  const inset = panelInset(app.size);
  const side = Math.round(app.size.columns * 0.4);
  const main = app.size.columns - 3 - side;
  const height = bodyHeight(app.size) - heights.top;
  const middle = height - heights.bottom;
  const sideStyle = app.textStyle(side - inset.columns);
  const lost = renderLostTasks(report, sideStyle);
  const hasLost = lost.length > 0 && !(selected && renderTaskDetail(selected, sideStyle).length > middle - inset.rows);
  return (
    <Box columnGap={1} flexShrink={0}>
      <Column width={main}>
        <Panel title={app.translate('report.tasks')} isFocused height={middle}>
          <TaskList {...props} />
        </Panel>
        <TextPanel
          title={app.translate('result.changed')}
          note={describeProvenChange(changes, sideStyle)}
          {...{ width: main, height: heights.bottom }}
          render={(style) => renderChangedMap(changes, style)}
        />
      </Column>
      <Column width={side}>
        {selected && <TaskPanel task={selected} width={side} height={hasLost ? middle : height} />}
        {hasLost && (
          <TextPanel
            title={app.translate('report.next')}
            note={app.translate('result.exam.pointsLost')}
            {...{ width: side, height: heights.bottom }}
            render={() => lost}
          />
        )}
      </Column>
    </Box>
  );
}

export function WideExamLayout(props: ExamLayoutProps) {
  const app = useApp();
  const { report, changes } = props;
  const third = Math.floor((app.size.columns - 4) / 3);
  const top = { width: third, height: heights.top };
  const renderScore = (style: TextStyle): string[] => [
    ...renderScoreFigure(report, style),
    '',
    ...renderScoreBar(report, style),
  ];
  return (
    <>
      <Box columnGap={1} flexShrink={0}>
        <TextPanel
          title={app.translate('result.exam.score')}
          {...top}
          width={app.size.columns - 4 - 2 * third}
          render={renderScore}
        />
        <TextPanel
          title={app.translate('estimate.title')}
          {...top}
          render={(style) => renderExamEstimate(report, changes, style)}
        />
        <TextPanel
          title={app.translate('result.exam.domains')}
          {...top}
          render={(style) => renderDomains(report, style)}
        />
      </Box>
      <TaskColumns {...props} />
    </>
  );
}

const minTaskRows = 6;
const maxChangedRows = 5;
const minBarWidth = 20;
const minDetailRows = 5;

export function StackedExamLayout(props: ExamLayoutProps) {
  const app = useApp();
  const { size } = app;
  const { report, changes, selected } = props;
  const style = useTextStyle(2);
  const figure = renderScoreFigure(report, style);
  const textWidth = Math.max(...figure.map(widthOf)) + 3;
  const width = style.width - textWidth;
  const bar = ['', ...(width < minBarWidth ? [] : renderScoreBar(report, { ...style, width }))];
  const spare = bodyHeight(size) - 4 - 2 * panelInset(size).rows - minTaskRows;
  const extra = spare + minTaskRows - report.tasks.length - 1;
  // The list of a short exam leaves room for the selected task.
  const detailHeight = extra - maxChangedRows + 1;
  const hasDetail = selected && detailHeight - panelInset(size).rows >= minDetailRows;
  return (
    <>
      <Lines
        lines={figure.map((row, y) => fitToWidth(row, textWidth) + (bar[y] ?? ''))}
        marginLeft={2}
        marginTop={isWide(size) ? 0 : 1}
        marginBottom={isWide(size) ? 1 : 0}
      />
      <Panel
        title={app.translate('report.tasks')}
        note={app.translate('result.exam.taskCount', { count: report.tasks.length })}
        isFocused
        fills
      >
        <TaskList {...props} />
      </Panel>
      {hasDetail && <TaskPanel task={selected} width={size.columns - 2} height={detailHeight} />}
      <ChangedPanel
        changes={changes}
        maxRows={hasDetail ? extra - detailHeight : Math.max(extra, Math.min(maxChangedRows, spare))}
      />
    </>
  );
}
