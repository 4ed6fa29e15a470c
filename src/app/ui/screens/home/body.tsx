// Divides the rows of the home screen among the figure, the list of the day, the slips and the skills.
import { Box } from 'ink';
import { type ComponentProps, useEffect, useState } from 'react';
import type { DayFact, SkillChange, StudyPlan } from '#practice/progress/study/index.ts';
import type { DailyEstimate, ProgressSnapshot } from '#practice/session/index.ts';
import { useApp } from '../../frame/hooks.ts';
import { isWide, Panel, panelRows } from '../../frame/panel.tsx';
import { bodyHeight } from '../../frame/screen.tsx';
import { Lines } from '../../frame/text.tsx';
import { renderDayFacts } from '../../text/dayFacts.ts';
import { type DayStrip, hasDayStrip } from '../../text/dayStrip.ts';
import { describeExamDay, renderStanding, renderTrend } from '../../text/estimate.ts';
import { nameVerdict } from '../../text/readiness.ts';
import { groupByDomain, type RatedSkill } from '../../text/skillBars.ts';
import type { TextStyle } from '../../text/textStyle.ts';
import { alignLeftRight, widthOf } from '../../text/width.ts';
import { DomainPanel, type SkillSelection } from './domainPanel.tsx';
import { measureSkillList, SkillList } from './skillList.tsx';
import { SkillPanel } from './skillPanel.tsx';
import { SlipPanel } from './slipPanel.tsx';
import { type DayList, measureDayList, renderDayDone, TodayPanel } from './todayPanel.tsx';

export interface HomeContent extends Pick<DayList, 'plan' | 'tomorrow'> {
  snapshot: ProgressSnapshot;
  /** All skills, with today's gains. */
  changes: readonly SkillChange[];
  /** What the day has changed, once its list is done. */
  facts: readonly DayFact[];
}

interface BodyProps {
  content: HomeContent;
  day: DayList;
  slips: Omit<ComponentProps<typeof SlipPanel>, 'gap'>;
  selection: SkillSelection;
}

interface SkillsBodyProps {
  content: HomeContent;
  selection: SkillSelection & { selected: RatedSkill };
  detail: Pick<ComponentProps<typeof SkillPanel>, 'choice' | 'isFocused' | 'onFocus'>;
}

const figureRows = 3;
const minListHeight = panelRows + 3;
const skillListWidth = 64;
const trendWidth = 44;
const maxTrendRows = 10;

/** Empty at first, because estimating the earlier days would delay the first frame. */
function useHistory(snapshot: ProgressSnapshot, hasTrend: boolean): DailyEstimate[] {
  const [history, setHistory] = useState<DailyEstimate[]>([]);
  useEffect(() => {
    if (!hasTrend || nameVerdict(snapshot.readiness) === 'early') return undefined;
    const timer = setTimeout(() => setHistory(snapshot.listHistory()));
    return () => clearTimeout(timer);
  }, [snapshot, hasTrend]);
  return hasTrend ? history : [];
}

/** A past day is done if it has practice, as in the streak. */
function buildDayStrip({ plan, snapshot: { today, practiceDays }, tomorrow }: HomeContent): DayStrip | undefined {
  const past = [today - 2, today - 1].filter((day) => practiceDays.includes(day));
  return hasDayStrip(plan) ? { plan, doneDays: tomorrow ? [...past, today] : past } : undefined;
}

/** The header of a narrow window has no room for the days that are left, so they go above the figure or beside it. */
function addDaysLeft(top: readonly string[], plan: StudyPlan, style: TextStyle): string[] {
  const text = describeExamDay(plan, style);
  const y = text ? top.findIndex((line) => widthOf(line + text) + 2 <= style.width) : -1;
  return top.map((line, i) => (i === y ? alignLeftRight(line, style.theme.quiet(text), style.width) : line));
}

/** The longest form that leaves the list its rows. */
function chooseTop(
  figure: readonly string[],
  notes: readonly string[],
  room: { needed: number; list: number },
): string[] {
  const roomy = ['', ...figure, ...(notes.length > 0 ? ['', ...notes] : [])];
  const tight = ['', ...figure, ...notes];
  return roomy.length <= room.needed ? roomy : tight.length <= room.list ? tight : tight.slice(1);
}

