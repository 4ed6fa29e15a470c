// Reads a traced line from its syntax tree. Its effects lack the programs that hang, and the variables of the others.
import { quoteWord } from '#lib/formats/stringFormat.ts';
import { findSimpleCommands, type SimpleCommand } from '#linux/shell/syntaxTree.ts';
import { parseSshArguments } from '#node/commands/index.ts';
import type { CommandTrace } from './types.ts';

interface TracedCommand {
  /** The assignments, the name and the arguments, without quotes. */
  words: readonly string[];
  /** Set if ssh runs the command. */
  login?: { host: string; user: string | undefined };
}

/** Lists the simple commands of a line, with those of a remote or a nested shell in place of their caller. */
export function listTracedCommands(line: string): TracedCommand[] {
  return findSimpleCommands(line).flatMap(({ values, assignments }): TracedCommand[] => {
    const ssh = values.indexOf('ssh');
    const { name: host, user, command } = parseSshArguments(ssh < 0 ? [] : values.slice(ssh + 1));
    if (host !== undefined)
      return listTracedCommands(command.join(' ') || 'bash').map((each) => ({ login: { host, user }, ...each }));

    const words = [...assignments, ...values];
    const shell = words.findIndex((word, i) => ['sh', 'bash'].includes(word) && words[i + 1] === '-c');
    if (shell < 0) return [{ words }];

    const nested = listTracedCommands(words[shell + 2] ?? '');
    return nested.map((each) => ({ ...each, words: [...words.slice(0, shell), ...each.words] }));
  });
}

/** Returns the value of `NAME=VALUE` or `NAME VALUE`. */
export function findNamedValue(words: readonly string[], name: string): string | undefined {
  const at = words.findLastIndex((word) => word === name || word.startsWith(`${name}=`));
  return words[at] === name ? words[at + 1] : words[at]?.slice(name.length + 1);
}

export const hasExpansion = (word: string): boolean => /[$`]/.test(word.replace(/'[^']*'/g, ''));

/** Returns the line with the arguments that a failed kubectl or helm has received, in place of an alias or of variables. */
export function expandFailedCommand({ command, effects }: CommandTrace): string {
  const { argv = [] } = effects?.error?.program ?? {};
  const [program = ''] = argv;
  // The effects have only the beginning of a long argument.
  if (!/^(kubectl|helm)$/.test(program) || argv.some((word) => word.endsWith('…'))) return command;

  const programs = effects?.programs.map((run) => run.argv[0]) ?? [];
  const isOwnName = ({ values: [name] }: SimpleCommand): boolean => name === program || name === 'k';
  const listLiterals = ({ words, values }: SimpleCommand): string[] =>
    values.filter((_, i) => i > 0 && !hasExpansion(words[i] ?? '') && !words[i]?.startsWith('~'));
  const [typed] = findSimpleCommands(command)
    .filter((each) => each.words.length > 0 && (isOwnName(each) || !programs.includes(each.values[0])))
    .filter((each) => listLiterals(each).every((word) => argv.includes(word)))
    .sort((a, b) => listLiterals(b).length - listLiterals(a).length);

  if (!typed || (isOwnName(typed) && !typed.words.some(hasExpansion))) return command;
  return typed.replace(argv.map(quoteWord));
}
