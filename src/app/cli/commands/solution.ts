// cka-lab solution: prints the solution and explanation for the current lab.
import { withLocalPaths } from '#practice/session/index.ts';
import { defaultLanguage } from '#practice/i18n/index.ts';
import { loadTranslations } from '../../content/translations.ts';
import { renderAlternatives } from '../../ui/text/alternatives.ts';
import { openActiveSession } from '../../remote/labs.ts';
import { writeOut } from '../../system/stdio.ts';
import { extractScriptCommands } from '../../ui/text/code.ts';
import { renderMarkdown } from '../../ui/text/markdown.ts';
import { formatRelatedPages } from '../text/docsText.ts';
import { detectOutputStyle } from '../text/outputStyle.ts';
import type { AddCommand } from './types.ts';

/**
 * bash reads a whole group before it runs any of it. Otherwise, a command that reads its input, such as ssh, would
 * consume the rest of a script that is piped to bash.
 */
const toPipeableScript = (script: string): string => `{\n${extractScriptCommands(script).join('\n')}\n} < /dev/null\n`;

export const solution: AddCommand = (program) => {
  program
    .command('solution')
    .description('show the solution and explanation')
    .option('--script', 'print only the commands, as a script for the base host')
    .action((options: { script?: boolean }) => {
      const session = openActiveSession();
      const { script, explanation } = session.solution();
      if (options.script) return writeOut(toPipeableScript(script));
      const { lab } = session.opened();
      const style = detectOutputStyle();
      const { theme, width } = style;
      const english = loadTranslations(defaultLanguage);
      const lines = [
        ...renderMarkdown(withLocalPaths(explanation, lab), width, theme),
        ...renderAlternatives(session.reviews.alternativesOfOpenLab(lab), { width, theme, translations: english }),
      ];
      writeOut(`${script.trimEnd()}\n\n${lines.join('\n')}\n${formatRelatedPages(session.pages.for(lab), style)}`);
    });
};
