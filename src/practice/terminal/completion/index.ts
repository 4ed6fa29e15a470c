// Tab completion for the word before the cursor: commands, files, variables, and the suggestions of kubectl and helm.

import { parseHostsFile } from '#linux/host/index.ts';
import { builtinNames, type Shell } from '#linux/shell/index.ts';
import { type HostMachine, systemctlVerbs } from '#node/commands/index.ts';
import { type PartialCommandLine, parsePartialCommandLine, quoteCompletion } from './commandLine.ts';

export interface LineCompletions {
  /** The offset in the line of the word that a candidate replaces. */
  from: number;
  words: readonly string[];
  /** A description of each candidate, if available. */
  descriptions?: readonly string[];
}

/** Runs a program with these arguments and returns its output. */
type RunProgram = (program: 'helm' | 'kubectl' | 'cka-lab', args: readonly string[]) => string;

/** Commands that take another command as their arguments. */
const wrapperCommands = new Set(['command', 'exec', 'nohup', 'sudo', 'time', 'watch', 'xargs']);
const keywords = [
  'case',
  'do',
  'done',
  'elif',
  'else',
  'esac',
  'fi',
  'for',
  'function',
  'if',
  'in',
  'select',
  'then',
  'time',
  'until',
  'while',
];

/** Cobra's ShellCompDirective bit flags. */
const directives = { error: 1, noSpace: 2, noFiles: 4, extensions: 8, folders: 16, inOrder: 32 };

type Proposal = Pick<LineCompletions, 'words' | 'descriptions'> & { from?: number };

