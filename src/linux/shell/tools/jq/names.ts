// Name resolution for jq programs: variables bound by patterns, and undefined names.

import type { JqBindingPattern, JqNode } from './ast.ts';
import { JqSyntaxError } from './lexer.ts';

export const boundVariableNames = (pattern: JqBindingPattern): string[] =>
  pattern.type === 'name'
    ? [pattern.name]
    : pattern.type === 'list'
      ? pattern.items.flatMap(boundVariableNames)
      : pattern.members.flatMap(({ variable, of }) => [
          ...(variable === undefined ? [] : [variable]),
          ...(of ? boundVariableNames(of) : []),
        ]);

/** Throws a compile error for any undefined function or variable. */
export function checkNames(node: unknown, known: ReadonlySet<string>): void {
  if (typeof node !== 'object' || node === null || node instanceof Map) return;
  if (Array.isArray(node)) {
    for (const one of node) checkNames(one, known);
    return;
  }

  const one = node as JqNode;
  if (one.type === 'call' && !known.has(`${one.name}/${one.args.length}`))
    throw new JqSyntaxError(`${one.name}/${one.args.length} is not defined`, one.at, one.at + one.name.length);
  if (one.type === 'variable' && !known.has(`$${one.name}`))
    throw new JqSyntaxError(`$${one.name} is not defined`, one.at, one.at + one.name.length + 1);

  const more = new Set(known);
  if (one.type === 'define') {
    const { name, parameters, body } = one.definition;
    more.add(`${name}/${parameters.length}`);
    checkNames(
      body,
      new Set([...more, ...parameters.flatMap((parameter) => [`${parameter.replace('$', '')}/0`, parameter])]),
    );
    checkNames(one.body, more);
    return;
  }

  if (one.type === 'bind') {
    checkNames(one.source, known);
    for (const name of one.patterns.flatMap(boundVariableNames)) more.add(`$${name}`);
    checkNames([one.patterns, one.body], more);
    return;
  }

  if (one.type === 'reduce' || one.type === 'foreach') {
    checkNames([one.source, one.first], known);
    for (const name of boundVariableNames(one.pattern)) more.add(`$${name}`);
    checkNames([one.step, one.type === 'foreach' ? one.shown : undefined], more);
    return;
  }

  for (const value of Object.values(one)) checkNames(value, known);
}

export function callsInput(node: unknown): boolean {
  if (typeof node !== 'object' || node === null) return false;

  const one = node as JqNode;
  return (one.type === 'call' && ['input', 'inputs'].includes(one.name)) || Object.values(one).some(callsInput);
}
