// Finds the error in a kubectl command. Each rule proposes corrected commands, and a run on a copy decides between them.

import { commandPath, findChild, rootCommand } from '#clients/kubectl/grammar/commands.ts';
import { findCommand } from '#clients/kubectl/grammar/find.ts';
import { FlagSet } from '#clients/kubectl/grammar/flagTypes.ts';
import type { ResourceDefinition } from '#kubernetes/apis/resources.ts';
import type { Container } from '#kubernetes/apis/types.ts';
import { findTypo } from '#lib/formats/editDistance.ts';
import { quoteWord } from '#lib/formats/stringFormat.ts';
import { findSimpleCommands, type SimpleCommand } from '#linux/shell/syntaxTree.ts';
import { sentence } from '../steps.ts';
import type { Answer, CommandTrace, Sentence, UserShell, WhyContext } from '../types.ts';
import { findKustomization, normalizeFileFlags } from './files.ts';
import { nameFormError, proposeNameForm } from './nameForms.ts';
import { proposePatchType } from './patches.ts';
import { inCommand, listPositionals, type Proposal, propose, type TypedCommand } from './proposals.ts';

interface CorrectionRule {
  error: RegExp;
  propose(command: TypedCommand): Proposal[];
  /** The error proves the mistake, so a single proposal only has to remove it. Otherwise the whole command has to succeed. */
  isProven?: true;
}

/** Replaces `word` and its quotes in the last argument that contains it. */
function respell({ args, word }: TypedCommand, key: string, meant: string | undefined): Proposal[] {
  const index = args.includes(word) ? args.indexOf(word) : args.findLastIndex((arg) => arg.includes(word));
  if (meant === undefined || index < 0) return [];
  const arg = args[index] ?? '';
  const typed = [`'${word}'`, `"${word}"`].find((quoted) => arg.includes(quoted)) ?? word;
  return [
    propose(
      args.toSpliced(
        index,
        1,
        arg.replace(typed, () => meant),
      ),
      key,
      { word, meant },
    ),
  ];
}

function proposeSubcommand(command: TypedCommand): Proposal[] {
  const { args, trace } = command;
  const positionals = listPositionals(command);
  let parent = rootCommand;
  for (const index of positionals) {
    const word = args[index] ?? '';
    const child = findChild(parent, word);
    if (child) {
      parent = child;
      continue;
    }
    if (parent.subcommands.length === 0) break;
    const params = { command: commandPath(parent), word };
    if (params.command === 'kubectl create' && /^po(ds?)?$/.test(word))
      return [propose(args.toSpliced(index, 1).with(positionals[0] ?? 0, 'run'), 'createPod')];
    const [type = '', name] = word.split('/');
    if (name && findChild(parent, type)) return [propose(args.toSpliced(index, 1, type, name), 'splitType')];
    const meant = findTypo(word, parent.subcommands) ?? /Did you mean this\?\s+(\S+)/.exec(trace.output)?.[1];
    if (meant) return [propose(args.toSpliced(index, 1, meant), 'subcommand', { ...params, meant })];
    // A subcommand may have been left out, such as `generic` after `create secret`.
    const names = parent.subcommands.join(', ');
    return parent.command.includes(' ')
      ? parent.subcommands.map((name) => propose(args.toSpliced(index, 0, name), 'noSubcommand', { ...params, names }))
      : [];
  }
  return [];
}

function proposeSeparator(command: TypedCommand): Proposal[] {
  const { args, word } = command;
  const [verb = -1, , program] = listPositionals(command);
  if (args[verb] !== 'exec' || args.includes('--')) return [];

  const joined = args.indexOf(word);
  if (joined >= 0 && (program === undefined || joined < program))
    return [propose(args.toSpliced(joined, 1, '--', word.slice(2)), 'separator')];
  if (program === undefined) return [];

  const dashes = args[program - 1] === '-' ? 1 : 0;
  return [propose(args.toSpliced(program - dashes, dashes, '--'), 'separator')];
}

