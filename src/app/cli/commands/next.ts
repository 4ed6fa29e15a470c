// cka-lab next: recommends the next lab and gives the reason. Also names what precedes it in today's plan.
import { isRequired, type PlanItem } from '#practice/progress/study/index.ts';
import { formatUserMessage } from '../../system/invocation.ts';
import { writeOut } from '../../system/stdio.ts';
import { detectOutputStyle } from '../text/outputStyle.ts';
import { planItemCommand } from '../text/planText.ts';
import { openDiagnosedSession } from './diagnosedSession.ts';
import type { AddCommand } from './types.ts';

function describeOtherSteps(items: readonly PlanItem[]): string[] {
  const first = items.find(isRequired);
  return first && first.kind !== 'lab' && first.kind !== 'incident'
    ? [`Today's plan starts with \`${planItemCommand(first)}\`. Run \`cka-lab plan\` to see all of it.`]
    : [];
}

export const next: AddCommand = (program) => {
  program
    .command('next')
    .description('recommend a lab based on your skills, exams, and due reviews')
    .action(() => {
      const { theme } = detectOutputStyle();
      const { progress, exam } = openDiagnosedSession();
      if (exam.isRunning) {
        writeOut(formatUserMessage('An exam is in progress. Run `cka-lab exam next` to show its next task.\n'));
        return;
      }

      const { lab, why, cause } = progress.next();
      const command = planItemCommand({ kind: 'lab', id: lab.id, minutes: lab.minutes, cause });
      const lines = [why, `Run \`${command}\` to start it.`, ...describeOtherSteps(progress.plan().items)];
      writeOut(`${theme.strong(lab.id)}  ${lab.title}\n${formatUserMessage(lines.join('\n'))}\n`);
    });
};
