// The home screen: one figure, the list of the day, the slips that recur, and the skills or the course.

import { useMemo, useState } from 'react';
import { isDayEnding, type RecurringSlip, rankBySkills, type StudyPlan } from '#practice/progress/study/index.ts';
import type { LossView, ProgressSnapshot } from '#practice/session/index.ts';
import type { App, AppScreen, TerminalSize } from '../../context.ts';
import { type Action, appAction, closeAction, docsAction, enterAction } from '../../frame/actions.ts';
import { useApp, useKeys } from '../../frame/hooks.ts';
import { selectAction } from '../../frame/list.tsx';
import { isWide } from '../../frame/panel.tsx';
import { Screen } from '../../frame/screen.tsx';
import { countDays, describeExamDay } from '../../text/estimate.ts';
import type { RatedSkill } from '../../text/skillBars.ts';
import { openTutorialPage } from '../docs/overlay.ts';
import { completeInBackground } from '../results/background.ts';
import { HomeBody, type HomeContent, SkillsBody } from './body.tsx';
import { firstStartScreen } from './firstStart.tsx';
import { findRepairsRow } from './repairsRow.ts';
import { type HomeRow, toLossRow } from './rows.ts';
import { useSkillChoice } from './skillPanel.tsx';
import { showSlip } from './slipPanel.tsx';
import { isLeft, isToDo, isUnsolved, readToday } from './today.ts';
import { type DayList, useDayList } from './todayPanel.tsx';

type HomeFocus = 'today' | 'skills' | 'detail';

const countSlipRows = ({ rows }: TerminalSize): number => (rows > 24 ? 3 : rows >= 18 ? 2 : 0);

/** The arrow keys continue from the end of the day's list into the slips, and back. */
function useSlipChoice({ snapshot, plan }: HomeContent, today: DayList, isFocused: boolean) {
  const app = useApp();
  const [chosen, onSelect] = useState<RecurringSlip>();
  const slips = snapshot.slips.slice(0, countSlipRows(app.size));
  const selected = isFocused ? slips.find((slip) => slip === chosen) : undefined;
  useKeys(({ name }) => {
    const isAtEnd = isFocused && !selected && today.selected === today.rows.at(-1);
    if (isAtEnd && (name === 'down' || name === 'ctrl-n')) onSelect(slips[0]);
    else if (selected === slips[0] && (name === 'up' || name === 'ctrl-p')) onSelect(undefined);
  });
  const select: DayList['select'] = (row) => {
    onSelect(undefined);
    today.select(row);
  };
  return {
    day: { ...today, select },
    slips: { slips, selected, onSelect, showsHabits: plan.daysLeft !== null && plan.daysLeft <= 1 },
  };
}

/** Enter starts `loss`, the selected row of the list of skills, if it is not waiting for its day. */
function listFocusActions(focus: HomeFocus, setFocus: (focus: HomeFocus) => void, loss: HomeRow | undefined): Action[] {
  const tab = (name: string, to: HomeFocus): Action => ({ name, keys: ['tab'], priority: 8, run: () => setFocus(to) });
  const select = { ...selectAction, priority: 8 };
  if (focus === 'today') return [select, tab('map.skills', 'skills')];
  if (focus === 'detail') return [select, tab('map.today', 'today'), closeAction(() => setFocus('skills'))];

  const openDetail = {
    ...enterAction(() => setFocus('detail'), 'map.list'),
    keys: ['enter', 'tab'],
    keyLabel: 'Enter',
  };
  return [
    ...(loss && !loss.isWaiting ? [enterAction(loss.run, 'start'), tab('map.list', 'detail')] : [openDetail]),
    select,
    { name: 'map.move', keyLabel: '←→', priority: 8 },
    closeAction(() => setFocus('today')),
  ];
}

/** The main skills of the items that are still to do, in their order. */
const listPlannedSkills = ({ plan, tomorrow, snapshot }: HomeContent): string[] =>
  (tomorrow?.items ?? plan.items.filter(isToDo)).flatMap((item) => snapshot.listSkillsOf(item).slice(0, 1));

