// The systemctl command and its legacy front end, service.
import { getOwn } from '#lib/json.ts';
import { unitNames } from '#linux/host/index.ts';
import {
  type CommandCall,
  isRealOption,
  reportUnsimulated,
  type ShellCommand,
  type ShellProgram,
} from '#linux/shell/index.ts';
import { type HostMachine, machineOf } from '../commandEnvironment.ts';
import { outputFormats } from '../journalFormats.ts';
import { rebootHost } from '../power.ts';
import { reportMissingUnits } from './bootUnits.ts';
import { mutatingVerbs } from './changes.ts';
import type { SystemctlContext, SystemctlVerb } from './context.ts';
import { listDependencies } from './dependencies.ts';
import { edit } from './edit.ts';
import { matchesPatterns, queryVerbs } from './lists.ts';
import { unitTypes } from './otherUnits.ts';
import { show } from './show.ts';
import { status } from './status.ts';
import { isSystemRunning, printSystemStatus } from './systemStatus.ts';

const power: SystemctlVerb = ({ call }) => rebootHost(call);

const verbs: Readonly<Record<string, SystemctlVerb>> = {
  ...mutatingVerbs,
  ...queryVerbs,
  edit,
  'list-dependencies': listDependencies,
  show,
  status: (context) => (context.units.length > 0 ? status(context) : printSystemStatus(context)),
  'is-system-running': isSystemRunning,
  reboot: power,
};

/** The verbs of systemd 252 that get the lab's notice unless they are in `verbs`. */
const otherRealVerbs = `add-requires add-wants bind cancel clean condreload condrestart condstop default emergency exit
  force-reload freeze get-default halt help hibernate hybrid-sleep import-environment isolate kexec kill link
  list-automounts list-jobs list-machines list-sockets log-level log-target mount-image poweroff preset preset-all
  reenable reload-or-restart reload-or-try-restart rescue revert service-log-level service-log-target service-watchdogs
  set-default set-environment set-property show-environment suspend suspend-then-hibernate switch-root thaw
  try-reload-or-restart try-restart unset-environment`;

const verbsWithoutUnit = new Set([
  'list-units',
  'list-unit-files',
  'list-timers',
  'list-dependencies',
  'daemon-reload',
  'daemon-reexec',
  'reboot',
  'reset-failed',
  'status',
  'is-system-running',
]);

const shortOptions: Readonly<Record<string, string>> = {
  a: 'all',
  f: 'force',
  l: 'full',
  n: 'lines',
  o: 'output',
  p: 'property',
  q: 'quiet',
  s: 'signal',
  t: 'type',
};
const optionsWithValue = new Set(['lines', 'output', 'property', 'type', 'state', 'signal', 'job-mode', 'preset-mode']);
const knownOptions = new Set([
  ...Object.values(shortOptions),
  ...optionsWithValue,
  'failed',
  'now',
  'no-pager',
  'no-legend',
  'no-ask-password',
  'no-block',
  'no-wall',
  'no-reload',
  'plain',
  'system',
  'value',
  'wait',
  'show-types',
  'recursive',
  'reverse',
]);

interface OptionProblem {
  unknown?: string;
  option?: string;
}

/** Options may appear anywhere among the arguments. */
function parseArgs(args: readonly string[]): {
  words: string[];
  options: Map<string, string>;
} & OptionProblem {
  const words: string[] = [];
  const options = new Map<string, string>();
  // Properties, types and states may be named one by one.
  const set = (name: string, value: string): void =>
    void options.set(
      name,
      ['property', 'type', 'state'].includes(name) && options.has(name) ? `${options.get(name)},${value}` : value,
    );
  const rest = [...args];
  const parseLong = (arg: string, name: string, value: string | undefined): OptionProblem | undefined => {
    if (!knownOptions.has(name)) return { unknown: `unrecognized option '${arg}'`, option: `--${name}` };
    const argument = value ?? (optionsWithValue.has(name) ? rest.shift() : '');
    if (argument === undefined) return { unknown: `option '--${name}' requires an argument` };
    return void set(name, argument);
  };
  const parseShort = (letters: string): OptionProblem | undefined => {
    for (let at = 0; at < letters.length; at += 1) {
      const letter = letters.charAt(at);
      const name = shortOptions[letter];
      if (name === undefined) return { unknown: `invalid option -- '${letter}'`, option: `-${letter}` };
      if (optionsWithValue.has(name)) {
        const argument = letters.slice(at + 1) || rest.shift();
        if (argument === undefined) return { unknown: `option requires an argument -- '${letter}'` };
        return void set(name, argument);
      }
      options.set(name, '');
    }
    return undefined;
  };

  for (let arg = rest.shift(); arg !== undefined; arg = rest.shift()) {
    const [, long, value] = /^--([a-z-]+)(?:=(.*))?$/s.exec(arg) ?? [];
    let problem: OptionProblem | undefined;
    if (long !== undefined) problem = parseLong(arg, long, value);
    else if (/^-[A-Za-z].*$/.test(arg)) problem = parseShort(arg.slice(1));
    else words.push(arg);
    if (problem) return { words, options, ...problem };
  }
  return { words, options };
}

