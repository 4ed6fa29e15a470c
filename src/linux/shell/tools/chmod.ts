// The `chmod` command: changes file modes.
import { deriveCall, type ShellCommand } from '../machine.ts';
import { parseFileMode } from './modes.ts';
import { printToolError } from './options.ts';
import { walkPaths } from './pathHelpers.ts';
import { defineSyncTool, reportMissingOperand, tryFileOperation } from './tool.ts';

const changeModes = defineSyncTool(
  ['R|recursive', 'v|verbose', 'f|silent', '!c|changes', '!reference='],
  (call, options) => {
    const [mode, ...words] = options.words;
    if (mode === undefined) return reportMissingOperand(call);
    if (words.length === 0) {
      call.err.push(`chmod: missing operand after ‘${mode}’\nTry 'chmod --help' for more information.\n`);
      return 1;
    }
    const { files } = call.shell.machine;
    let status = 0;
    for (const word of words) {
      for (const path of walkPaths(call, call.shell.resolve(word), options.has('R'))) {
        const found = files.stat(path);
        if (!found) {
          status = printToolError(call, `cannot access '${word}': No such file or directory`);
          continue;
        }
        const bits = parseFileMode(mode, found.mode, found.directory, call.shell.umask);
        if (bits === undefined)
          return printToolError(call, `invalid mode: ‘${mode}’\nTry 'chmod --help' for more information.`);
        if (
          !tryFileOperation(
            call,
            () => files.chmod(path, bits),
            (reason) => `changing permissions of '${word}': ${reason}`,
          )
        )
          status = 1;
      }
    }
    return status;
  },
  { inOrder: true },
);

/** A mode such as `-x` is an operand, although it looks like an option. */
export const chmod: ShellCommand = (call) => {
  const at = call.args.findIndex((arg) => !/^(-[Rvfc]+|--.+)$/.test(arg));
  return changeModes(
    /^-[rwxXstugoa]/.test(call.args[at] ?? '') ? deriveCall(call, { args: call.args.toSpliced(at, 0, '--') }) : call,
  );
};
