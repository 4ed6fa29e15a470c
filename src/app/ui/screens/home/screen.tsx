// The home screen: one figure with its evidence, the list of the day, and the map of skills.
import { Box } from 'ink';
import { type ComponentProps, useEffect, useState } from 'react';
import type { DailyEstimate, ProgressSnapshot } from '#practice/session/index.ts';
import type { ExamDomain } from '#practice/labs/index.ts';
import { type Readiness, rankBySkills } from '#practice/progress/study/index.ts';
import type { App, AppScreen } from '../../context.ts';
import { type Action, appAction, closeAction, docsAction, enterAction } from '../../frame/actions.ts';
import { useApp, useKeys } from '../../frame/hooks.ts';
import { selectAction } from '../../frame/list.tsx';
import { isWide, Panel, panelRows } from '../../frame/panel.tsx';
import { bodyHeight, Screen } from '../../frame/screen.tsx';
import { Lines } from '../../frame/text.tsx';
import { describeDay, describeExamDay, renderStanding, renderTrend, type Standing } from '../../text/estimate.ts';
import { nameVerdict } from '../../text/readiness.ts';
import type { MapSkill } from '../../text/skillMap.ts';
import { firstStartScreen } from './firstStart.tsx';
import { MapPanel, measureMapRows, moveInMap } from './mapPanel.tsx';
import { SkillPanel, useSkillChoice } from './skillPanel.tsx';
import { isToDo, readToday } from './today.ts';
import { type DayList, measureDayList, renderDayDone, TodayPanel, useDayList } from './todayPanel.tsx';

interface HomeContent extends Pick<DayList, 'plan' | 'tomorrow'> {
  snapshot: ProgressSnapshot;
  standing: Standing;
}

interface BodyProps {
  content: HomeContent;
  day: DayList;
  map: Omit<ComponentProps<typeof MapPanel>, 'gap'>;
  /** Undefined while the list of the day has the focus. */
  detail: Pick<ComponentProps<typeof SkillPanel>, 'choice' | 'isFocused'> | undefined;
}

type HomeFocus = 'today' | 'map' | 'detail';

const minListHeight = panelRows + 3;
const minDetailHeight = panelRows + 7;
const trendWidth = 44;
const daysPerWeek = 7;

/** Undefined at first, because estimating the earlier days would delay the first frame. */
function usePastEstimates(snapshot: ProgressSnapshot, hasTrend: boolean) {
  const [past, setPast] = useState<{ history: DailyEstimate[]; before: number | null }>();
  useEffect(() => {
    if (nameVerdict(snapshot.readiness) === 'early') return undefined;
    const timer = setTimeout(() =>
      setPast({ history: hasTrend ? snapshot.listHistory() : [], before: snapshot.expectedAfter(daysPerWeek) }),
    );
    return () => clearTimeout(timer);
  }, [snapshot, hasTrend]);
  return past;
}

/** If rows are short, the detail of a skill replaces the figure, and the list of the day pushes out the map. */
function HomeBody({ content, day, map, detail }: BodyProps) {
  const app = useApp();
  const { size } = app;
  const { history = [], before } = usePastEstimates(content.snapshot, map.hasNames) ?? {};
  const [body, style] = [bodyHeight(size) - 1, app.textStyle(size.columns - 4)];
  const top = [
    '',
    ...renderStanding({ ...content.standing, before }, style),
    ...(day.tomorrow ? renderDayDone(day.plan, style) : []),
  ].slice(0, Math.max(4, body - minListHeight));
  const mapHeight = panelRows + measureMapRows(map.skills, map.hasNames);
  const hasMap = detail !== undefined || body - top.length - mapHeight >= minListHeight;
  const hasTop = !detail || body - top.length - mapHeight >= minDetailHeight;
  const room = body - (hasTop ? top.length : 0) - (hasMap ? mapHeight : 0);
  const wanted = Math.max(measureDayList(day), map.hasNames ? room - 2 : minDetailHeight);
  const gap = isWide(size) && room > wanted - 2 ? 1 : 0;
  const height = Math.min(room - gap, detail && !hasTop ? room : wanted);
  const trend = renderTrend(history, Math.min(10, height - panelRows - 1), app.textStyle(trendWidth));
  const width = size.columns - 2 - (trend.length > 0 ? trendWidth + 3 : 0);
  return (
    <>
      {hasTop && <Lines lines={top} marginLeft={2} />}
      <Box columnGap={3} flexShrink={0}>
        {detail ? (
          <SkillPanel {...detail} {...{ width, height }} />
        ) : (
          <TodayPanel {...{ day, width, height }} isFocused />
        )}
        {trend.length > 0 && (
          <Panel title={app.translate('estimate.trend')} width={trendWidth} gaps={[1, 1]}>
            <Lines lines={trend} />
          </Panel>
        )}
      </Box>
      {hasMap && <MapPanel {...map} gap={gap} />}
    </>
  );
}

