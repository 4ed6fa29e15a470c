// The list of tutorials, with the user's progress in each.
import type { Tutorial } from '#practice/labs/index.ts';
import type { TutorialSummary } from '#practice/session/index.ts';
import type { App, AppScreen } from '../../context.ts';
import { docsAction } from '../../frame/actions.ts';
import type { ListRow } from '../../frame/list.tsx';
import { ListScreen } from '../../frame/listScreen.tsx';
import { renderMark } from '../../text/glyphs.ts';
import { openTutorialPage } from '../docs/overlay.ts';
import { openTutorial } from '../sandbox/open.ts';
import { tutorialText } from '../tutorial/text.ts';
import { listSectionFooter } from './actions.ts';

function tutorialRow(app: App, summary: TutorialSummary, index: number): ListRow<Tutorial> {
  const { tutorial, state, step = 0, isSkipped } = summary;
  const name = isSkipped ? 'skipped' : state;
  const status = state === 'new' ? '' : app.translate(`tutorial.list.${name}`, { n: step, of: tutorial.steps.length });
  const minutes = app.translate('tutorial.list.minutes', { count: tutorial.minutes });
  const title = tutorialText(app.deps.translations, tutorial, 'title');
  return {
    item: tutorial,
    cells: [String(index + 1), title, status, minutes],
    mark: state === 'new' || isSkipped ? undefined : renderMark(state === 'finished' ? 'passed' : 'current', app.theme),
    isFinished: state === 'finished',
  };
}

export function tutorialsScreen(app: App): AppScreen {
  const tutorials = app.session.tutorial.list();
  const suggested = app.session.tutorial.find().id;
  const count = tutorials.filter(({ state, isSkipped }) => state === 'finished' && !isSkipped).length;
  const view = () => (
    <ListScreen
      section="tutorials"
      title={app.translate('actions.sections.tutorials.label')}
      note={app.translate('tutorial.list.note', { count, total: tutorials.length })}
      about={['tutorial.list.intro']}
      columns={['right', 'fill', 'left', 'right']}
      rows={tutorials.map((summary, index) => tutorialRow(app, summary, index))}
      initial={tutorials.find(({ tutorial }) => tutorial.id === suggested)?.tutorial}
      onOpen={({ id }) => openTutorial(app, id)}
      openName="start"
      actions={(selected) => [
        ...(selected ? [{ ...docsAction(() => openTutorialPage(app, selected)), priority: 6 }] : []),
        ...listSectionFooter(app),
      ]}
      upcoming={({ id }) => ({ kind: 'tutorial', id })}
      describe={(tutorial) => tutorialText(app.deps.translations, tutorial, 'summary')}
    />
  );
  return { view };
}
