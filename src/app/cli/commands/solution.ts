// cka-lab solution: prints the worked solution of the current lab.
import { joinLines } from '#lib/strings.ts';
import { isRealLabActive, openActiveSession } from '../../remote/labs.ts';
import { writeOut } from '../../system/stdio.ts';
import { renderAlternatives } from '../../ui/text/alternatives.ts';
import { extractScriptCommands } from '../../ui/text/code.ts';
import { formatRelatedPages } from '../text/docsText.ts';
import { detectOutputStyle, inEnglish } from '../text/outputStyle.ts';
import { renderWorkedSolution } from '../text/solutionText.ts';
import type { AddCommand } from './types.ts';

/**
 * bash reads a whole group before it runs any of it. Otherwise, a command that reads its input, such as ssh, would
 * consume the rest of a script that is piped to bash.
 */
const toPipeableScript = (script: string): string => `{\n${extractScriptCommands(script).join('\n')}\n} < /dev/null\n`;

export const solution: AddCommand = (program) => {
  program
    .command('solution')
    .description('show the solution, step by step')
    .option('--script', 'print only the commands, as a script for the base host')
    .action((options: { script?: boolean }) => {
      const session = openActiveSession();
      const { script } = session.solution();
      if (options.script) return writeOut(toPipeableScript(script));

      const worked = session.peekSolution();
      const style = inEnglish(detectOutputStyle());

      // Ordering the common mistakes runs each of them, so the steps are printed first.
      writeOut(joinLines(renderWorkedSolution(worked, style, isRealLabActive())));
      writeOut(joinLines(renderAlternatives(session.reviews.alternativesOfOpenLab(worked.lab), style)));
      writeOut(formatRelatedPages(session.pages.for(worked.lab), style));
    });
};
