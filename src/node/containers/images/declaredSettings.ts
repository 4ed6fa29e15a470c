// Applies the declarations in lib/settings/ to programs in containers: a flag that the real program lacks stops it, and
// one that is not simulated gets a notice. addonFlags.json has the flags of the real add-ons.
import { goQuote } from '#lib/go/goFormat.ts';
import type { Json } from '#lib/json.ts';
import type { AddonProgram } from '#lib/settings/addons.ts';
import { findFlagValueError } from '#lib/settings/flagValues.ts';
import { isHelpRequest } from '#lib/settings/help.ts';
import type { DeclaredFlags } from '#lib/settings/index.ts';
import { listSettingNotices } from '#lib/settings/notices.ts';
import type { Instant } from '#lib/sim/index.ts';
import { formatLimitNotice } from '#lib/unsimulated/notice.ts';
import { formatSettingNotice, parseArgvFlags } from '#linux/host/index.ts';
import type { ContainerProgram, ContainerStartContext, ProgramLogLine } from '../program.ts';
import { createFailingProgram, createPrintingProgram } from '../serving.ts';
import addonFlags from './addonFlags.json' with { type: 'json' };
import type { ProgramFactory } from './image.ts';

/** Logs the notices at `at`. The start is replayed for every probe and connection, so they are computed on demand. */
export function withNotices(
  program: ContainerProgram,
  at: Instant,
  compute: () => readonly string[],
): ContainerProgram {
  let notices: readonly string[] | undefined;
  const listNotices = (): readonly string[] => (notices ??= compute());
  const logs: ContainerProgram['logs'] = (until) => {
    const lines = until < at ? [] : listNotices().map((text): ProgramLogLine => ({ at, text, stream: 'stderr' }));
    return lines.length === 0 ? program.logs(until) : [...program.logs(until), ...lines].sort((a, b) => a.at - b.at);
  };
  return { ...program, listNotices, logs };
}

/** How a program rejects its command line. `parser` is Go's flag package, or pflag. */
interface UsageStyle {
  parser: 'flag' | 'pflag';
  code: number;
  format(error: string, path: string): string[];
}

const usageStyles: Readonly<Record<AddonProgram, UsageStyle>> = {
  coredns: { parser: 'flag', code: 2, format: (error, path) => [error, `Usage of ${path}:`] },
  // Its usage function exits with 0.
  flanneld: { parser: 'flag', code: 0, format: (error, path) => [error, `Usage: ${path} [OPTION]...`] },
  'ingress-nginx': { parser: 'pflag', code: 2, format: (error) => [error, 'Usage of :'] },
  'local-path-provisioner': { parser: 'flag', code: 1, format: (error) => [`Incorrect Usage: ${error}`] },
  'metrics-server': {
    parser: 'pflag',
    code: 2,
    format: (error) => [`Error: ${error}`, 'Usage:', '   [flags]', '', `panic: ${error}`],
  },
  'nginx-gateway': { parser: 'pflag', code: 1, format: (error) => [`Error: ${error}`] },
};

const knownFlags = new Map(Object.entries(addonFlags).map(([name, flags]) => [name, new Set(flags.split(' '))]));

function findUsageError(program: AddonProgram, flags: ReadonlyMap<string, string>): string | undefined {
  const isPflag = usageStyles[program].parser === 'pflag';
  for (const [name, value] of flags) {
    if (!knownFlags.get(program)?.has(name))
      return isPflag ? `unknown flag: --${name}` : `flag provided but not defined: -${name}`;
    const error = findFlagValueError(program, name, value);
    if (error) return isPflag ? error : `invalid value ${goQuote(value)} for flag -${name}: parse error`;
  }
  return undefined;
}

function formatAddonHelp(program: AddonProgram): string {
  const dashes = usageStyles[program].parser === 'pflag' ? '--' : '-';
  const lines = [...(knownFlags.get(program) ?? [])].map((name) => `  ${name.length > 1 ? dashes : '-'}${name}\n`);
  const notice = formatLimitNotice(`the full help of ${program}`, 'Only the names of its flags are listed.');
  return `Usage of ${program}:\n${lines.join('')}${notice.trimEnd()}`;
}

/** `readConfig` returns the decoded configuration file of a program that has started. */
export const defineAddonProgram =
  <Program extends AddonProgram>(
    name: Program,
    run: (start: ContainerStartContext, flags: DeclaredFlags<Program>) => ContainerProgram,
    readConfig?: (start: ContainerStartContext, flags: DeclaredFlags<Program>) => Json,
  ): ProgramFactory =>
  (start) => {
    if (isHelpRequest(start.argv)) return createPrintingProgram(start, formatAddonHelp(name));
    const flags = parseArgvFlags(start.argv.slice(1));
    const error = findUsageError(name, flags);
    const { code, format } = usageStyles[name];
    if (error) return createFailingProgram(start, code, format(error, start.argv[0] ?? name));

    const program = run(start, flags);
    if (program.ending) return program;

    return withNotices(program, start.at + 50, () =>
      listSettingNotices(name, { flags, config: readConfig?.(start, flags), address: start.ip }),
    );
  };

/** For an add-on whose settings are not declared. The real program would apply another flag, or exit. */
export const reportOtherFlags =
  (name: string, shipped: RegExp, run: ProgramFactory): ProgramFactory =>
  (start) =>
    withNotices(run(start), start.at + 50, () =>
      [...parseArgvFlags(start.argv.slice(1)).keys()]
        .filter((flag) => flag !== 'v' && !shipped.test(flag))
        .map((flag) => formatSettingNotice(name, `--${flag}`)),
    );
