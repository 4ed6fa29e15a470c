// cka-lab hint: prints the next hint for the current lab.

import {
  describeActions,
  describePassage,
  describeSolution,
  describeTutorial,
  formatPassageCommand,
  listPassagesOf,
} from '#practice/session/hints/text.ts';
import { openActiveSession } from '../../remote/labs.ts';
import { writeOut } from '../../system/stdio.ts';
import { renderRepairStep, renderText } from '../../ui/text/diagnosis.ts';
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

      const revealed = session.hint();
      const { text, number, of, topic, tutorial, solution, repair = [] } = revealed;
      const style = inEnglish(detectOutputStyle());
      const { theme, translations } = style;
      const { lab } = session.opened();

      // A repair names its files relative to the lab's directory.
      const login =
        repair.some(({ command }) => command) && findAvoidedDirectory(lab) ? [{ command: 'cka-lab ssh' }] : [];
      const offer = (sentence: string, command: string): string[] => [
        ...renderText(sentence, style),
        ...renderRepairStep({ command }, style),
      ];
      const lines = [
        theme.title(formatHintTitle(number, of, translations, topic)),
        ...(text ? renderLabMarkdown(text, lab, style) : []),
        ...(solution?.actions ? renderText(describeActions(solution, translations), style) : []),
        ...listPassagesOf(revealed).flatMap((passage) =>
          offer(describePassage(passage, translations), formatPassageCommand(passage)),
        ),
        ...(tutorial ? offer(describeTutorial(tutorial, translations), `cka-lab tutorial ${tutorial.id}`) : []),
        ...[...login, ...repair].flatMap((step) => renderRepairStep(step, style)),
        ...(solution ? offer(describeSolution(solution, translations), 'cka-lab solution') : []),
      ];
      writeOut(`${lines.join('\n')}\n`);
    });
};
