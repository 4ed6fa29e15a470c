// Records the values of conditions for `npm run conditions`. A condition is an operand of `if`, `?:`, `&&` or `||`.
import { readFileSync } from 'node:fs';
import { relative } from 'node:path';
import type { Plugin } from 'esbuild';
import { parseAst } from 'vitest/node';

export interface Condition {
  /** `PATH:LINE:COLUMN` */
  id: string;
  start: number;
  end: number;
}

/** What the script passes to the test run, in the JSON file that `TEST_CONDITIONS` names. */
export interface ConditionSettings {
  /** The numbers of the changed lines, by their path relative to the root. */
  lines: Readonly<Record<string, readonly number[]>>;
  /** The file to which the first `true` and the first `false` of each condition are appended. */
  log: string;
}

interface SyntaxNode {
  type: string;
  start: number;
  end: number;
  operator?: string;
  test?: SyntaxNode;
  left?: SyntaxNode;
  right?: SyntaxNode;
}

const isJunction = ({ type, operator }: SyntaxNode): boolean => type === 'LogicalExpression' && operator !== '??';

const listOperands = (node: SyntaxNode | undefined): SyntaxNode[] =>
  !node ? [] : isJunction(node) ? [...listOperands(node.left), ...listOperands(node.right)] : [node];

/** The last operand of `a && b` is only a value, unless something else tests it. */
export function listConditions(path: string, text: string, lines: readonly number[]): Condition[] {
  const found = new Set<SyntaxNode>();
  const visit = (node: SyntaxNode): void => {
    const isBranch = node.type === 'IfStatement' || node.type === 'ConditionalExpression';
    for (const operand of listOperands(isBranch ? node.test : isJunction(node) ? node.left : undefined))
      found.add(operand);
    for (const child of Object.values(node).flat()) if (typeof child?.type === 'string') visit(child);
  };
  visit(parseAst(text, { lang: path.endsWith('.tsx') ? 'tsx' : 'ts' }));

  return [...found]
    .sort((a, b) => a.start - b.start)
    .flatMap(({ start, end }) => {
      const before = text.slice(0, start).split('\n');
      const id = `${path}:${before.length}:${(before.at(-1)?.length ?? 0) + 1}`;
      return lines.includes(before.length) ? { id, start, end } : [];
    });
}

export function instrument(text: string, conditions: readonly Condition[]): string {
  const insertions = conditions.flatMap(({ id, start, end }) => [
    { at: start, text: ` __condition(${JSON.stringify(id)}, ` },
    { at: end, text: ')' },
  ]);
  return insertions
    .sort((a, b) => a.at - b.at)
    .reduceRight((result, each) => result.slice(0, each.at) + each.text + result.slice(each.at), text);
}

/** The code that precedes the bundle. It needs `require`. */
export const defineRecorder = ({ log }: ConditionSettings): string => `const __seen = new Set();
const __condition = (id, value) => {
  const line = id + ' ' + Boolean(value) + '\\n';
  if (!__seen.has(line)) require('node:fs').appendFileSync(${JSON.stringify(log)}, line);
  __seen.add(line);
  return value;
};`;

export const recordConditions = (root: string, { lines }: ConditionSettings): Plugin => ({
  name: 'record-conditions',
  setup(build) {
    build.onLoad({ filter: /\.tsx?$/ }, ({ path }) => {
      const name = relative(root, path).replaceAll('\\', '/');
      const changed = lines[name];
      if (!changed) return undefined;

      const text = readFileSync(path, 'utf8');
      return {
        contents: instrument(text, listConditions(name, text, changed)),
        loader: name.endsWith('x') ? 'tsx' : 'ts',
      };
    });
  },
});