const proposeDashes = ({ args, flags }: TypedCommand): Proposal[] =>
  args.flatMap((arg, index) => {
    const name = /^-([a-z][a-z-]+)(?:=|$)|^([a-z][a-z-]+)=/.exec(arg)?.slice(1).find(Boolean);
    if (!name || !flags.named(name) || args.slice(0, index).includes('--')) return [];
    return [propose(args.toSpliced(index, 1, arg.replace(/^-?/, '--')), 'dashes', { name })];
  });

function proposeFlag(command: TypedCommand): Proposal[] {
  const { word, flags } = command;
  const name = word.slice(2);
  const meant = findTypo(name, [...flags.byName.keys()]);
  return respell(command, 'flag', flags.byShort.has(name) ? `-${name}` : meant && `--${meant}`);
}

/** kubectl accepts any string as an image. */
const fileName = /^(\.{0,2}|~)\/|\.(ya?ml|json|txt)$/i;

function proposeRequiredFlag(command: TypedCommand): Proposal[] {
  const { args, word } = command;
  const last = listPositionals(command).at(-1) ?? 0;
  if (word === 'image' && fileName.test(args[last] ?? '')) return [];

  return [propose(args.toSpliced(last, 1, `--${word}=${args[last]}`), 'required', { word })];
}

const proposeFileFlag = (command: TypedCommand): Proposal[] =>
  listPositionals(command)
    .filter((index) => /\.(ya?ml|json)$/.test(command.args[index] ?? ''))
    .map((index) => propose(command.args.toSpliced(index, 0, '-f'), 'fileFlag'));

/** A kustomization needs `-k` and its directory. */
function proposeKustomize({ args: typed, shell }: TypedCommand): Proposal[] {
  const args = normalizeFileFlags(typed);
  const index = args.findIndex((arg) => arg === '-f' || arg === '-k');
  const path = args[index + 1];
  if (index < 0 || path === undefined) return [];

  const directory = path.replace(/(^|\/)(kustomization\.ya?ml|Kustomization)$/, '') || '.';
  const isCorrect = args[index] === '-k' && directory === path;
  if (isCorrect || path === '-' || !findKustomization(directory, shell)) return [];
  return [propose(args.toSpliced(index, 2, '-k', directory), 'kustomize')];
}

