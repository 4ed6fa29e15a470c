// The `chmod` command: changes file modes.
import { deriveCall, type ShellCommand } from '../machine.ts';
import { formatFileMode } from './ls.ts';
import { parseFileMode } from './modes.ts';
import { printToolError } from './options.ts';
import { walkPaths } from './pathHelpers.ts';
import { defineSyncTool, reportMissingOperand, tryFileOperation } from './tool.ts';

const formatMode = (mode: number): string =>
  `${mode.toString(8).padStart(4, '0')} (${formatFileMode({ mode, directory: false }).slice(1)})`;

const describeChange = (name: string, before: number, after: number): string =>
  before === after
    ? `mode of '${name}' retained as ${formatMode(after)}\n`
    : `mode of '${name}' changed from ${formatMode(before)} to ${formatMode(after)}\n`;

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
      const root = call.shell.resolve(word);
      for (const path of walkPaths(call, root, options.has('R'))) {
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
        else if (options.has('v')) call.out.push(describeChange(word + path.slice(root.length), found.mode, bits));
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
