// cka-lab task: prints the current lab's task again.
import { openActiveSession } from '../../remote/labs.ts';
import { writeOut } from '../../system/stdio.ts';
import { taskJson } from '../text/json.ts';
import { detectOutputStyle } from '../text/outputStyle.ts';
import { formatCurrentPage, formatSetupReport } from '../text/stepText.ts';
import { formatLabTask } from '../text/taskText.ts';
import type { AddCommand } from './types.ts';

export const task: AddCommand = (program) => {
  program
    .command('task')
    .description('show the task of the current lab')
    .option('--json', 'print the task as JSON')
    .option('--unfold', 'in a scenario, also show the folded hints and solutions')
    .action(({ json, unfold }: { json?: boolean; unfold?: boolean }) => {
      const session = openActiveSession();
      const style = detectOutputStyle();
      const setup = session.leaveIntro();
      while (unfold && session.opened().steps && session.opened().hintsLeft > 0) session.hint();
      const open = session.opened();
      if (json) writeOut(taskJson(open));
      else
        writeOut(
          open.steps
            ? formatSetupReport(setup, style) + formatCurrentPage(open, style, unfold)
            : formatLabTask(open, style),
        );
      session.taskShown();
    });
};
