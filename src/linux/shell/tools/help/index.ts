// The `--help` and `--version` output of Debian 12 programs: usage, options and versions only. The authors'
// descriptions are omitted because we have no right to copy them. A few programs have descriptions in our own words,
// because their help is a candidate's only source in the exam.
import { getOwn } from '#lib/json.ts';
import type { CommandCall, ShellCommand } from '../../machine.ts';
import { write } from '../../streams.ts';
import type { ShellProgram } from '../../tasks.ts';
import texts from './texts.json' with { type: 'json' };

const all: Readonly<Record<string, { help?: string; version?: string }>> = texts;

/** These programs print their help for `-h` or `--help` among any other arguments. */
const programsWithShortHelp = ['iptables', 'journalctl', 'systemctl'];

export const helpTextOf = (name: string): string | undefined => getOwn(all, name)?.help;

/** Returns the help text of a procps tool, which prints it in full on a usage error; undefined for other programs. */
export function procpsUsageOf(name: string): string | undefined {
  const { help, version = '' } = getOwn(all, name) ?? {};
  return version.includes('procps') ? help : undefined;
}

function* printText({ out }: CommandCall, text: string): ShellProgram<number> {
  yield* write(out, text);
  return 0;
}

/**
 * Wraps a program so that a lone `--help` or `--version` is handled before it runs. Skipped for BusyBox, whose texts
 * differ.
 */
export const withHelpAndVersion =
  (path: string, program: ShellCommand): ShellCommand =>
  (call) => {
    const name = path.slice(path.lastIndexOf('/') + 1);
    const wantsHelp = programsWithShortHelp.includes(name) && call.args.some((arg) => ['-h', '--help'].includes(arg));
    const [flag, ...more] = wantsHelp ? ['--help'] : call.args;
    if ((flag !== '--help' && flag !== '--version') || more.length > 0 || call.shell.machine.tools === 'busybox')
      return program(call);
    const text = getOwn(all, name)?.[flag === '--help' ? 'help' : 'version'];
    return text === undefined ? program(call) : printText(call, text);
  };
