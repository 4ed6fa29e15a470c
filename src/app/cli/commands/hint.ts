// cka-lab hint: prints the next hint for the current lab.

import { formatPassageCommand } from '#practice/session/hints/text.ts';
import { openActiveSession } from '../../remote/labs.ts';
import { writeOut } from '../../system/stdio.ts';
import { renderPassage, renderRepairStep } from '../../ui/text/diagnosis.ts';
import { formatHintTitle } from '../../ui/text/task.ts';
import { findAvoidedDirectory, renderLabMarkdown } from '../text/localPaths.ts';
import { detectOutputStyle, inEnglish } from '../text/outputStyle.ts';
import type { AddCommand } from './types.ts';

export const hint: AddCommand = (program) => {
  program
    .command('hint')
    .description('show the next hint for the current lab')
    .action(() => {
      const session = openActiveSession();
      session.leaveIntro();

      const { text, number, of, topic, passage, repair = [] } = session.hint();
      const style = inEnglish(detectOutputStyle());
      const { theme, translations } = style;
      const { lab } = session.opened();

      // A repair names its files relative to the lab's directory.
      const login =
        repair.some(({ command }) => command) && findAvoidedDirectory(lab) ? [{ command: 'cka-lab ssh' }] : [];
      const lines = [
        theme.title(formatHintTitle(number, of, translations, topic)),
        ...(text ? renderLabMarkdown(text, lab, style) : []),
        ...(passage ? renderPassage(passage, style) : []),
        ...(passage ? renderRepairStep({ command: formatPassageCommand(passage) }, style) : []),
        ...[...login, ...repair].flatMap((step) => renderRepairStep(step, style)),
      ];
      writeOut(`${lines.join('\n')}\n`);
    });
};
