// The list of tutorials, with the user's progress in each.
import type { TutorialSummary } from '#practice/session/labs/index.ts';
import type { App, AppScreen } from '../../context.ts';
import { backAction } from '../../frame/actions.ts';
import { type ListRow, SelectableList, selectAction } from '../../frame/list.ts';
import { Panel, panelWidth } from '../../frame/panel.tsx';
import { alignLeftRight, fitToWidth } from '../../text/width.ts';
import { wrapSpans } from '../../text/wrap.ts';
import { openTutorial } from './open.ts';
import { tutorialText } from './text.ts';

function tutorialRow(app: App, item: TutorialSummary, index: number, width: number): ListRow<TutorialSummary> {
  const { theme } = app;
  const { tutorial, state, step = 0 } = item;
  const style = { new: theme.quiet, started: theme.warning, finished: theme.success }[state];
  const status = style(app.translate(`tutorial.list.${state}`, { n: step, of: tutorial.steps.length }));
  const minutes = app.translate('tutorial.list.minutes', { count: tutorial.minutes });
  const title = `${String(index + 1).padStart(2)}  ${tutorialText(app.deps.translations, tutorial, 'title')}`;
  return { text: alignLeftRight(title, `${minutes}  ${fitToWidth(status, 13)}`, width), item };
}

export function tutorialsScreen(app: App): AppScreen {
  const tutorials = app.session.tutorial.list();
  const rows = (width: number) => tutorials.map((item, index) => tutorialRow(app, item, index, width));
  const list = new SelectableList(rows(panelWidth(app.size.columns) - 2), rows);
  const suggested = app.session.tutorial.find();
  list.choose(({ tutorial }) => tutorial.id === suggested.id);
  const count = tutorials.filter(({ state }) => state === 'finished').length;
  const paragraph = (text: string): string[] => ['', ...wrapSpans([{ text }], panelWidth(app.size.columns)), ''];
  return {
    actions: () => [
      { name: 'open', keys: ['enter'], priority: 9, run: () => openTutorial(app, list.current?.tutorial.id) },
      selectAction,
      backAction(() => app.navigate('home'), 'home'),
    ],
    view: () => (
      <Panel
        app={app}
        title={app.translate('tutorial.list.title')}
        note={app.translate('tutorial.list.note', { count, total: tutorials.length })}
        head={paragraph(app.translate('tutorial.list.intro'))}
        list={list}
        footer={list.current ? paragraph(tutorialText(app.deps.translations, list.current.tutorial, 'summary')) : []}
      />
    ),
    press: (key) => list.press(key),
  };
}
