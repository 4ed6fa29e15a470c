// cka-lab readiness: estimates the exam score.

import { writeOut } from '../../system/stdio.ts';
import { toJson } from '../text/json.ts';
import { detectTextStyle } from '../text/outputStyle.ts';
import { formatReadiness, readinessFields } from '../text/readinessText.ts';
import { openDiagnosedSession } from './diagnosedSession.ts';
import type { AddCommand } from './types.ts';

export const readiness: AddCommand = (program) => {
  program
    .command('readiness')
    .description('estimate your exam score, and show the skills to practice')
    .option('--json', 'print the estimate as JSON')
    .action(({ json }: { json?: boolean }) => {
      const estimate = openDiagnosedSession().progress.readiness();
      writeOut(
        json ? toJson(readinessFields(estimate)) : formatReadiness(estimate, detectTextStyle(program.opts().lang)),
      );
    });
};
