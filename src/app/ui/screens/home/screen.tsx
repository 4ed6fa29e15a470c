// The home screen: today's list, readiness and the main menu. The first start asks about experience instead.
import { Box } from 'ink';
import { useState } from 'react';
import { experienceLevels, type Readiness, type StudyPlan } from '#practice/study/index.ts';
import type { App, AppScreen } from '../../context.ts';
import { actionLabel, docsAction, enterAction } from '../../frame/actions.ts';
import { useApp, useKeys } from '../../frame/hooks.ts';
import { moveSelection, selectAction } from '../../frame/list.tsx';
import { bodyHeight, Panel } from '../../frame/screen.tsx';
import { fitToWidth } from '../../text/width.ts';
import { firstStartScreen } from '../settings/screen.tsx';
import { describeItem, formatItemRow, formatRowLabel } from './itemText.ts';
import { buildMenu, type HomeMenuItem } from './menu.ts';
import { isToDo, openPlanItem, readToday } from './today.ts';
import { FirstQuestion, type HomeEntry, type HomeRow, MainMenu, ReadinessSection, TodaySection } from './view.tsx';

interface HomeContent {
  /** Undefined on the first start, when `choices` are the answers to the question about experience. */
  study?: { readiness: Readiness; plan: StudyPlan };
  choices: readonly HomeRow[];
  initial: HomeRow | undefined;
}

function readFirstQuestion(app: App): HomeContent {
  const choices = experienceLevels.map((experience) => ({
    text:
      app.theme.strong(fitToWidth(app.translate(`home.experience.${experience}.label`), 22)) +
      app.translate(`home.experience.${experience}.about`),
    about: '',
    run: () => app.show(firstStartScreen(app, experience)),
  }));
  return { choices, initial: choices[0] };
}

/** `resume` continues the work in progress. It gets a row of its own unless that work is on the list. */
function readStudy(app: App, plan: StudyPlan, resume: HomeMenuItem | undefined): HomeContent {
  const { items } = plan;
  const rows = items.map(
    (item): HomeRow => ({
      ...formatItemRow(app, item),
      about: describeItem(app, item) + (item.target ? ` ${app.translate('home.target', { count: item.target })}` : ''),
      run: () => openPlanItem(app, item),
    }),
  );
  const inProgress = rows[items.findIndex(({ cause }) => cause.kind === 'in-progress')];
  const other = resume && !inProgress ? [resume] : [];
  const resumeRows = other.map((item) => ({
    text: formatRowLabel(app, app.theme.accent('▸'), actionLabel(item, app.deps.translations)) + item.about,
    about: app.translate('home.causes.in-progress'),
    run: item.run,
  }));
  const summary = {
    text: formatRowLabel(app, ' ', app.translate('home.kinds.summary')) + app.translate('home.summary'),
    about: app.translate(items.some(isToDo) ? 'home.summarySoFar' : 'home.summaryReady'),
    run: () => app.load('summary'),
  };
  return {
    study: { readiness: app.session.progress.readiness(), plan },
    choices: [...resumeRows, ...rows, summary],
    initial: resumeRows[0] ?? inProgress ?? rows[items.findIndex(isToDo)] ?? summary,
  };
}

function Home({ study, choices, initial, menu }: HomeContent & { menu: readonly HomeMenuItem[] }) {
  const app = useApp();
  const [selected, setSelected] = useState<HomeEntry | undefined>(initial);
  useKeys((key) => {
    const name = key.text === 'j' ? 'down' : key.text === 'k' ? 'up' : key.name;
    const step = name === 'right' ? 'down' : name === 'left' ? 'up' : name;
    if (/^[1-9]$/.test(key.text)) menu[Number(key.text) - 1]?.run();
    else
      setSelected(
        moveSelection([...choices, ...menu], selected, { ...key, name: step }, bodyHeight(app.size)) ?? selected,
      );
  });
  const actions = [
    enterAction(() => selected?.run()),
    selectAction,
    ...menu,
    docsAction(() => app.docs.open()),
    { name: 'quit', letter: 'q', keys: ['q', 'ctrl-c', 'ctrl-d', 'f10'], priority: 8, run: () => app.quit() },
  ];
  const daysLeft = study?.plan.daysLeft ?? null;
  const note =
    daysLeft === null ? '' : app.translate(daysLeft === 0 ? 'home.examToday' : 'home.examIn', { count: daysLeft });
  const isCompact = app.size.rows < (study ? 36 : 22);
  // Blank rows are left out if the list needs the room, and those between the sections last.
  const spare = app.size.rows - choices.length - (isCompact || !study ? 17 : 33);
  const gap = spare >= 0 ? 1 : 0;
  return (
    <Panel title="cka-lab" note={note} actions={actions} about={['help.home']} hasPrompt>
      <Box flexDirection="column" marginTop={gap} rowGap={spare >= -2 ? 1 : 0}>
        {study && <TodaySection plan={study.plan} rows={choices} selected={selected} gap={gap} />}
        {study ? <ReadinessSection {...study} /> : <FirstQuestion rows={choices} selected={selected} />}
        <MainMenu items={menu} selected={selected} isCompact={isCompact} />
      </Box>
    </Panel>
  );
}

export function homeScreen(app: App): AppScreen {
  const plan = readToday(app);
  const menu = buildMenu(app, plan);
  const resume = menu.find(({ name }) => name === 'continue');
  const content = app.session.progress.isNewUser ? readFirstQuestion(app) : readStudy(app, plan, resume);
  return { view: () => <Home {...content} menu={menu} /> };
}
