// The screen after a tutorial, which offers its drills, its lab and the next tutorial.
import type { Tutorial } from '#practice/session/labs/index.ts';
import type { App, AppScreen } from '../../context.ts';
import { type Action, actionLabel, backAction } from '../../frame/actions.ts';
import { SelectableList, selectAction } from '../../frame/list.ts';
import { Panel } from '../../frame/panel.tsx';
import { fitToWidth } from '../../text/width.ts';
import { startDrills } from '../drill/start.ts';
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
  return offers;
}

/** `isCleaned` is true if the objects of the tutorial were deleted. */
export function finishedTutorialScreen(app: App, tutorial: Tutorial, isCleaned: boolean): AppScreen {
  const { theme, deps } = app;
  const offers = listOffers(app, tutorial);
  const list = new SelectableList(
    offers.map((item) => ({
      text: `${theme.key(item.letter)}  ${fitToWidth(actionLabel(item, deps.translations), 14)} ${item.about}`,
      item,
    })),
  );
  const heading = app.translate('tutorial.finished.heading', {
    title: tutorialText(deps.translations, tutorial, 'title'),
  });
  const head = [
    '',
    theme.success(`✓ ${heading}`),
    ...(isCleaned ? [app.translate('tutorial.finished.cleaned')] : []),
    '',
  ];
  return {
    actions: () => [
      { name: 'open', keys: ['enter'], priority: 9, run: () => list.current?.run?.() },
      selectAction,
      ...offers,
      { name: 'tutorial.list', letter: 't', priority: 6, run: () => app.navigate('tutorials') },
      { name: 'menu.sandbox', letter: 's', priority: 5, run: () => app.busy('', () => app.work('sandbox', 'sandbox')) },
      backAction(() => app.navigate('home'), 'home'),
    ],
    view: () => <Panel app={app} title={app.translate('tutorial.finished.title')} head={head} list={list} />,
    press: (key) => list.press(key),
  };
}
