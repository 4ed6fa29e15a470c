// Finds and replaces the commands of a line in its syntax tree, without running it.
import { type Command, parse, type SyntaxNode } from 'unbash';
import type { Json } from '#lib/json.ts';

export interface SimpleCommand {
  /** The name and the arguments, as they are written. */
  words: readonly string[];
  /** The same words without their quotes. Expansions stay as they are written. */
  values: readonly string[];
  /** The `NAME=VALUE` words before the name, without their quotes. */
  assignments: readonly string[];
  redirects: readonly string[];
  /** Whether it reads the output of another command. */
  isPiped: boolean;
  /** Returns the line with other words for this command. A `wrapper`, such as sudo, precedes its assignments. */
  replace(words: readonly string[], options?: { wrapper?: string; redirects?: readonly string[] }): string;
}

/** Lists a node and all nodes in it, including those in substitutions. */
export function listNodes(root: SyntaxNode): SyntaxNode[] {
  const found = new Set<Json>();
  const visit = (node: Json): void => {
    if (node === null || typeof node !== 'object' || found.has(node)) return;
    found.add(node);
    // The parser computes some fields on first access, so they are not enumerable.
    for (const child of [...Object.values(node), node.value, node.parts, node.script]) visit(child);
  };
  visit(root);
  return [...found].filter(({ type }) => type !== undefined);
}

function toSimpleCommand(line: string, node: Command, isPiped: boolean): SimpleCommand {
  const sourceOf = ({ pos, end }: { pos: number; end: number }): string => line.slice(pos, end);
  const parts = [...(node.name ? [node.name] : []), ...node.args];
  const assignments = node.prefix.filter(({ type }) => type === 'Assignment').map(sourceOf);
  const written = node.redirects.map(sourceOf);

  return {
    words: parts.map(({ text }) => text),
    values: parts.map((word) => (word.type === 'Word' ? word.value : word.text)),
    assignments: node.prefix.flatMap((each) =>
      each.type === 'Assignment' ? `${each.name}=${each.value?.type === 'Word' ? each.value.value : ''}` : [],
    ),
    redirects: written,
    isPiped,
    replace(words, { wrapper, redirects = written } = {}) {
      const command = [wrapper ?? [], assignments, words, redirects].flat().join(' ');
      return line.slice(0, node.pos) + command + line.slice(node.end);
    },
  };
}

/** Returns the simple commands from left to right, including nested ones. A line with a syntax error has none. */
export function findSimpleCommands(line: string): SimpleCommand[] {
  const script = parse(line);
  const nodes = script.errors?.length ? [] : listNodes(script);
  const piped = nodes.flatMap((node) => (node.type === 'Pipeline' ? node.commands.slice(1) : []));
  // Inside backticks with escapes, positions refer to the decoded text.
  const isInLine = ({ name }: Command): boolean => !name || line.startsWith(name.text, name.pos);

  return nodes
    .filter((node) => node.type === 'Command')
    .filter(isInLine)
    .sort((a, b) => a.pos - b.pos)
    .map((node) => toSimpleCommand(line, node, piped.includes(node)));
}

/** Returns the text of each pipeline of a line, except those in substitutions. */
export function listPipelines(line: string): string[] {
  const all = listNodes(parse(line)).filter(({ type }) => type === 'Command' || type === 'Pipeline');
  const nested = new Set(all.flatMap((node) => listNodes(node).slice(1)));
  return all.filter((node) => !nested.has(node)).map(({ pos, end }) => line.slice(pos, end));
}

/** Whether a line has a variable or a tilde, which the shell of another user would expand differently. */
export const dependsOnShell = (line: string): boolean =>
  listNodes(parse(line)).some((node) =>
    node.type === 'Word'
      ? node.text.startsWith('~')
      : node.type === 'SimpleExpansion' || node.type === 'ParameterExpansion',
  );
