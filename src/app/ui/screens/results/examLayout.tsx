// The two layouts of the exam report.
import { Box } from 'ink';
import type { ComponentProps } from 'react';
import type { ExamReport, TaskReport } from '#practice/session/index.ts';
import type { ProgressChanges } from '#practice/study/index.ts';
import { useApp } from '../../frame/hooks.ts';
import { List } from '../../frame/list.tsx';
import { isWide, Panel, panelInset } from '../../frame/panel.tsx';
import { bodyHeight } from '../../frame/screen.tsx';
import { Lines, useTextStyle } from '../../frame/text.tsx';
import { type TextStyle, wrapText } from '../../text/textStyle.ts';
import { formatTaskTitle } from '../../text/titles.ts';
import { fitToWidth, widthOf } from '../../text/width.ts';
import { ChangedPanel } from './changed.tsx';
import {
  describeProvenChange,
  listTaskRows,
  renderChangedMap,
  renderChecks,
  renderDomains,
  renderExamEstimate,
  renderLostTasks,
  renderScoreBar,
  renderScoreFigure,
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

/** If the checks do not fit, the last row names the key that shows them all. */
function renderTask(task: TaskReport, height: number, style: TextStyle): string[] {
  const { theme, translations, width } = style;
  const title = wrapText(formatTaskTitle(translations, { id: task.lab, title: task.title }), width).map(theme.strong);
  const lines = [...title, '', ...renderChecks(task, style)];
  const more = translations.format('result.exam.moreLines', { count: lines.length - height + 1 });
  return lines.length > height ? [...lines.slice(0, height - 1), more] : lines;
}

export function WideExamLayout(props: ExamLayoutProps) {
  const app = useApp();
  const { report, changes, selected } = props;
  const side = Math.floor((app.size.columns - 4) / 3);
  const main = app.size.columns - 3 - side;
  const middle = bodyHeight(app.size) - heights.top - heights.bottom;
  const top = { width: side, height: heights.top };
  const renderScore = (style: TextStyle): string[] => [
    ...renderScoreFigure(report, style),
    '',
    ...renderScoreBar(report, style),
  ];
  return (
    <>
      <Box columnGap={1} flexShrink={0}>
        <TextPanel title={app.translate('result.exam.score')} {...top} width={main - side - 1} render={renderScore} />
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
      <Box columnGap={1} flexShrink={0}>
        <Panel title={app.translate('report.tasks')} isFocused width={main} height={middle}>
          <TaskList {...props} />
        </Panel>
        {selected && (
          <TextPanel
            title={app.translate('result.exam.task', { n: selected.n })}
            note={`${selected.earned}/${selected.weight}`}
            {...{ width: side, height: middle }}
            render={(style) => renderTask(selected, middle - panelInset(app.size).rows, style)}
          />
        )}
      </Box>
      <Box columnGap={1} flexShrink={0}>
        <TextPanel
          title={app.translate('result.changed')}
          note={describeProvenChange(changes, app.textStyle(main))}
          {...{ width: main, height: heights.bottom }}
          render={(style) => renderChangedMap(changes, style)}
        />
        <TextPanel
          title={app.translate('report.next')}
          note={app.translate('result.exam.pointsLost')}
          {...{ width: side, height: heights.bottom }}
          render={(style) => renderLostTasks(report, style)}
        />
      </Box>
    </>
  );
}

const minTaskRows = 6;
const maxChangedRows = 5;
const minBarWidth = 20;

export function StackedExamLayout(props: ExamLayoutProps) {
  const app = useApp();
  const { size } = app;
  const { report, changes } = props;
  const style = useTextStyle(2);
  const figure = renderScoreFigure(report, style);
  const textWidth = Math.max(...figure.map(widthOf)) + 3;
  const width = style.width - textWidth;
  const bar = ['', ...(width < minBarWidth ? [] : renderScoreBar(report, { ...style, width }))];
  const spare = bodyHeight(size) - 4 - 2 * panelInset(size).rows - minTaskRows;
  const extra = spare + minTaskRows - report.tasks.length - 1;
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
      <ChangedPanel changes={changes} maxRows={Math.max(extra, Math.min(maxChangedRows, spare))} />
    </>
  );
}
