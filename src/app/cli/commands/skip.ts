// cka-lab skip: continues with the next step of a scenario, for example if its check needs something that is not
// simulated.
import { openSession } from '../../session/diskSessionStore.ts';
import { writeOut } from '../../system/stdio.ts';
import { detectOutputStyle } from '../text/outputStyle.ts';
import { formatOpenedPage } from '../text/stepText.ts';
import type { AddCommand } from './types.ts';

export const skip: AddCommand = (program) => {
  program
    .command('skip')
    .description('skip the current step of a scenario')
    .action(() => {
      const session = openSession();
      session.skipStep();
      writeOut(formatOpenedPage(session.opened(), detectOutputStyle()));
    });
};
