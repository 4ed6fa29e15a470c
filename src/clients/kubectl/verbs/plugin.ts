// kubectl plugin list: lists the executables on the PATH whose names start with `kubectl-`.
import { errorMessage, tryOr } from '#lib/errors.ts';
import { goQuote } from '#lib/go/goFormat.ts';
import { textAfterLast } from '#lib/strings.ts';
import type { KubectlCall, KubectlVerb } from '../call.ts';
import { CommandError } from '../errors.ts';
import { commandPath, findChild, type KubectlCommandFact, rootCommand } from '../grammar/commands.ts';
import { splitPathList } from '../kubeconfig/paths.ts';

function namesIn(call: KubectlCall, directory: string): string[] {
  const { files } = call.environment;
  try {
    return files
      .readDir(directory)
      .filter((name) => name.startsWith('kubectl-') && !files.stat(`${directory}/${name}`).directory);
  } catch (error) {
    call.printError(
      `Unable to read directory ${goQuote(directory)} from your PATH: ${errorMessage(error)}. Skipping...`,
    );
    return [];
  }
}

function isExecutable(call: KubectlCall, path: string): boolean {
  return tryOr(() => (call.environment.files.stat(path).mode & 0o111) !== 0, false);
}

/** Returns the built-in command that the leading words match. The remaining words count as its arguments. */
function findBuiltInCommand(words: readonly string[]): KubectlCommandFact | undefined {
  let builtIn: KubectlCommandFact | undefined;
  for (const word of words) {
    const next = findChild(builtIn ?? rootCommand, word);
    if (!next) break;
    builtIn = next;
  }
  return builtIn;
}

/** Returns the problems that prevent a plugin from running. */
function warningsOf(call: KubectlCall, path: string, name: string, before: string | undefined): string[] {
  const builtIn = findBuiltInCommand(name.split('-').slice(1));
  return [
    ...(isExecutable(call, path) ? [] : [`${path} identified as a kubectl plugin, but it is not executable`]),
    ...(before ? [`${path} is overshadowed by a similarly named plugin: ${before}`] : []),
    ...(builtIn ? [`${name} overwrites existing command: ${goQuote(commandPath(builtIn))}`] : []),
  ];
}

export const pluginList: KubectlVerb = {
  command: 'plugin list',
  run(call) {
    const directories = [
      ...new Set(splitPathList(call.environment, 'PATH').filter((directory) => directory.trim() !== '')),
    ];
    const paths = directories.flatMap((directory) => namesIn(call, directory).map((name) => `${directory}/${name}`));
    if (paths.length === 0) throw new CommandError('unable to find any kubectl plugins in your PATH');

    call.print('The following compatible plugins are available:\n\n');
    const problems: string[] = [];
    const seen = new Map<string, string>();
    for (const path of paths) {
      const name = textAfterLast(path, '/');
      call.print(call.flags.bool('name-only') ? name : path);
      const warnings = warningsOf(call, path, name, seen.get(name));
      for (const warning of warnings) call.printError(`  - warning: ${warning}`);
      problems.push(...warnings);
      seen.getOrInsert(name, path);
    }

    if (problems.length > 0)
      throw new CommandError(
        problems.length === 1 ? 'one plugin warning was found' : `${problems.length} plugin warnings were found`,
      );

    return 0;
  },
};
