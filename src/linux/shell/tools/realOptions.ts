// The options of the real programs, which tell a limit of the lab from the user's mistake. help/options.json lists
// them as option specs, from the `--help` output and the manual pages of Debian 12.
import { getOwn } from '#lib/json.ts';
import { formatLimitNotice } from '#lib/unsimulated/index.ts';
import type { CommandCall } from '../machine.ts';
import specsByProgram from './help/options.json' with { type: 'json' };
import { compileOptionSpecs, type ToolOptionTable } from './options.ts';

const aliases: Readonly<Record<string, string>> = {
  egrep: 'grep',
  fgrep: 'grep',
  gunzip: 'gzip',
  hd: 'hexdump',
  netcat: 'nc',
  zcat: 'gzip',
};

type ProgramCall = Pick<CommandCall, 'name' | 'shell'>;

const programNameOf = ({ name }: Pick<CommandCall, 'name'>): string => name.slice(name.lastIndexOf('/') + 1);

const listRealSpecs = (program: string): string[] =>
  getOwn<string>(specsByProgram, getOwn(aliases, program) ?? program)?.split(' ') ?? [];

/** BusyBox has fewer options than the listed programs. curl and openssl are not part of it. */
const isBusyboxApplet = ({ shell }: ProgramCall, program: string): boolean =>
  shell.machine.tools === 'busybox' && !/^(curl|openssl)/.test(program);

/** Whether a program of Debian has an option, given as typed: `-x`, `--name` or `--name=value`. */
export const isOptionOf = (program: string, option: string): boolean =>
  compileOptionSpecs(listRealSpecs(program)).has(option.replace(/^--?|=.*/gs, ''));

/** Whether the real counterpart of the called program has an option. */
export const isRealOption = (call: ProgramCall, option: string, program = programNameOf(call)): boolean =>
  !isBusyboxApplet(call, program) && isOptionOf(program, option);

/** Another name of a simulated option is simulated too. Every other real option is added as not simulated. */
function addRealOptions(simulated: ToolOptionTable, specs: readonly string[]): ToolOptionTable {
  const table = new Map(simulated);
  for (const spec of specs) {
    const names = [...compileOptionSpecs([`!${spec}`])];
    const same = names.map(([name]) => simulated.get(name)).find((option) => option !== undefined);
    for (const [name, option] of names)
      if (!table.has(name)) table.set(name, same?.value === option.value ? same : option);
  }
  return table;
}

/** Returns a function that gives the option table of a call: the simulated options and those of the real program. */
export function defineOptionTable(specs: readonly string[]): (call: ProgramCall) => ToolOptionTable {
  const tables = new Map<string, ToolOptionTable>();
  return (call) => {
    const program = programNameOf(call);
    const key = `${call.shell.machine.tools} ${program}`;
    return tables.getOrInsertComputed(key, () =>
      addRealOptions(compileOptionSpecs(specs), isBusyboxApplet(call, program) ? [] : listRealSpecs(program)),
    );
  };
}

/** Prints the notice for an option or a subcommand of the called program. Returns the exit status. */
export function reportUnsimulated(call: Pick<CommandCall, 'name' | 'err'>, usage: string, alternative = ''): number {
  call.err.push(formatLimitNotice(`"${programNameOf(call)} ${usage}"`, alternative));
  return 1;
}
