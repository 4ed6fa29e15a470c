// The actions that the lists in the app's sections share.
import type { App } from '../../context.ts';
import { type Action, appAction, homeAction } from '../../frame/actions.ts';

export const listSectionFooter = (app: App): Action[] => [appAction(app, 'help', 1), homeAction(app)];

/** Decides whether the next exam can be paused. */
export const practiceModeAction = (run: () => void): Action => ({
  name: 'exam.practice',
  key: 'pause',
  priority: 5,
  run,
});

export const formatPracticeMode = (app: App, isOn: boolean): string =>
  (isOn ? app.theme.accent : app.theme.quiet)(`[${isOn ? 'x' : ' '}] ${app.translate('exam.practiceMode')}`);
