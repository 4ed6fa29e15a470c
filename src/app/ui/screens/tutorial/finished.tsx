// The screen after a tutorial, which offers its drills, its lab and the next tutorial.
import { Box } from 'ink';
import { useState } from 'react';
import type { Tutorial } from '#practice/session/labs/index.ts';
import type { App, AppScreen } from '../../context.ts';
import { type Action, actionLabel, backAction } from '../../frame/actions.ts';
import { useApp } from '../../frame/hooks.ts';
import { List, selectAction } from '../../frame/list.tsx';
import { Panel } from '../../frame/screen.tsx';
import { Line } from '../../frame/text.tsx';
import { fitToWidth } from '../../text/width.ts';
import { startDrills } from '../drill/start.ts';
import { nameNextItem } from '../home/itemText.ts';
import { continueDayAction, findNextItem } from '../home/today.ts';
import { startLab } from '../lab/start.ts';
import { openTutorial } from './open.ts';
import { tutorialText } from './text.ts';

interface Offer extends Action {
  letter: string;
  about: string;
}

function listOffers(app: App, tutorial: Tutorial): Offer[] {
  const offer = (name: string, letter: string, title: string, count: number, run: () => void): Offer => ({
    name: `tutorial.${name}`,
    letter,
    about: app.translate(`tutorial.finished.${name}`, { title, count }),
    run,
  });
  const offers = [offer('drills', 'd', '', tutorial.drills.length, () => startDrills(app, `tutorial-${tutorial.id}`))];
  const lab = app.session.labs().find((one) => one.lab.id === tutorial.lab)?.lab;
  if (lab) offers.push(offer('lab', 'l', lab.title, lab.minutes, () => startLab(app, lab)));
  const next = app.session.tutorial.following(tutorial.id);
  if (next) {
    const title = tutorialText(app.deps.translations, next, 'title');
    offers.push(offer('following', 'n', title, next.minutes, () => openTutorial(app, next.id)));
  }
  const item = findNextItem(app, { kind: 'tutorial', id: tutorial.id });
  return [{ ...continueDayAction(app, item, []), priority: undefined, about: nameNextItem(app, item) }, ...offers];
}

function FinishedTutorial({ title, offers, isCleaned }: { title: string; offers: Offer[]; isCleaned: boolean }) {
  const app = useApp();
  const { theme, deps } = app;
  const [selected, setSelected] = useState(offers[0]);
  const actions = [
    { name: 'open', keys: ['enter'], priority: 9, run: () => selected?.run?.() },
    selectAction,
    ...offers,
    { name: 'tutorial.list', letter: 't', priority: 6, run: () => app.navigate('tutorials') },
    { name: 'menu.sandbox', letter: 's', priority: 5, run: () => app.busy('', () => app.work('sandbox', 'sandbox')) },
    backAction(() => app.navigate('home'), 'home'),
  ];
  const rows = offers.map((item) => ({
    text: `${theme.key(item.letter)}  ${fitToWidth(actionLabel(item, deps.translations), 14)} ${item.about}`,
    item,
  }));
  return (
    <Panel title={app.translate('tutorial.finished.title')} actions={actions}>
      <Box flexDirection="column" flexShrink={0} marginY={1}>
        <Line>{theme.success(`✓ ${app.translate('tutorial.finished.heading', { title })}`)}</Line>
        {isCleaned && <Line>{app.translate('tutorial.finished.cleaned')}</Line>}
      </Box>
      <List rows={rows} selected={selected} onSelect={setSelected} />
    </Panel>
  );
}

/** `isCleaned` is true if the objects of the tutorial were deleted. */
export function finishedTutorialScreen(app: App, tutorial: Tutorial, isCleaned: boolean): AppScreen {
  const [title, offers] = [tutorialText(app.deps.translations, tutorial, 'title'), listOffers(app, tutorial)];
  return { view: () => <FinishedTutorial title={title} offers={offers} isCleaned={isCleaned} /> };
}