/** Why the options cannot be honored. */
function optionError(options: ReadonlyMap<string, string>): string | undefined {
  const type = options
    .get('type')
    ?.split(',')
    .find((each) => !unitTypes.includes(each));
  if (type !== undefined)
    return `Unknown unit type or load state '${type}'.\nUse -t help to see a list of allowed values.`;
  const output = options.get('output');
  if (output !== undefined && !outputFormats.includes(output)) return `Unknown output '${output}'.`;
  if (!/^\d+$/.test(options.get('lines') ?? '0')) return `Failed to parse lines '${options.get('lines')}'`;
  return undefined;
}

/** Replaces glob patterns with the units that match them. The `list-*` commands take patterns themselves. */
function expandUnits({ host }: HostMachine, verb: string, words: readonly string[]): string[] {
  const patterns = verb === 'reset-failed' && words.length === 0 ? ['*'] : words;
  return patterns.flatMap((word) =>
    /[*?[]/.test(word) && !verb.startsWith('list-')
      ? unitNames(host).filter((name) => matchesPatterns(name, [word]))
      : [word],
  );
}

function* run(call: CommandCall, args: readonly string[]): ShellProgram<number> {
  const { words, options, unknown, option } = parseArgs(args);
  if (option !== undefined && isRealOption(call, option, 'systemctl')) return reportUnsimulated(call, option);
  if (unknown !== undefined) {
    call.err.push(`systemctl: ${unknown}\n`);
    return 1;
  }

  if (options.get('type') === 'help') {
    call.out.push(`Available unit types:\n${unitTypes.join('\n')}\n`);
    return 0;
  }

  const error = optionError(options);
  if (error) {
    call.err.push(`${error}\n`);
    return 1;
  }

  const [verb = 'list-units', ...units] = words;
  const handler = getOwn(verbs, verb);
  if (!handler && otherRealVerbs.split(/\s+/).includes(verb)) return reportUnsimulated(call, verb);
  if (!handler) {
    call.err.push(`Unknown command verb ${verb}.\n`);
    return 1;
  }

  if (units.length === 0 && !verbsWithoutUnit.has(verb)) {
    call.err.push('Too few arguments.\n');
    return 1;
  }

  const machine = machineOf(call);
  if (options.has('failed')) options.set('state', 'failed');

  const context: SystemctlContext = {
    call,
    machine,
    host: machine.host,
    verb,
    units: expandUnits(machine, verb, units),
    options,
  };
  if (units.length > 0 && context.units.length === 0) return verb.startsWith('is-') ? 4 : 0;

  const exitStatus = yield* handler(context);
  if (exitStatus !== 0) reportMissingUnits(context);
  return exitStatus;
}

export const systemctlVerbs = (): readonly string[] => Object.keys(verbs);

export const systemctl: ShellCommand = (call) => run(call, call.args);

export const service: ShellCommand = function* (call) {
  const [unit, verb] = call.args;
  if (unit === '--status-all') return reportUnsimulated(call, unit, 'Use "systemctl list-units --type=service".');
  if (unit === undefined || verb === undefined) {
    call.err.push('Usage: service < option > | --status-all | [ service_name [ command | --full-restart ] ]\n');
    return 1;
  }
  return yield* run(call, [verb, `${unit}.service`]);
};
