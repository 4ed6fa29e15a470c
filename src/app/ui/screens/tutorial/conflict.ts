// The question before a tutorial deletes or changes the user's own work in the sandbox.
import { printable } from '#practice/session/index.ts';
import { SandboxConflict } from '#practice/session/labs/tutorialOwnership.ts';
import type { App, QuestionLabels } from '../../context.ts';

/** More names would not fit above the footer. */
const maxNames = 4;

/** Runs an action of a tutorial like `app.busy`. After a conflict, it asks, and repeats the action if the user agrees. */
export function runOrAsk(app: App, message: string, action: () => void, labels?: QuestionLabels): void {
  app.busy(message, () => {
    try {
      action();
    } catch (error) {
      if (!(error instanceof SandboxConflict)) throw error;

      const names = printable(error.names.slice(0, maxNames).join(', '));
      const count = error.names.length - maxNames;
      const question = app.translate(count > 0 ? 'tutorial.confirmLosses' : 'tutorial.confirmLoss', { names, count });
      const repeat = (): void => {
        error.allow();
        runOrAsk(app, message, action, labels);
      };
      app.confirmDiscard(question, repeat, labels);
    }
  });
}
