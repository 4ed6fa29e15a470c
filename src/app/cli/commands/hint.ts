// cka-lab hint: prints the next hint for the current lab.

import { assembleHint } from '#practice/session/hints/text.ts';
import { openActiveSession } from '../../remote/labs.ts';
import { writeOut } from '../../system/stdio.ts';
import { renderRepairStep, renderText } from '../../ui/text/diagnosis.ts';
import { formatHintTitle } from '../../ui/text/task.ts';
import { wrapText } from '../../ui/text/textStyle.ts';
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

      const revealed = session.hint();
      const { number, of, topic } = revealed;
      const style = inEnglish(detectOutputStyle());
      const { theme, translations } = style;
      const { lab } = session.opened();
      const { text, actions, repair, pointers } = assembleHint(revealed, translations);

      // A repair names its files relative to the lab's directory.
      const login =
        repair.some(({ command }) => command) && findAvoidedDirectory(lab) ? [{ command: 'cka-lab ssh' }] : [];
      // Unlike the app, `cka-lab solution` has no confirmation, so its cost is stated here.
      const offers = pointers.flatMap(({ target, label, command }) => [
        ...wrapText(
          target === 'solution' ? translations.format('diagnosis.hint.solutionCost') : label,
          style.width,
        ).map(theme.quiet),
        ...renderRepairStep({ command }, style),
      ]);
      const lines = [
        theme.title(formatHintTitle(number, of, translations, topic)),
        ...(text ? renderLabMarkdown(text, lab, style) : []),
        ...(actions ? renderText(actions, style) : []),
        ...[...login, ...repair].flatMap((step) => renderRepairStep(step, style)),
        ...offers,
      ];
      writeOut(`${lines.join('\n')}\n`);
    });
};
