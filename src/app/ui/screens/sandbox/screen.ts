// The sandbox: a terminal on the user's own cluster, with no task. A wide window also shows the components panel.
import type { App, AppScreen } from '../../context.ts';
import { renderMarkdown } from '../../text/markdown.ts';
import { sandboxCommands } from '../lab/commands.ts';
import { componentsAction, workScreen } from '../work/screen.tsx';
import { type Assignment, WorkScreenState } from '../work/state.ts';
import { openTutorial } from './open.ts';
export function sandboxScreen(app: App): AppScreen {
  const text = app.translate('work.sandbox');
  const assignment: Assignment = {
    title: app.translate('work.sandboxTitle'),
    text,
    isFree: true,
    showsComponents: true,
    lines: ({ width, theme }) => renderMarkdown(text, width, theme),
    about: ['help.baseHost'],
    commands: () => sandboxCommands(app),
    actions: () => [
      { name: 'dashboard', letter: 'd', priority: 7, run: () => app.load('dashboard') },
      { name: 'tutorial', letter: 'u', priority: 4, run: () => openTutorial(app) },
      componentsAction(app, 6),
      { name: 'home', letter: 'b', keys: ['f6'], priority: 8, run: () => app.navigate('home') },
    ],
  };
  return workScreen(app, new WorkScreenState(app, assignment, 'home'), { ticks: false });
}
