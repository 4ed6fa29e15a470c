// The syntax tree of a Go template.

import type { AtLeast } from '../tuples.ts';
import type { GoInt } from './goValues.ts';

interface At {
  at: number;
  /** The node as Go prints it in error messages. */
  source: string;
}

export type GoTemplateOperand = At &
  (
    | { kind: 'dot' }
    | { kind: 'nil' }
    | { kind: 'constant'; value: string | boolean | number | GoInt }
    | { kind: 'field'; names: string[] }
    | { kind: 'variable'; name: string; names: string[] }
    | { kind: 'function'; name: string }
    | { kind: 'pipe'; pipe: GoTemplatePipeline }
    | { kind: 'chain'; of: GoTemplateOperand; names: string[] }
  );

export interface GoTemplateCommand extends At {
  args: AtLeast<GoTemplateOperand, 1>;
}

export interface GoTemplatePipeline extends At {
  variables: string[];
  isAssign: boolean;
  commands: GoTemplateCommand[];
}

export type TemplateNode = At &
  (
    | { kind: 'text'; text: string }
    | { kind: 'action'; pipe: GoTemplatePipeline }
    | {
        kind: 'if' | 'with' | 'range';
        pipe: GoTemplatePipeline;
        then: TemplateNode[];
        otherwise: TemplateNode[] | undefined;
      }
    | { kind: 'template'; name: string; pipe: GoTemplatePipeline | undefined }
    | { kind: 'break' | 'continue' }
  );

export interface GoTemplateTree {
  name: string;
  nodes: readonly TemplateNode[];
  /** The source text that contains the template. `source` is the name of that text. */
  text: string;
  source: string;
}

/** Whether a template is only whitespace. An empty template can be redefined and never replaces an existing one. */
export const isEmptyTemplate = ({ nodes }: GoTemplateTree): boolean =>
  nodes.every((node) => node.kind === 'text' && node.text.trim() === '');
