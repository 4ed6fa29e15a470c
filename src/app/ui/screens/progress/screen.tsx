// The Progress screen: readiness by domain and skill, the estimate over time, and the exam dates.
import { Box } from 'ink';
import { useState } from 'react';
import type { ProgressOverview } from '#practice/session/labs/index.ts';
import type { App, AppScreen } from '../../context.ts';
import { enterAction, homeAction } from '../../frame/actions.ts';
import { useApp } from '../../frame/hooks.ts';
import { Split } from '../../frame/layout.tsx';
import { List, selectAction } from '../../frame/list.tsx';
import { bodyHeight, Screen } from '../../frame/screen.tsx';
import { Lines, Rule, useTextStyle } from '../../frame/text.tsx';
import { hasTrend, renderChart } from '../../text/chart.ts';
import { listReadinessRows, renderExamDates, renderOverview } from '../../text/progress.ts';
import { renderEstimate, renderSkillLegend, renderAdvice, sortSkills } from '../../text/readiness.ts';
import { skillScreen } from './skill.tsx';

const chartHeights = { short: 4, page: 7, tall: 10 };
/** A shorter window has the chart only on the details page. */
const minRowsForChart = 22;
const minColumnsForSplit = 140;
const skillsWidth = 78;

function BriefOverview({ overview }: { overview: ProgressOverview }) {
  const { size } = useApp();
  const style = useTextStyle();
  const chartHeight = size.rows < 36 ? chartHeights.short : chartHeights.page;
  return (
    <Box flexDirection="column" flexShrink={0}>
      <Lines lines={renderEstimate(overview.readiness, style)} />
      <Lines lines={renderAdvice(overview.readiness, style)} />
      {size.rows >= minRowsForChart && hasTrend(overview) && (
        <Lines lines={renderChart(overview, chartHeight, style)} />
      )}
      <Lines lines={renderExamDates(overview.plan, style)} />
    </Box>
  );
}

function FullOverview({ overview }: { overview: ProgressOverview }) {
  return (
    <Lines lines={renderOverview(overview, chartHeights.tall, useTextStyle())} height={bodyHeight(useApp().size)} />
  );
}

function Progress({ overview }: { overview: ProgressOverview }) {
  const app = useApp();
  const [selected, setSelected] = useState(sortSkills(overview.readiness.skills)[0]);
  const showDetails = (): void =>
    app.read({
      title: app.translate('progress.title'),
      lines: (width) => ['', ...renderOverview(overview, chartHeights.page, app.textStyle(width))],
    });
  const practice = (): void => selected && app.busy('', () => app.show(skillScreen(app, selected)));
  const actions = [
    enterAction(practice, 'progress.practice'),
    selectAction,
    { name: 'progress.details', letter: 'd', priority: 7, run: showDetails },
    { name: 'menu.settings', letter: 'g', priority: 5, run: () => app.navigate('settings') },
    homeAction(app),
  ];
  const rows = listReadinessRows(overview.readiness, app.textStyle(skillsWidth));
  const list = (
    <>
      <Rule left={app.theme.strong(app.translate('progress.bySkill'))} />
      <Lines lines={renderSkillLegend(app.textStyle(Math.min(skillsWidth, app.size.columns - 2)))} />
      <List columns={['fill', 'right']} rows={rows} selected={selected} onSelect={setSelected} />
    </>
  );
  return (
    <Screen title={app.translate('progress.title')} actions={actions} about={['help.progress']} margin={1}>
      {app.size.columns >= minColumnsForSplit ? (
        <Split leftWidth={skillsWidth} left={list}>
          <FullOverview overview={overview} />
        </Split>
      ) : (
        <>
          <BriefOverview overview={overview} />
          {list}
        </>
      )}
    </Screen>
  );
}

export function progressScreen(app: App): AppScreen {
  const overview = app.session.progress.overview();
  return { view: () => <Progress overview={overview} /> };
}
