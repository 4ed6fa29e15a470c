// The home screen: the estimate against the pass mark, today's list, and the map of skills.
import { Box } from 'ink';
import { type ComponentProps, useState } from 'react';
import type { ProgressSnapshot } from '#practice/session/index.ts';
import { rankBySkills, type StudyPlan } from '#practice/study/index.ts';
import type { App, AppScreen } from '../../context.ts';
import { type Action, appAction, closeAction, docsAction, enterAction } from '../../frame/actions.ts';
import { useApp, useKeys } from '../../frame/hooks.ts';
import { Region } from '../../frame/layout.tsx';
import { selectAction } from '../../frame/list.tsx';
import { isWide, panelInset } from '../../frame/panel.tsx';
import { bodyHeight, Screen } from '../../frame/screen.tsx';
import { Lines } from '../../frame/text.tsx';
import { describeDay, describeExamDay, renderStanding } from '../../text/estimate.ts';
import { groupByDomain, type MapSkill } from '../../text/skillMap.ts';
import { hasWideLayout } from '../results/layout.ts';
import { EstimatePanel, renderTimeShortage, showEstimateDetails } from './estimate.tsx';
import { firstStartScreen } from './firstStart.tsx';
import { MapPanel, moveInMap } from './mapPanel.tsx';
import { type HomeRow, listTodayRows } from './rows.ts';
import { SkillPanel, useSkillChoice } from './skillPanel.tsx';
import { readToday } from './today.ts';
import { measureToday, reasonRows, TodayPanel, type TodayProps } from './todayPanel.tsx';

interface HomeContent {
  plan: StudyPlan;
  snapshot: ProgressSnapshot;
  rows: readonly HomeRow[];
}

interface LayoutProps {
  today: Omit<TodayProps, 'height'>;
  map: Omit<ComponentProps<typeof MapPanel>, 'hasLegend'>;
  /** Undefined while Today has the focus. */
  detail: Omit<ComponentProps<typeof SkillPanel>, 'height'> | undefined;
}

type HomeFocus = 'today' | 'map' | 'detail';

const legendRows = 2;
const minDetailRows = 9;
const minTodayRows = 3;
/** The Skills panel with the names of the largest domain. */
const wideMapHeight = 24;
const maxTopHeight = 26;
/** Today grows to fit its titles and skills, if that leaves the estimate this width for its scale. */
const minEstimateWidth = 58;

function WideLayout({ today, map, detail }: LayoutProps) {
  const { size } = useApp();
  const height = Math.min(maxTopHeight, bodyHeight(size) - wideMapHeight);
  const wanted = measureToday(today.rows) + panelInset(size).columns;
  const width = Math.max(
    Math.round((size.columns - 2) * 0.54),
    wanted <= size.columns - 3 - minEstimateWidth ? wanted : 0,
  );
  return (
    <>
      <Box columnGap={1} flexShrink={0}>
        {detail ? (
          <SkillPanel {...detail} {...{ width, height }} />
        ) : (
          <TodayPanel {...today} {...{ width, height }} hasWeek />
        )}
        <EstimatePanel snapshot={today.snapshot} plan={today.plan} width={size.columns - 3 - width} height={height} />
      </Box>
      <MapPanel {...map} hasNames hasLegend />
    </>
  );
}