function listFocusActions(focus: HomeFocus, setFocus: (focus: HomeFocus) => void): Action[] {
  const tab = (name: string, to: HomeFocus): Action => ({ name, keys: ['tab'], priority: 8, run: () => setFocus(to) });
  const select = { ...selectAction, priority: 8 };
  if (focus === 'today') return [select, tab('map.skills', 'map')];
  const move =
    focus === 'map'
      ? [{ name: 'map.move', keyLabel: '←↑↓→', priority: 8 }, tab('map.list', 'detail')]
      : [select, tab('map.today', 'today')];
  return [...move, closeAction(() => setFocus('today'))];
}

/** The first skill of today's next item, so that the map opens where the user is working. */
function findFirstSkill({ plan, snapshot }: HomeContent): MapSkill | undefined {
  const { skills } = snapshot.readiness;
  const [id] = plan.items.filter(({ reason }) => reason !== 'done').flatMap((item) => snapshot.listSkillsOf(item));
  return skills.find((skill) => skill.id === id) ?? skills[0];
}

function findWeakestDomain(readiness: Readiness): ExamDomain | undefined {
  const gainOf = ({ weight, expected }: Readiness['domains'][number]): number => weight - (expected ?? 0);
  const [weakest] = readiness.domains.toSorted((a, b) => gainOf(b) - gainOf(a));
  return nameVerdict(readiness) === 'early' ? undefined : weakest?.domain;
}

function Home({ content }: { content: HomeContent }) {
  const app = useApp();
  const { plan, tomorrow, snapshot } = content;
  const { skills } = snapshot.readiness;
  const [focus, setFocus] = useState<HomeFocus>('today');
  const [chosen, setChosen] = useState<MapSkill>();
  const day = useDayList(plan, tomorrow);
  const skill = focus === 'today' ? undefined : (chosen ?? findFirstSkill(content));
  const choice = useSkillChoice(snapshot, skill);
  const hasNames = app.size.columns >= 160 && app.size.rows >= 45;
  useKeys(({ name }) => {
    if (focus === 'map' && skill) setChosen(moveInMap(skills, skill, name, hasNames) ?? skill);
  });
  const openDocs = (): void => app.docs.open(undefined, skill && rankBySkills(app.session.pages.all(), [skill.id])[0]);
  const isEarly = tomorrow && !choice && day.selected?.mark !== 'current';
  const actions: Action[] = [
    enterAction(() => (choice ?? day).selected?.run(), isEarly ? 'startEarly' : 'start'),
    ...listFocusActions(focus, setFocus),
    { ...docsAction(openDocs), priority: skill || isWide(app.size) ? 6 : undefined },
    { ...appAction(app, 'quit', 5), keys: ['ctrl-c', 'ctrl-d'], priority: skill ? undefined : 5 },
  ];
  const onSelect = (next: MapSkill): void => {
    setChosen(next);
    setFocus('map');
  };
  const map = {
    skills,
    selected: skill,
    onSelect,
    isFocused: focus === 'map',
    hasNames,
    weakest: findWeakestDomain(snapshot.readiness),
  };
  const style = app.textStyle(app.size.columns);
  const note = isWide(app.size) ? [describeDay(snapshot, style), describeExamDay(plan, style)] : [];
  return (
    <Screen section="home" note={note.filter(Boolean).join(' · ')} actions={actions} about={['help.home']}>
      <HomeBody {...{ content, day, map }} detail={choice && { choice, isFocused: focus === 'detail' }} />
    </Screen>
  );
}

export function homeScreen(app: App): AppScreen {
  const { progress } = app.session;
  if (progress.isNewUser) return firstStartScreen(app);
  const [plan, snapshot] = [readToday(app), progress.snapshot()];
  const { readiness, today } = snapshot;
  const standing = { readiness, today, evidence: snapshot.listEvidence(), skills: snapshot.listTodaysChanges() };
  const content = {
    plan,
    snapshot,
    standing,
    tomorrow: plan.items.some(isToDo) ? undefined : progress.tomorrow().items,
  };
  return { view: () => <Home content={content} /> };
}
