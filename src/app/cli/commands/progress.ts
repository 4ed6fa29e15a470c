// cka-lab progress: shows, exports and imports the user's progress.
import { statSync } from 'node:fs';
import { errorCode, errorMessage, ignoreErrors } from '#lib/errors.ts';
import { decodeText } from '#lib/formats/encoding.ts';
import { SessionError } from '#practice/session/index.ts';
import { isProgressExport } from '#practice/session/progressExport.ts';
import { openSession } from '../../session/diskSessionStore.ts';
import { overwriteFile } from '../../store/atomicWrite.ts';
import { confirmRealChange } from '../../system/confirm.ts';
import { writeOut } from '../../system/stdio.ts';
import { readUserFile, readUserInput } from '../../system/userFile.ts';
import { formatCount } from '../../ui/text/inlineText.ts';
import { detectTextStyle } from '../text/outputStyle.ts';
import { formatProgress, lossFields, slipFields } from '../text/progressText.ts';
import { openDiagnosedSession } from './diagnosedSession.ts';
import type { AddCommand } from './types.ts';
import { createYesOption } from './yesOption.ts';

const reasons: Readonly<Record<string, string>> = {
  ENOENT: 'no such file or directory',
  EISDIR: 'is a directory',
  EACCES: 'permission denied',
  ENOSPC: 'no space left on device',
};

/** Runs a file operation and converts any failure to a one-line SessionError. */
function withFileErrors<Result>(verb: string, file: string, action: () => Result): Result {
  try {
    return action();
  } catch (error) {
    if (error instanceof SessionError) throw error;
    const code = errorCode(error);
    const message = errorMessage(error);
    throw new SessionError(`Cannot ${verb} ${file}: ${reasons[code ?? ''] ?? code ?? message}`);
  }
}

/** Whether writing to the path would destroy something other than an earlier export. */
function isOtherFile(file: string): boolean {
  const info = ignoreErrors(() => statSync(file));
  if (!info?.isFile() || info.size === 0) return false;
  return !ignoreErrors(() => isProgressExport(decodeText(readUserFile(file, 'the file'))));
}

function confirmOverwrite(file: string): boolean {
  const problem = `${file} exists and is not an export of cka-lab.`;
  return confirmRealChange(`${problem} Overwrite it?`, new SessionError(`${problem} Use --yes to overwrite it.`));
}

export const progress: AddCommand = (program) => {
  const command = program
    .command('progress')
    .description('show your progress by domain and skill, and over time')
    .option('--json', 'print as JSON')
    .action(({ json }: { json?: boolean }) => {
      const tracker = openDiagnosedSession().progress;
      if (!json) return writeOut(formatProgress(tracker.overview(), detectTextStyle(program.opts().lang)));
      const { next, slips, losses, ...view } = tracker.view();
      const fields = {
        ...view,
        slips: slipFields(slips),
        losses: lossFields(losses),
        next: next && { lab: next.lab.id, why: next.why },
      };
      writeOut(`${JSON.stringify(fields, undefined, 2)}\n`);
    });
  command
    .command('export')
    .description('export your progress to a file')
    .argument('<file>', 'the file, or - for standard output')
    .addOption(createYesOption())
    .action((file: string) => {
      const text = openDiagnosedSession().progress.exported();
      if (file === '-') return writeOut(text);
      if (isOtherFile(file) && !confirmOverwrite(file)) return;
      withFileErrors('write', file, () => overwriteFile(file, text));
      writeOut(`Exported your progress to ${file}.\n`);
    });
  command
    .command('import')
    .description('merge an exported file into your existing progress')
    .argument('<file>', 'the file, or - for standard input')
    .action((file: string) => {
      const read = (): string => decodeText(file === '-' ? readUserInput() : readUserFile(file, 'the file'));
      const text = withFileErrors('read', file, read);
      const { attempts, drills, exams } = openSession().progress.imported(text, file);
      writeOut(
        `Imported ${formatCount(attempts, 'lab attempt')}, ${formatCount(drills, 'drill')}, and ${formatCount(exams, 'exam')} from ${file}.\n`,
      );
    });
};