function proposeFile(command: TypedCommand): Proposal[] {
  const { word, shell } = command;
  const nameOf = (path: string): string => path.replace(/.*\//, '');
  const paths = [...new Set([word.replace(/\/?[^/]*$/, '') || '.', '.'])].flatMap(shell.listFiles);
  const names = paths.map(nameOf);
  const name = names.find((each) => [each, each.replace(/\.\w+$/, '')].includes(nameOf(word)));
  const meant = paths.find((path) => nameOf(path) === (name ?? findTypo(nameOf(word), names)));
  return respell(command, 'file', meant && quoteWord(meant.replace(/^\.\//, '')));
}

function proposeType(command: TypedCommand): Proposal[] {
  const { word, context } = command;
  const names = context.cluster.server
    .resources()
    .flatMap(({ resource, singular, shortNames }) => [resource, singular, ...shortNames]);
  return respell(command, 'type', findTypo(word, names));
}

function proposeField(command: TypedCommand): Proposal[] {
  const { args, word, shell } = command;
  const parent = args.find((arg) => arg.includes(`.${word}`))?.split(`.${word}`)[0];
  const fields = parent && shell.run(`kubectl explain ${parent}`).output.match(/(?<=^ {2})\w+(?=\t)/gm);
  return respell(command, 'field', findTypo(word, fields || []));
}

function proposeContainer({ args, trace }: TypedCommand): Proposal[] {
  const spec = trace.requests.map(({ response }) => response.body?.spec).find(Boolean);
  const names: string[] = ((spec?.template?.spec ?? spec)?.containers ?? []).map(({ name }: Container) => name);
  const index = args.findLastIndex((arg, i) => !arg.startsWith('-') && !/^(-n|--namespace)$/.test(args[i - 1] ?? ''));
  const [, given = '', image] = /^(?:(.*)=)?(.*)$/.exec(args[index] ?? '') ?? [];
  const name = names.length === 1 ? names[0] : findTypo(given, names);
  if (!name || !args.join(' ').includes('set image ')) return [];
  return [propose(args.toSpliced(index, 1, `${name}=${image}`), 'container', { names: names.join(', ') })];
}

/** Rewrites `key:value`, `key value` or `key = value` where kubectl takes a pair, starting from the end. */
function proposePair(command: TypedCommand): Proposal[] {
  const { args } = command;
  const positionals = listPositionals(command);
  const takesPairs =
    /^(label|annotate|taint|set)$/.test(args[positionals[0] ?? 0] ?? '') &&
    !positionals.some((index) => /.=./.test(args[index] ?? ''));
  const pairFlag = /^(-l|--(from-literal|env|labels|selector))(=|$)/;
  const startsPair = (arg: string, index: number): boolean =>
    (takesPairs && positionals.includes(index)) ||
    /^--[\w-]+:/.test(arg) ||
    pairFlag.test(arg.includes('=') ? arg : (args[index - 1] ?? ''));
  return [...args.entries()].reverse().flatMap(([index, arg]) =>
    (startsPair(arg, index) ? [3, 2, 1] : []).flatMap((count) => {
      const text = args.slice(index, index + count).join(' ');
      const [, key, value] = /^((?:--[\w-]+=)?[\w./-]+)(?: ?[:=] | =|:| )([^\s=-][^\s=]*)$/.exec(text) ?? [];
      // The colon of an image is not a mistake.
      if (!key || index + count > args.length || (count === 1 && args.includes('image'))) return [];
      return [propose(args.toSpliced(index, count, `${key}=${value}`), 'pair')];
    }),
  );
}

const proposeFormat = (command: TypedCommand): Proposal[] =>
  respell(
    command,
    'format',
    findTypo(command.word, /formats are: (\S+)/.exec(command.trace.output)?.[1]?.split(',') ?? []),
  );

/** Adds the closing brackets that are missing in a quoted argument, such as a patch or a JSONPath template. */
const proposeBrackets = ({ args }: TypedCommand): Proposal[] =>
  args.flatMap((arg, index) => {
    const open: string[] = [];
    const closed = arg.replace(/"(?:\\.|[^"\\])*"|[{}[\]]|'$/g, (token) => {
      if (token === '{' || token === '[') open.unshift(token === '{' ? '}' : ']');
      else if (token === "'") return open.splice(0).join('') + token;
      else if (open.includes(token)) return open.splice(0, open.indexOf(token) + 1).join('');
      return token;
    });
    return closed === arg ? [] : [propose(args.toSpliced(index, 1, closed), 'bracket')];
  });

const rules: readonly CorrectionRule[] = [
  { error: /unknown command|before plugin name/, propose: proposeSubcommand, isProven: true },
  { error: /unknown flag|Unexpected args|must specify/, propose: proposeSubcommand },
  { error: nameFormError, propose: proposeNameForm, isProven: true },
  { error: /exec \[POD\] \[COMMAND\] is not supported/, propose: proposeSeparator, isProven: true },
  { error: /^error/im, propose: proposeDashes },
  { error: /^error/im, propose: proposeBrackets },
  { error: /unknown flag: (--\S+)/, propose: proposeSeparator },
  {
    error: /unknown (?:shorthand )?flag|flag needs an argument|invalid argument/,
    propose: proposeSeparator,
    isProven: true,
  },
  { error: /unknown flag: (--[\w-]+)$/m, propose: proposeFlag, isProven: true },
  { error: /required flag\(s\) "([\w-]+)"/, propose: proposeRequiredFlag },
  { error: /Unexpected args|must specify one of -f|have a resource type/, propose: proposeFileFlag, isProven: true },
  { error: /the path "(.+?)" does not exist/, propose: proposeFile, isProven: true },
  { error: /have a resource type "(.+?)"/, propose: proposeType, isProven: true },
  { error: /field "(\w+)" does not exist/, propose: proposeField, isProven: true },
  { error: /for the output format "(\w+)"/, propose: proposeFormat, isProven: true },
  { error: /no matches for kind "Kustomization"|must be a directory/, propose: proposeKustomize, isProven: true },
  { error: /^error|is invalid/im, propose: proposeKustomize },
  { error: /^error|is invalid/im, propose: proposePatchType },
  { error: /unable to find container|image update is required|\(NotFound\)/, propose: proposeContainer },
  {
    error: /key=value|at least one|unknown flag: \S+:|invalid (label|env)|label spec|exactly one NAME|\(NotFound\)/,
    propose: proposePair,
  },
];

function findVerb(args: readonly string[], { cluster }: WhyContext): Pick<TypedCommand, 'verb' | 'flags'> {
  try {
    const { command, flags } = findCommand(args, cluster.server.release());
    return { verb: command.command, flags };
  } catch {
    return { verb: '', flags: new FlagSet(rootCommand) };
  }
}

/** kubectl blames a flag or an argument, although the subcommand does not exist. */
function findKindWithoutCommand({ effects }: CommandTrace, context: WhyContext): string | undefined {
  const [program, ...args] = effects?.error?.program?.argv ?? [];
  const create = findChild(rootCommand, 'create');
  if (program !== 'kubectl' || !create || normalizeFileFlags(args).includes('-f')) return undefined;

  const [verb, word = ''] = listPositionals({ args, flags: new FlagSet(create) }).map((index) => args[index]);
  const type = word.toLowerCase().replace(/[./].*/, '');
  const namesOf = ({ resource, singular, shortNames }: ResourceDefinition): string[] => [
    resource,
    singular,
    ...shortNames,
  ];
  const served = context.cluster.server.resources().find((each) => namesOf(each).includes(type));
  if (verb !== 'create' || !served || served.kind === 'Pod') return undefined;

  return namesOf(served).some((name) => findChild(create, name)) ? undefined : served.kind;
}

const isKubectl = (word: string): boolean => word === 'kubectl' || word === 'k';

export function findCommandError(trace: CommandTrace, shell: UserShell, context: WhyContext): Answer | undefined {
  const commands = trace.command.includes('\n') ? [] : findSimpleCommands(trace.command);
  const blame = (text: Sentence, fix: string): Answer => ({ steps: [], cause: { text, where: [inCommand], fix } });
  for (const { words, replace } of commands) {
    const [word = ''] = words;
    if (trace.output.includes(`${word}: command not found`) && findTypo(word, ['kubectl']))
      return blame(sentence('slips.program', { word }), replace(words.with(0, 'kubectl')));
  }

  if (!context.cluster.transport) return undefined;
  const kind = findKindWithoutCommand(trace, context);
  if (kind) return { steps: [], cause: { text: sentence('slips.needsManifest', { kind }), where: [inCommand] } };

  for (const command of commands.filter(({ words }) => words.some(isKubectl))) {
    const correction = correctArguments(command, { trace, shell, context });
    if (correction) return blame(correction.text, correction.line);
  }
  return undefined;
}

function correctArguments(
  { words, replace }: SimpleCommand,
  { trace, shell, context }: Pick<TypedCommand, 'trace' | 'shell' | 'context'>,
): { text: Sentence; line: string } | undefined {
  const start = words.findIndex(isKubectl) + 1;
  const args = words.slice(start);
  const toLine = (other: readonly string[]): string => replace([...words.slice(0, start), ...other]);
  const succeedsWith = (other: readonly string[]): boolean => {
    const { status, output } = shell.run(toLine(other));
    return !status && !/^error/im.test(output);
  };
  const command = { args, ...findVerb(args, context), trace, shell, context, succeedsWith };

  for (const rule of rules) {
    const [error, word = ''] = rule.error.exec(trace.output) ?? [];
    if (!error) continue;
    const proposals = rule.propose({ ...command, word });
    const isProven = rule.isProven && proposals.length === 1;
    for (const proposal of proposals) {
      const line = toLine(proposal.args);
      if (isProven ? !shell.run(line).output.includes(error) : succeedsWith(proposal.args))
        return { text: proposal.text, line };
    }
  }
  return undefined;
}
