// The `unlink` command: removes a single file.
import { FileError } from '../machine.ts';
import { defineSyncTool, reportExtraOperand, reportMissingOperand, tryFileOperation } from './tool.ts';

export const unlink = defineSyncTool([], (call, { words: [word, extra] }) => {
  if (word === undefined) return reportMissingOperand(call);
  if (extra !== undefined) return reportExtraOperand(call, extra);
  const { files } = call.shell.machine;
  const path = call.shell.resolve(word);
  const done = tryFileOperation(
    call,
    () => {
      if (files.stat(path, false)?.directory) throw new FileError('EISDIR');
      files.remove(path);
    },
    (reason) => `cannot unlink '${word}': ${reason}`,
  );
  return done ? 0 : 1;
});
