// The `mkdir` command: creates directories.
import { FileError } from '../machine.ts';
import { parseFileMode } from './modes.ts';
import { printToolError } from './options.ts';
import { defineSyncTool, reportMissingOperand, tryFileOperation } from './tool.ts';

export const mkdir = defineSyncTool(['p|parents', 'm|mode=', 'v|verbose'], (call, options) => {
  if (options.words.length === 0) return reportMissingOperand(call);
  const { files } = call.shell.machine;
  let status = 0;
  const mode = options.value('m');
  const bits = mode === undefined ? undefined : parseFileMode(mode, 0o755, true);
  if (mode !== undefined && bits === undefined) return printToolError(call, `invalid mode ‘${mode}’`);

  for (const word of options.words) {
    const path = call.shell.resolve(word);
    const steps = options.has('p')
      ? path
          .split('/')
          .slice(1)
          .map((_, i, all) => `/${all.slice(0, i + 1).join('/')}`)
      : [path];
    // With -p, the error names the path component that is not a directory.
    const barrier = options.has('p') ? steps.find((step) => files.stat(step)?.directory === false) : undefined;
    const named = (step: string): string =>
      word.startsWith('/') ? step : step.slice(call.shell.cwd.length + (call.shell.cwd === '/' ? 0 : 1));
    const shown = barrier === undefined ? word : named(barrier);
    const created = tryFileOperation(
      call,
      () => {
        if (barrier !== undefined && barrier !== path) throw new FileError('ENOTDIR');
        for (const step of steps) {
          const found = files.stat(step);
          if (found && (!options.has('p') || !found.directory)) throw new FileError('EEXIST');
          if (found) continue;
          files.makeDirectory(step);
          if (call.shell.umask !== 0o022) files.chmod(step, 0o777 & ~call.shell.umask);
          if (options.has('v')) call.out.push(`mkdir: created directory '${named(step)}'\n`);
        }
        if (bits !== undefined) files.chmod(path, bits);
      },
      (reason) => `cannot create directory ‘${shown}’: ${reason}`,
    );
    if (!created) status = 1;
  }

  return status;
});
