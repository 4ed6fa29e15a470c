// Reads the parts of a parsed shell script that the walkthrough needs.
import type { Command, HereDoc, Statement, SyntaxNode } from 'unbash';
import { listNodes } from '#linux/shell/syntaxTree.ts';

/** A command, a pipeline, a list or a compound command, with the script whose text its positions refer to. */
export interface ScriptPart {
  node: Statement['command'];
  script: string;
}

export const listCommands = (node: SyntaxNode): Command[] => listNodes(node).filter((each) => each.type === 'Command');

export const listHereDocs = (node: SyntaxNode): HereDoc[] => listNodes(node).filter((each) => each.type === 'HereDoc');

/** The offset after a node, or after the body of its last here-document. */
export const endOf = (node: Statement): number =>
  Math.max(node.end, ...listHereDocs(node).map(({ body, closing }) => (closing ?? body).end));

const bodyOf = ({ body, closing }: HereDoc, script: string): string => script.slice(body.pos, (closing ?? body).end);

/** The text of a part, including the bodies of its here-documents. */
export function sourceOf({ node, script }: ScriptPart): string {
  const later = listHereDocs(node).filter(({ body }) => body.pos >= node.end);
  return [script.slice(node.pos, node.end), ...later.map((hereDoc) => bodyOf(hereDoc, script))].join('\n');
}

/** A command that prints the expanded body of a here-document. */
export const printHereDoc = (hereDoc: HereDoc, script: string): string =>
  `cat ${hereDoc.operator}${hereDoc.delimiter?.text ?? ''}\n${bodyOf(hereDoc, script)}`;

/** The commands of a pipeline. Empty unless all are simple commands. */
export function stagesOf({ node }: ScriptPart): readonly Command[] {
  const stages = node.type === 'Pipeline' && node.prefixes.length === 0 ? node.commands : [node];
  return stages.every((stage) => stage.type === 'Command') ? stages : [];
}

/** The name and the arguments, as they are written. */
export const wordsOf = ({ name, args }: Command): string[] =>
  [...(name ? [name] : []), ...args].map(({ text }) => text);

/** The name and the arguments without their quotes. Expansions stay as they are written. */
export const valuesOf = ({ name, args }: Command): string[] =>
  [...(name ? [name] : []), ...args].map((word) => (word.type === 'Word' ? word.value : word.text));

/** The arguments of the program that runs, beginning with its name. */
export const withoutSudo = (words: readonly string[]): readonly string[] =>
  words[0] === 'sudo' ? words.slice(1) : words;

/** Removes flags that take a value, in the forms `--flag VALUE` and `--flag=VALUE`. Returns their values too. */
export function takeFlags(words: readonly string[], ...flags: string[]): { rest: string[]; values: string[] } {
  const rest: string[] = [];
  const values: string[] = [];
  for (let i = 0; i < words.length; i++) {
    const word = words[i] ?? '';
    if (flags.includes(word)) values.push(words[++i] ?? '');
    else if (flags.some((flag) => word.startsWith(`${flag}=`))) values.push(word.slice(word.indexOf('=') + 1));
    else rest.push(word);
  }
  return { rest, values };
}

/** The subcommand of a kubectl command, such as `patch`. */
export function kubectlVerbOf(words: readonly string[]): string | undefined {
  const [program, verb] = takeFlags(withoutSudo(words), '-n', '--namespace', '--kubeconfig', '--context').rest;
  return program === 'kubectl' ? verb : undefined;
}

export const isInPlaceSed = (words: readonly string[]): boolean =>
  withoutSudo(words)[0] === 'sed' && words.some((word) => /^(-[Ernz]*i|--in-place)/.test(word));
