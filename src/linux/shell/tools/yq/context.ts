// What an expression is evaluated on. An operator of yq receives the whole list of matching nodes, and not one at a time.
import type { YqNode } from './nodes.ts';
import type { YqExpression } from './parser.ts';

export interface YqHost {
  /** Undefined if the user has disabled it, like `readFile`. */
  environment: Readonly<Record<string, string>> | undefined;
  readFile: ((path: string) => string) | undefined;
  /** The documents of `eval-all`, which operators combine with each other. */
  joined: ReadonlySet<YqNode>;
  evaluate(expression: YqExpression, context: YqContext): YqNode[];
}

export class YqContext {
  constructor(
    readonly host: YqHost,
    readonly nodes: readonly YqNode[],
    /** A missing key then matches nothing, instead of being created. */
    readonly isReadOnly = false,
    readonly variables: ReadonlyMap<string, YqNode> = new Map(),
  ) {}

  run(expression: YqExpression): YqNode[] {
    return this.host.evaluate(expression, this);
  }

  on(...nodes: YqNode[]): YqContext {
    return this.onAll(nodes);
  }

  onAll(nodes: readonly YqNode[]): YqContext {
    return new YqContext(this.host, nodes, this.isReadOnly, this.variables);
  }

  readOnly(): YqContext {
    return new YqContext(this.host, this.nodes, true, this.variables);
  }

  withVariable(name: string, value: YqNode): YqContext {
    return new YqContext(this.host, this.nodes, this.isReadOnly, new Map(this.variables).set(name, value));
  }

  /** True for an empty list too, which is why a constant after a `select` without a match is still printed. */
  get isJoined(): boolean {
    return this.nodes.every((node) => this.host.joined.has(node));
  }

  /** The contexts in which the two operands of an operator are evaluated. */
  split(): YqContext[] {
    return this.isJoined ? [this] : this.nodes.map((node) => this.on(node));
  }
}