const measureBars = ({ skills }: SkillSelection): number => panelRows + groupByDomain(skills).length;

/** If rows are short, the list of the day pushes out the bars. */
export function HomeBody({ content, day, slips, selection }: BodyProps) {
  const app = useApp();
  const { size } = app;
  const hasTrend = size.columns >= 160 && size.rows >= 45;
  const { readiness, coursePosition } = content.snapshot;
  const history = useHistory(content.snapshot, hasTrend);
  const body = bodyHeight(size) - 1;
  const style = app.textStyle(size.columns - 4);
  const list = measureDayList(day);
  const slipHeight = slips.slips.length > 0 ? panelRows + slips.slips.length : 0;
  const hasBars = body - figureRows - slipHeight - measureBars(selection) >= minListHeight;
  const free = body - slipHeight - (hasBars ? measureBars(selection) : 0);

  const notes = day.tomorrow ? [...renderDayDone(day.plan, style), ...renderDayFacts(content.facts, style)] : [];
  const strip = buildDayStrip(content);
  const top = chooseTop(renderStanding({ readiness, coursePosition, strip }, style), notes, {
    needed: free - list.needed - day.finished.length,
    list: free - list.list,
  }).slice(0, Math.max(figureRows, free - minListHeight));

  const left = free - top.length;
  // The blank row above the footer gives way to the last row of the list.
  const room = left < (day.finished.length > 0 ? list.needed + day.finished.length : list.list) ? left + 1 : left;
  const gaps = slipHeight > 0 ? 2 : 1;
  const trendHeight = hasTrend ? Math.min(room - gaps, panelRows + maxTrendRows + 1) : 0;
  const wanted = Math.max(list.full + day.finished.length, trendHeight);
  const gap = isWide(size) && room - gaps >= Math.min(wanted, list.full) ? 1 : 0;
  const height = Math.min(room - gap * gaps, wanted);
  const trend = renderTrend(history, Math.min(maxTrendRows, height - panelRows - 1), app.textStyle(trendWidth));
  const width = size.columns - 2 - (trend.length > 0 ? trendWidth + 3 : 0);

  return (
    <>
      <Lines lines={isWide(size) || strip ? top : addDaysLeft(top, day.plan, style)} marginLeft={2} />
      <Box columnGap={3} flexShrink={0}>
        <TodayPanel day={day} width={width} height={height} isFocused={!slips.selected} />
        {trend.length > 0 && (
          <Panel title={app.translate('estimate.trend')} width={trendWidth} gaps={[1, 1]}>
            <Lines lines={trend} />
          </Panel>
        )}
      </Box>
      {slipHeight > 0 && <SlipPanel {...slips} gap={gap} />}
      {hasBars && <DomainPanel {...selection} gap={gap} />}
    </>
  );
}

/**
 * The skills of a domain, and the exercises of one. Unless the window is wide, it shows only the one with the focus. The
 * figure, and then the bars, stay if there are rows for them.
 */
export function SkillsBody({ content, selection, detail }: SkillsBodyProps) {
  const app = useApp();
  const { size } = app;
  const style = app.textStyle(size.columns - 4);
  const top = ['', ...renderStanding(content.snapshot, style)];
  const height = Math.min(bodyHeight(size), measureSkillList(selection));
  const hasTop = bodyHeight(size) - height >= top.length;
  const hasBars = bodyHeight(size) - height - top.length > measureBars(selection);

  const hasBoth = isWide(size);
  const listWidth = hasBoth ? Math.min(skillListWidth, Math.floor(size.columns * 0.45)) : size.columns - 2;
  const detailWidth = hasBoth ? size.columns - 2 - listWidth - 3 : listWidth;

  return (
    <>
      {hasTop && <Lines lines={hasBoth ? top : addDaysLeft(top, content.plan, style)} marginLeft={2} />}
      <Box columnGap={3} flexShrink={0}>
        {(hasBoth || !detail.isFocused) && (
          <SkillList {...selection} isFocused={!detail.isFocused} width={listWidth} height={height} />
        )}
        {(hasBoth || detail.isFocused) && <SkillPanel {...detail} width={detailWidth} height={height} />}
      </Box>
      {hasBars && <DomainPanel {...selection} gap={1} />}
    </>
  );
}