/** If rows are short, the detail of a skill replaces the estimate and Today, and Today pushes out the legend and the map. */
function StackedLayout({ today, map, detail }: LayoutProps) {
  const app = useApp();
  const { size, theme } = app;
  const { snapshot, plan, rows } = today;
  const [body, inset, style] = [bodyHeight(size), panelInset(size).rows, app.textStyle(size.columns - 4)];
  const note = isWide(size) ? '' : theme.quiet(describeExamDay(plan, style));
  const shortage = size.rows >= 20 ? renderTimeShortage(plan, style) : [];
  const standing = [...renderStanding(snapshot.readiness, plan, note, style), ...shortage];
  const mapHeight = groupByDomain(map.skills).length + inset;
  const spare = body - standing.length - 1 - inset;
  const wanted = Math.max(minTodayRows, rows.length + 1) + reasonRows;
  const hasMap = spare - mapHeight >= minTodayRows;
  const hasLegend = !detail && spare - mapHeight - legendRows >= minTodayRows + reasonRows;
  const room = spare - (hasMap ? mapHeight : 0) - (hasLegend ? legendRows : 0);
  const hasToday = !detail || room - wanted >= minDetailRows + inset;
  const todayRows = Math.min(room, wanted);
  return (
    <>
      {hasToday && (
        <Region
          marginLeft={2}
          marginTop={isWide(size) ? 0 : 1}
          marginBottom={isWide(size) ? 1 : 0}
          onClick={() => showEstimateDetails(app, today)}
        >
          <Lines lines={standing} />
        </Region>
      )}
      {hasToday && <TodayPanel {...today} height={todayRows + inset} />}
      {(hasMap || detail) && <MapPanel {...map} hasLegend={hasLegend} />}
      {detail && <SkillPanel {...detail} height={hasToday ? room - todayRows : body - mapHeight} />}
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

function Home(content: HomeContent) {
  const app = useApp();
  const { plan, snapshot, rows } = content;
  const { skills } = snapshot.readiness;
  const [focus, setFocus] = useState<HomeFocus>('today');
  const [row, setRow] = useState(rows.find(({ isNext }) => isNext));
  const [chosen, setChosen] = useState<MapSkill>();
  const skill = focus === 'today' ? undefined : (chosen ?? findFirstSkill(content));
  const choice = useSkillChoice(snapshot, skill);
  const hasNames = hasWideLayout(app.size);
  useKeys(({ name }) => {
    if (focus === 'map' && skill) setChosen(moveInMap(skills, skill, name, hasNames) ?? skill);
  });
  const openDocs = (): void => app.docs.open(undefined, skill && rankBySkills(app.session.pages.all(), [skill.id])[0]);
  const actions: Action[] = [
    enterAction(() => (choice ? choice.selected : row)?.run(), 'start'),
    ...listFocusActions(focus, setFocus),
    {
      name: 'map.estimate',
      key: 'details',
      priority: skill ? undefined : 7,
      run: () => showEstimateDetails(app, content),
    },
    { name: 'map.day', key: 'review', run: () => app.load('summary') },
    { ...docsAction(openDocs), priority: skill || isWide(app.size) ? 6 : undefined },
    ...(isWide(app.size) ? [appAction(app, 'settings', 4)] : []),
    { ...appAction(app, 'quit', 5), keys: ['ctrl-c', 'ctrl-d'], priority: skill ? undefined : 5 },
  ];
  const selectSkill = (next: MapSkill): void => {
    setChosen(next);
    setFocus('map');
  };
  const layout: LayoutProps = {
    today: { ...content, selected: row, onSelect: setRow, isFocused: focus === 'today' },
    map: { skills, selected: skill, onSelect: selectSkill, isFocused: focus === 'map' },
    detail: choice && { choice, isFocused: focus === 'detail' },
  };
  const style = app.textStyle(app.size.columns);
  const note = isWide(app.size) ? [describeDay(snapshot, style), describeExamDay(plan, style)] : [];
  return (
    <Screen section="home" note={note.filter(Boolean).join(' · ')} actions={actions} about={['help.home']}>
      {hasNames ? <WideLayout {...layout} /> : <StackedLayout {...layout} />}
    </Screen>
  );
}

export function homeScreen(app: App): AppScreen {
  const { progress } = app.session;
  if (progress.isNewUser) return firstStartScreen(app);
  const [plan, snapshot] = [readToday(app), progress.snapshot()];
  const content = { plan, snapshot, rows: listTodayRows(app, plan, snapshot) };
  return { view: () => <Home {...content} /> };
}
