// Reads a traced line from its syntax tree. Its effects lack the programs that hang, and the variables of the others.
import { findSimpleCommands } from '#linux/shell/syntaxTree.ts';
import { parseSshArguments } from '#node/commands/index.ts';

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
