// The `rmdir` command: removes empty directories.
import { FileError } from '../machine.ts';
import { defineSyncTool, reportMissingOperand, tryFileOperation } from './tool.ts';

export const rmdir = defineSyncTool(['p|parents', 'v|verbose', 'ignore-fail-on-non-empty'], (call, options) => {
  if (options.words.length === 0) return reportMissingOperand(call);
  const { files } = call.shell.machine;
  const steps = (word: string): string[] =>
    options.has('p') && word.includes('/')
      ? [word, ...steps(word.replace(/\/+[^/]+\/*$/, ''))].filter(Boolean)
      : [word];
  let status = 0;
  for (const word of options.words) {
    for (const step of steps(word)) {
      const path = call.shell.resolve(step);
      if (options.has('ignore-fail-on-non-empty') && (files.names(path) ?? []).length > 0) break;
      if (options.has('v')) call.out.push(`rmdir: removing directory, '${step}'\n`);
      const done = tryFileOperation(
        call,
        () => {
          if (files.stat(path, false)?.directory === false) throw new FileError('ENOTDIR');
          files.remove(path);
        },
        (reason) => `failed to remove ${step === word ? '' : 'directory '}'${step}': ${reason}`,
      );
      if (done) continue;
      status = 1;
      break;
    }
  }
  return status;
});
