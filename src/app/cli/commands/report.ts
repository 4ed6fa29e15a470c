// cka-lab report: prints an exam report as text, JSON or Markdown.
import { openSession } from '../../session/diskSessionStore.ts';
import { writeOut } from '../../system/stdio.ts';
import { detectTextStyle } from '../text/outputStyle.ts';
import { reportMarkdown, formatExamReport } from '../text/reportText.ts';
import { parseNumber, readReport } from './exam.ts';
import type { AddCommand } from './types.ts';

export const report: AddCommand = (program) => {
  program
    .command('report')
    .description('show the report for a finished exam')
    .argument('[n]', 'exam attempt number, starting at 1 (default: the most recent)', parseNumber)
    .option('--json', 'print as JSON')
    .option('--markdown', 'print as Markdown')
    .action((n: number | undefined, { json, markdown }: { json?: boolean; markdown?: boolean }) => {
      const found = json ? openSession().exam.report(n) : readReport(n);
      const style = detectTextStyle(program.opts().lang);
      if (json) writeOut(`${JSON.stringify(found, undefined, 2)}\n`);
      else writeOut(markdown ? reportMarkdown(found, style.translations) : formatExamReport(found, style));
    });
};
