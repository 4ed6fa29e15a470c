// Divides the rows of Home among the figure, the gains, the list of the day, the slips, and the skills or the course.
import { Box } from 'ink';
import { type ComponentProps, useEffect, useState } from 'react';
import type { TutorialStanding } from '#practice/progress/study/index.ts';
import type { DailyEstimate, ProgressSnapshot } from '#practice/session/index.ts';
import type { TerminalSize } from '../../context.ts';
import { useApp } from '../../frame/hooks.ts';
import { isWide, Panel, panelRows } from '../../frame/panel.tsx';
import { bodyHeight } from '../../frame/screen.tsx';
import { Lines } from '../../frame/text.tsx';
import { type DayEnd, renderTrend } from '../../text/estimate.ts';
import { nameVerdict } from '../../text/readiness.ts';
import { groupByDomain, type RatedSkill } from '../../text/skillBars.ts';
import { CoursePanel } from './coursePanel.tsx';
import { DomainPanel, type SkillSelection } from './domainPanel.tsx';
import { type DayGains, GainPanel, measureGainPanel } from './gainPanel.tsx';
import { measureSkillList, SkillList } from './skillList.tsx';
import { SkillPanel } from './skillPanel.tsx';
import { SlipPanel } from './slipPanel.tsx';
import { type DayList, measureDayList, TodayPanel } from './todayPanel.tsx';
import { addDaysLeft, type HomeTop, renderTop } from './top.ts';

export interface HomeContent extends Pick<DayList, 'plan' | 'tomorrow'> {
  snapshot: ProgressSnapshot;
  /** Set while a beginner has tutorials left. */
  course: readonly TutorialStanding[] | undefined;
  /** Set once today's list is done, or nearly so. */
  dayGains: DayGains | undefined;
  /** Set once today's list is done. */
  dayEnd: DayEnd | undefined;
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

const hasTrend = ({ columns, rows }: TerminalSize): boolean => columns >= 160 && rows >= 45;

/** Empty at first, because estimating the earlier days would delay the first frame. */
function useHistory(snapshot: ProgressSnapshot, isShown: boolean): DailyEstimate[] {
  const [history, setHistory] = useState<DailyEstimate[]>([]);
  useEffect(() => {
    if (!isShown || nameVerdict(snapshot.readiness) === 'early') return undefined;
    const timer = setTimeout(() => setHistory(snapshot.listHistory()));
    return () => clearTimeout(timer);
  }, [snapshot, isShown]);
  return isShown ? history : [];
}

/** Unless a row is spare, `below` covers the blank row above the next panel. */
const Top = ({ lines, below, hasSpareRow }: HomeTop & { hasSpareRow?: boolean }) => (
  <Lines lines={[...lines, below]} marginLeft={2} marginBottom={below && hasSpareRow ? 0 : -1} />
);

const measureBars = ({ skills }: SkillSelection): number => panelRows + groupByDomain(skills).length;

/**
 * Divides the rows that the top leaves. If they are short, the list of the day and the gains push out the bars, or the
 * course in their place.
 */
function divideRows(size: TerminalSize, figure: number, { content, day, slips, selection }: BodyProps) {
  const list = measureDayList(day);
  const minList = Math.min(minListHeight, list.list);
  const slipHeight = slips.slips.length > 0 ? panelRows + slips.slips.length : 0;
  const allGains = content.dayGains ? measureGainPanel(content.dayGains) : 0;
  const body = bodyHeight(size) - 1 - slipHeight;
  const listBesideBars = content.dayGains ? list.list : minListHeight;
  const hasBars = body - figure - allGains - measureBars(selection) >= listBesideBars;
  const free = body - (hasBars ? measureBars(selection) : 0);

  const hasMargin = free - figure - Math.min(allGains, panelRows + 1) > list.list;
  const top = Math.min(figure + Number(hasMargin), Math.max(figureRows, free - minList));
  // The blank row above the footer gives way to the last row of a list.
  const needed = allGains + (day.finished.length > 0 ? list.needed + day.finished.length : list.list);
  const left = free - top + Number(free - top < needed);
  const gainRoom = Math.min(allGains, left - list.list);
  const gains = gainRoom > panelRows ? gainRoom : 0;

  const room = left - gains;
  const otherPanels = Number(gains > 0) + Number(slipHeight > 0) + Number(hasBars);
  const gaps = otherPanels + Number(day.tomorrow !== undefined);
  const trendHeight = hasTrend(size) ? Math.min(room - gaps, panelRows + maxTrendRows + 1) : 0;
  const wanted = Math.max(list.full + day.finished.length, trendHeight);
  const gap = isWide(size) && room - gaps >= Math.min(wanted, list.full) ? 1 : 0;
  const listRoom = room - gap * otherPanels;
  const height = Math.min(listRoom, wanted + (day.tomorrow ? gap : 0));
  return { hasMargin, top, gains, height, gap, hasBars, spare: listRoom - height };
}

export function HomeBody(props: BodyProps) {
  const { content, day, slips, selection } = props;
  const app = useApp();
  const { size } = app;
  const history = useHistory(content.snapshot, hasTrend(size));
  const { lines, below } = renderTop(app, content);
  const { hasMargin, top, gains, height, gap, hasBars, spare } = divideRows(size, lines.length, props);
  const trend = renderTrend(history, Math.min(maxTrendRows, height - panelRows - 1), app.textStyle(trendWidth));
  const { course, dayGains, snapshot } = content;
  const courseHeight = measureBars(selection) + Math.max(0, spare - Number(below !== ''));
  const width = size.columns - 2 - (trend.length > 0 ? trendWidth + 3 : 0);

  return (
    <>
      <Top
        lines={addDaysLeft(app, (hasMargin ? ['', ...lines] : lines).slice(0, top), content)}
        below={below}
        hasSpareRow={spare > 0}
      />
      {gains > 0 && dayGains && <GainPanel {...dayGains} height={gains} gap={gap} />}
      <Box columnGap={3} flexShrink={0}>
        <TodayPanel day={day} width={width} height={height} isFocused={!slips.selected} />
        {trend.length > 0 && (
          <Panel title={app.translate('estimate.trend')} width={trendWidth} gaps={[1, 1]}>
            <Lines lines={trend} />
          </Panel>
        )}
      </Box>
      {slips.slips.length > 0 && <SlipPanel {...slips} gap={gap} />}
      {hasBars && course && <CoursePanel course={course} today={snapshot.today} height={courseHeight} gap={gap} />}
      {hasBars && !course && <DomainPanel {...selection} gap={gap} />}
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
  const { lines, below } = renderTop(app, content);
  const top = ['', ...lines];
  const height = Math.min(bodyHeight(size), measureSkillList(selection));
  const hasTop = bodyHeight(size) - height >= top.length;
  const hasBars = bodyHeight(size) - height - top.length > measureBars(selection);

  const hasBoth = isWide(size);
  const listWidth = hasBoth ? Math.min(skillListWidth, Math.floor(size.columns * 0.45)) : size.columns - 2;
  const detailWidth = hasBoth ? size.columns - 2 - listWidth - 3 : listWidth;

  return (
    <>
      {hasTop && <Top lines={addDaysLeft(app, top, content)} below={below} />}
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