export function completeLine(shell: Shell, line: string, runProgram: RunProgram): LineCompletions {
  const typed = parsePartialCommandLine(line);
  const variable = /(?:^|[^\\])\$(\{?)(\w*)$/.exec(line);
  if (variable && typed.quote !== "'") return variables(shell, line, variable);
  const proposal = typed.isFile ? files(shell, typed) : completeCommand(shell, stripWrapperCommands(typed), runProgram);
  return { from: typed.from, ...proposal };
}

/** `sudo -u root kubectl ge` is completed as `kubectl ge`. */
function stripWrapperCommands(typed: PartialCommandLine): PartialCommandLine {
  const { words } = typed;
  const [command] = words.slice(0, -1);
  if (command === undefined || !wrapperCommands.has(command)) return typed;
  const next = words.findIndex((word, index) => index > 0 && index < words.length - 1 && !word.startsWith('-'));
  return stripWrapperCommands({ ...typed, words: next < 0 ? words.slice(-1) : words.slice(next) });
}

function completeCommand(shell: Shell, typed: PartialCommandLine, runProgram: RunProgram): Proposal {
  const [name = '', ...args] = typed.words;
  if (args.length === 0) return completeCommandName(shell, typed);

  const [program, ...more] = (shell.aliases.get(name) ?? name).split(' ');
  if (name === 'cka-lab' && args.length > 1 && ['kubectl', 'helm', 'ssh'].includes(args[0] ?? ''))
    return completeCommand(shell, { ...typed, words: args }, runProgram);
  if (program === 'kubectl' || program === 'helm' || program === 'cka-lab')
    return completeWithCobra(shell, typed, [...more, ...args], (words) => runProgram(program, words));
  if (name === 'ssh') return completeHostname(shell, typed);
  if (name === 'systemctl' || name === 'journalctl') return completeSystemd(shell, typed);

  return files(shell, typed, name === 'cd' || name === 'pushd' || name === 'rmdir' ? () => false : undefined);
}

function variables(shell: Shell, line: string, [, brace = '', start = '']: RegExpExecArray): LineCompletions {
  const names = Object.keys(shell.variables.environment()).filter((name) => name.startsWith(start));
  return { from: line.length - start.length, words: names.sort().map((name) => name + (brace === '' ? ' ' : '}')) };
}

function completeCommandName(shell: Shell, typed: PartialCommandLine): Proposal {
  const word = typed.current;
  if (word.includes('/') || word.startsWith('~')) return files(shell, typed);
  const names = new Set([
    ...shell.aliases.keys(),
    ...shell.functions.keys(),
    ...builtinNames,
    ...keywords,
    ...shell.machine.programs(),
  ]);
  return {
    words: [...names]
      .filter((name) => /^[\w.+-]/.test(name) && name.startsWith(word))
      .sort()
      .map((name) => `${quoteCompletion(name, typed.quote)} `),
  };
}

/** Completes the hostnames listed in /etc/hosts. */
function completeHostname(shell: Shell, typed: PartialCommandLine): Proposal {
  const word = typed.current;
  const { files } = shell.machine;
  const names = parseHostsFile(files.stat('/etc/hosts') ? files.read('/etc/hosts') : '').flatMap((line) => line.names);
  const [user = ''] = /^.*@/.exec(word) ?? [];
  return {
    words: [...new Set(names)]
      .filter((name) => `${user}${name}`.startsWith(word))
      .sort()
      .map((name) => `${user}${name} `),
  };
}

/** Completes a systemctl subcommand and then unit names. For journalctl, completes a unit name after `-u`. */
function completeSystemd(shell: Shell, typed: PartialCommandLine): Proposal {
  const word = typed.current;
  const [name, ...args] = typed.words;
  const wantsVerb = name === 'systemctl' && args.slice(0, -1).every((arg) => arg.startsWith('-'));
  if (name === 'journalctl' && !/^(?:-\w*u|--unit)$/.test(args.at(-2) ?? '')) return files(shell, typed);
  const units = Object.keys((shell.machine as HostMachine).host.units).map((unit) =>
    unit.includes('.') ? unit : `${unit}.service`,
  );
  return {
    words: (wantsVerb ? systemctlVerbs() : units)
      .filter((one) => one.startsWith(word))
      .sort()
      .map((one) => `${one} `),
  };
}

function completeWithCobra(
  shell: Shell,
  typed: PartialCommandLine,
  args: readonly string[],
  runProgram: (words: readonly string[]) => string,
): Proposal {
  const lines = runProgram(['__complete', ...args])
    .split('\n')
    .filter(Boolean);
  const directive = Number(/^:(\d+)/.exec(lines.at(-1) ?? '')?.[1] ?? directives.error);
  const proposed = lines.filter((line) => !/^:\d+$/.test(line)).map((line) => line.split('\t') as [string, string?]);
  if (directive & directives.error) return files(shell, typed);
  if (directive & directives.folders) return files(shell, typed, () => false);

  const extensions = proposed.map(([word]) => word);
  if (directive & directives.extensions)
    return files(shell, typed, (name) => extensions.some((extension) => name.endsWith(`.${extension}`)));

  // The value after `--output=` is completed as a separate word.
  const word = args.at(-1) ?? '';
  const value = /^-.*?=/.exec(word)?.[0].length ?? 0;
  const fitting = proposed.filter(([name]) => name.startsWith(word.slice(value)));
  if (!(directive & directives.inOrder)) fitting.sort(([one], [other]) => (one < other ? -1 : 1));
  if (fitting.length === 0 && !(directive & directives.noFiles)) return files(shell, typed);

  const space = directive & directives.noSpace ? '' : ' ';
  return {
    ...(value > 0 ? { from: typed.from + value } : {}),
    words: fitting.map(([name]) => quoteCompletion(name, typed.quote) + space),
    ...(fitting.some(([, text]) => text) ? { descriptions: fitting.map(([, text]) => text ?? '') } : {}),
  };
}

/** Completes all directories, and the files whose names satisfy `fits`. */
function files(
  shell: Shell,
  { current: whole, quote, from }: Pick<PartialCommandLine, 'current' | 'quote' | 'from'>,
  fits: (name: string) => boolean = () => true,
): Proposal {
  // Complete only the value of `KUBECONFIG=` or `--cert=`, matching readline's word breaks.
  const value = quote === '' ? (/^[\w-]+=(?:[\w./~-]*:)?/.exec(whole)?.[0].length ?? 0) : 0;
  const word = whole.slice(value);
  const slash = word.lastIndexOf('/') + 1;
  const directory = word.slice(0, slash);
  const stem = word.slice(slash);
  const expanded = directory.replace(/^~(?=\/)/, shell.variables.get('HOME') ?? '~');
  const isDirectory = (name: string): boolean =>
    shell.machine.files.stat(shell.resolve(`${expanded}${name}`))?.directory === true;
  const names = (shell.machine.files.names(shell.resolve(expanded === '' ? '.' : expanded)) ?? [])
    .filter((name) => name.startsWith(stem) && (stem.startsWith('.') || !name.startsWith('.')))
    .filter((name) => isDirectory(name) || fits(name));
  return {
    ...(value > 0 ? { from: from + value } : {}),
    words: names.map((name) => quoteCompletion(directory + name, quote) + (isDirectory(name) ? '/' : `${quote} `)),
  };
}
