// The syntax tree of a jq program.
import type { JqValue } from './values.ts';

export type JqBindingPattern =
  | { type: 'name'; name: string }
  | { type: 'list'; items: readonly JqBindingPattern[] }
  | { type: 'object'; members: readonly { key: JqNode; variable?: string; of?: JqBindingPattern }[] };

export interface JqDefinition {
  name: string;
  /** Names that start with `$` are value parameters; the others are filters. */
  parameters: readonly string[];
  body: JqNode;
}

export type JqNode =
  | { type: 'identity' }
  | { type: 'recurse' }
  | { type: 'literal'; value: JqValue }
  | { type: 'text'; parts: readonly (string | JqNode)[]; format: string | undefined }
  | { type: 'format'; name: string }
  | { type: 'variable'; name: string; at: number }
  | { type: 'index'; of: JqNode; by: JqNode; isOptional?: true }
  | { type: 'slice'; of: JqNode; from: JqNode | undefined; to: JqNode | undefined; isOptional?: true }
  | { type: 'each'; of: JqNode; isOptional?: true }
  | { type: 'try'; body: JqNode; otherwise: JqNode | undefined }
  | { type: 'array'; body: JqNode | undefined }
  | { type: 'object'; members: readonly { key: JqNode; value: JqNode }[] }
  | { type: 'negative'; of: JqNode }
  | { type: 'pipe'; left: JqNode; right: JqNode }
  | { type: 'comma'; left: JqNode; right: JqNode }
  | { type: 'operator'; operator: string; left: JqNode; right: JqNode }
  | { type: 'logical'; operator: 'and' | 'or' | '//'; left: JqNode; right: JqNode }
  | { type: 'update'; operator: string; left: JqNode; right: JqNode }
  | { type: 'if'; test: JqNode; yes: JqNode; no: JqNode | undefined }
  | { type: 'bind'; source: JqNode; patterns: readonly JqBindingPattern[]; body: JqNode }
  | { type: 'reduce'; source: JqNode; pattern: JqBindingPattern; first: JqNode; step: JqNode }
  | {
      type: 'foreach';
      source: JqNode;
      pattern: JqBindingPattern;
      first: JqNode;
      step: JqNode;
      shown: JqNode | undefined;
    }
  | { type: 'define'; definition: JqDefinition; body: JqNode }
  | { type: 'call'; name: string; args: readonly JqNode[]; at: number }
  | { type: 'label'; name: string; body: JqNode }
  | { type: 'break'; name: string };
