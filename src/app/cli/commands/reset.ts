// cka-lab reset: restarts the current lab from its initial state.
import { joinLines } from '#lib/strings.ts';
import { rulesOf, SessionError } from '#practice/session/index.ts';
import { isRealLabActive } from '../../remote/labs.ts';
import { openSession } from '../../session/diskSessionStore.ts';
import { countWarnings } from '../../system/report.ts';
import { writeOut } from '../../system/stdio.ts';
import { describeKeptFiles } from '../text/localPaths.ts';
import { detectOutputStyle } from '../text/outputStyle.ts';
import { formatSetupReport } from '../text/stepText.ts';
import { confirmDiscard } from './confirmDiscard.ts';
import type { AddCommand } from './types.ts';
import { createYesOption } from './yesOption.ts';

export const reset: AddCommand = (program) => {
  program
    .command('reset')
    .description('restart the current lab, resetting its cluster, files, and timer')
    .addOption(createYesOption())
    .action(() => {
      if (isRealLabActive())
        throw new SessionError(
          'A lab on a real cluster cannot be reset. Run `cka-lab stop` to delete its resources, and then start it again.',
        );

      const session = openSession();
      // A test cannot be reset, so it would lose nothing.
      if (!rulesOf(session.opened()).isGraded && !confirmDiscard(session)) return;

      const earlierWarnings = countWarnings();
      const { lab } = session.reset();
      session.leaveIntro();
      session.taskShown();
      writeOut(formatSetupReport(session.opened().steps?.setup, detectOutputStyle()));
      if (countWarnings() > earlierWarnings)
        throw new Error(
          `The reset of ${lab.id} is incomplete. If a program or a shell is using a path above, close it, and run \`cka-lab reset\` again.`,
        );

      writeOut(`Restarted ${lab.id}. The cluster and files are back in their starting state.\n`);
      writeOut(joinLines(describeKeptFiles(session.opened().directory)));
    });
};