function Home({ content }: { content: HomeContent }) {
  const app = useApp();
  const { plan, tomorrow, snapshot } = content;
  const { losses } = snapshot;
  const { skills } = snapshot.readiness;
  const planned = useMemo(() => listPlannedSkills(content), [content]);
  const [focus, setFocus] = useState<HomeFocus>('today');
  const [chosen, setChosen] = useState<RatedSkill>();
  const [selectedLoss, setLoss] = useState<LossView>();
  const [repairs] = useState(() => findRepairsRow(app));
  const { day, slips } = useSlipChoice(content, useDayList(plan, tomorrow, snapshot, repairs), focus === 'today');

  // The skills open where the user is working.
  const skill = focus === 'today' ? undefined : (chosen ?? skills.find(({ id }) => id === planned[0]) ?? skills[0]);
  const choice = useSkillChoice(snapshot, skill);
  const isEarly = tomorrow && !choice && day.selected?.mark !== 'current';
  const slip = choice ? undefined : (slips.selected ?? snapshot.slips.find(({ kind }) => kind === day.selected?.slip));
  const row = (choice ?? day).selected;
  const openDocs = (): void =>
    row?.tutorial && focus !== 'skills'
      ? openTutorialPage(app, row.tutorial)
      : app.docs.open(undefined, skill && rankBySkills(app.session.pages.all(), [skill.id])[0]);
  const start =
    row?.isWaiting || focus === 'skills' ? [] : [enterAction(() => row?.run(), isEarly ? 'startEarly' : 'start')];
  const actions: Action[] = [
    ...(slip ? [enterAction(() => showSlip(app, snapshot, slip))] : start),
    ...listFocusActions(focus, setFocus, selectedLoss && toLossRow(app, selectedLoss)),
    { ...docsAction(openDocs), priority: skill || isWide(app.size) ? 6 : undefined },
    { ...appAction(app, 'quit', 5), keys: ['ctrl-c', 'ctrl-d'], priority: skill ? undefined : 5 },
  ];

  const onSelect = (next: RatedSkill, loss?: LossView): void => {
    setChosen(next);
    setLoss(loss);
    setFocus('skills');
  };
  const selection = { skills, losses, planned, selected: skill, selectedLoss, onSelect };
  const style = app.textStyle(app.size.columns);
  const note = isWide(app.size)
    ? [app.translate('home.day', { n: countDays(snapshot) }), describeExamDay(plan, style)]
    : [];

  return (
    <Screen section="home" note={note.filter(Boolean).join(' · ')} actions={actions} about={['help.home']}>
      {choice ? (
        <SkillsBody
          content={content}
          selection={{ ...selection, selected: choice.skill }}
          detail={{ choice, isFocused: focus === 'detail', onFocus: () => setFocus('detail') }}
        />
      ) : (
        <HomeBody content={content} day={day} slips={slips} selection={selection} />
      )}
    </Screen>
  );
}

/** A day without any item has no end. */
function describeDayEnd({ items }: StudyPlan, snapshot: ProgressSnapshot): HomeContent['dayEnd'] {
  if (items.length === 0) return undefined;

  return {
    number: countDays(snapshot),
    hasUnsolved: items.some(isUnsolved),
    lowerEstimate: snapshot.findLowerEstimate(),
    gains: snapshot.todaysGains,
  };
}

const emptyDay = { items: [], minutesLeft: 0 };

export function homeScreen(app: App): AppScreen {
  const { progress } = app.session;
  if (progress.isNewUser) return firstStartScreen(app);

  const snapshot = progress.snapshot();
  const plan = readToday(app, snapshot.plan());
  const tomorrow = plan.items.some(isLeft) ? undefined : plan.daysLeft === 0 ? emptyDay : progress.tomorrow();
  const showsGains = plan.items.length > 0 && (tomorrow !== undefined || isDayEnding(plan));
  const content = {
    plan,
    snapshot,
    tomorrow,
    course: snapshot.listCourse(),
    dayGains: showsGains ? { gains: snapshot.todaysGains, facts: snapshot.listDayFacts() } : undefined,
    dayEnd: tomorrow && describeDayEnd(plan, snapshot),
  };
  // A loss that turns out to be a slip leaves the plan.
  const refresh = (): void => {
    if (progress.snapshot().losses.length !== snapshot.losses.length) app.navigate('home');
  };
  const screen: AppScreen = {
    view: () => <Home content={content} />,
    shown: () => completeInBackground(app, app.session.reviews.openPendingDiagnoses(), { screen, onAccepted: refresh }),
    examChanged: () => app.navigate('home'),
  };
  return screen;
}
