// Estimates the worst-case cost of a CEL expression, so that the API server can reject expensive rules before they run.
// Mirrors cel-go's checker/cost.go and Kubernetes' library/cost.go.
import { getOwn } from '#lib/json.ts';
import type { CelNode } from './celCheckContext.ts';
import type { CelSizeBounds } from './celSizes.ts';
import type { CelType } from './celTypes.ts';

const most = 2 ** 64;
const capped = (cost: number): number => Math.min(cost, most);
/** Cost factors per character of a string and, below, of a regular expression. */
const perCharacter = 0.1;
const perPattern = 0.25;
const traversal = (size: number, factor = perCharacter): number => capped(Math.ceil(size * factor));
const newList = 10;
const newMap = 30;

/** The cost of an expression and the size bounds of its value. */
interface Estimate {
  cost: number;
  /** The maximum size: characters of a string, or elements of a list or map. */
  most: number;
  least: number;
  /** The schema size bounds, if the value is part of the object. */
  part?: CelSizeBounds | undefined;
  /** The estimate for the items of a list that the expression constructs. */
  elements?: Estimate | undefined;
}

type Scope = Readonly<Record<string, Estimate>>;

const fixed = (cost: number, size = 1): Estimate => ({ cost, most: size, least: size });
const unknown = (cost: number): Estimate => ({ cost, most, least: 0 });
const partial = (cost: number, part: CelSizeBounds | undefined): Estimate =>
  part ? { cost, most: part.most, least: 0, part } : unknown(cost);

const scalarNames = new Set(['bool', 'int', 'uint', 'double', 'timestamp', 'duration']);
const traversing = new Set([
  'url',
  'cidr',
  'isIP',
  'isCIDR',
  'ip',
  'quantity',
  'isQuantity',
  'semver',
  'isSemver',
  'jsonpatch.escapeKey',
]);
const listFunctions = new Set(['isSorted', 'sum', 'max', 'min', 'indexOf', 'lastIndexOf']);

class Coster {
  constructor(private readonly types: ReadonlyMap<CelNode, CelType>) {}

  private kind(node: CelNode): string {
    const type = this.types.get(node);
    return type?.kind === 'simple' ? type.name : (type?.kind ?? 'dyn');
  }

  /** Estimates a call's result from its type alone, when no better size is known. */
  private estimateFromType(node: CelNode, cost: number): Estimate {
    return scalarNames.has(this.kind(node)) ? fixed(capped(cost)) : unknown(capped(cost));
  }

  estimate(node: CelNode, scope: Scope): Estimate {
    const { op, args } = node;
    if (op === 'value')
      return fixed(0, typeof args === 'string' ? [...args].length : args instanceof Uint8Array ? args.length : 1);
    if (op === 'id') return { ...(getOwn(scope, args) ?? this.estimateFromType(node, 0)), cost: 1 };
    if (op === '.' || op === '.?') return this.select(node, scope);
    if (op === 'list') return this.list(args, scope);
    if (op === 'map') {
      const parts = (args as [CelNode, CelNode][]).flat().map((each) => this.estimate(each, scope).cost);
      return fixed(capped(parts.reduce((a, b) => a + b, newMap)), args.length);
    }

    if (op === 'call') return this.call(node, args[0], undefined, args[1], scope);
    if (op === 'rcall') return this.call(node, args[0], args[1], args[2], scope);

    return this.operator(node, scope);
  }

  private select({ args }: CelNode, scope: Scope): Estimate {
    const operand = this.estimate(args[0], scope);
    const costs = ['map', 'object', 'param'].includes(this.kind(args[0])) ? 1 : 0;
    return partial(capped(operand.cost + costs), getOwn(operand.part?.fields, args[1]));
  }

  private list(items: readonly CelNode[], scope: Scope): Estimate {
    const all = items.map((item) => this.estimate(item, scope));
    const elements = { cost: 0, most: Math.max(0, ...all.map((each) => each.most)), least: 0 };
    return { ...fixed(capped(all.reduce((sum, each) => sum + each.cost, newList)), items.length), elements };
  }

  private elementsOf({ part, elements }: Estimate): Estimate {
    return elements ?? partial(0, part?.elements);
  }

  private operator(node: CelNode, scope: Scope): Estimate {
    const { op } = node;
    const nodes: CelNode[] = Array.isArray(node.args) ? node.args : [node.args];
    if (op === '-_' && nodes[0]?.op === 'value') return fixed(0);

    const all = nodes.map((each) => this.estimate(each, scope));
    const [a = fixed(0), b = fixed(0), c = fixed(0)] = all;
    const sum = all.reduce((total, { cost }) => total + cost, 0);
    if (op === '&&' || op === '||') return fixed(capped(sum));
    if (op === '?:')
      return {
        cost: capped(a.cost + Math.max(b.cost, c.cost)),
        most: Math.max(b.most, c.most),
        least: Math.min(b.least, c.least),
      };

    if (op === '[]' || op === '[?]') return { ...this.elementsOf(a), cost: capped(sum + 1) };
    if (op === 'in') return fixed(capped(sum + (this.kind(nodes[1] as CelNode) === 'map' ? 1 : b.most)));

    const isSized = nodes.some((each) => !scalarNames.has(this.kind(each)));
    if (op === '==' || op === '!=' || (isSized && ['<', '<=', '>', '>='].includes(op)))
      return fixed(capped(sum + traversal(Math.min(a.most, b.most))));
    if (op === '+' && isSized) {
      const size = { most: capped(a.most + b.most), least: a.least + b.least };
      return { ...size, cost: capped(sum + (this.kind(node) === 'list' ? 1 : traversal(size.most))) };
    }

    return this.estimateFromType(node, sum + 1);
  }

  private call(
    node: CelNode,
    name: string,
    target: CelNode | undefined,
    args: readonly CelNode[],
    scope: Scope,
  ): Estimate {
    if (name === 'has' && !target) return fixed(this.estimate(args[0]?.args[0], scope).cost);
    const on = target && this.estimate(target, scope);
    const comprehension = on && this.comprehension(name, on, args, scope);
    if (comprehension) return comprehension;

    const all = args.map((each) => this.estimate(each, scope));
    const before = all.reduce((sum, { cost }) => sum + cost, on?.cost ?? 0);
    if (name === 'dyn' && !target) return { ...(all[0] ?? fixed(0)), cost: capped(before + 1) };

    const own = this.library(name, on, all, args, target);
    return { ...this.estimateFromType(node, 0), ...own, cost: capped(before + (own?.cost ?? 1)) };
  }

  /** Estimates a macro as cel-go expands it: an accumulator, a condition, one step per element and a result. */
  private comprehension(name: string, on: Estimate, args: readonly CelNode[], scope: Scope): Estimate | undefined {
    const count =
      /^transform|existsOne/.test(name) && args.length > 2
        ? 2
        : ['all', 'exists'].includes(name) && args.length === 3
          ? 2
          : 1;
    const element = this.elementsOf(on);
    const names = args.slice(0, count).map((each) => each.args as string);

    // Upstream has no size for map keys and treats them as empty.
    const first = on.part?.isMap ? fixed(0, 0) : count === 2 ? fixed(0) : element;
    const inner: Scope = { ...scope, [names[0] ?? '']: first, ...(count === 2 ? { [names[1] ?? '']: element } : {}) };
    const costs = (): number[] => args.slice(count).map((each) => this.estimate(each, inner).cost);
    const loop = (before: number, step: number, result: number): number =>
      capped(on.cost + before + result + on.most * step);
    const [p = 0, t = 0] = [
      'all',
      'exists',
      'exists_one',
      'existsOne',
      'map',
      'filter',
      'transformList',
      'transformMap',
    ].includes(name)
      ? costs()
      : [];
    if (name === 'all') return fixed(loop(0, p + 3, 1));
    if (name === 'exists') return fixed(loop(0, p + 4, 1));
    if (name === 'exists_one' || name === 'existsOne') return fixed(loop(0, p + 2, 2));

    const list = (cost: number, elements?: Estimate): Estimate => ({ cost, most: on.most, least: 0, elements });
    if (name === 'filter') return list(loop(newList, p + 13, 1), element);
    if (name === 'map' || name === 'transformList')
      return list(loop(newList, p + t + 12, 1), { ...this.estimate(args.at(-1) as CelNode, inner), cost: 0 });

    return name === 'transformMap' ? list(loop(newMap, p + t + newMap + 2, 1)) : undefined;
  }

  /** Estimates the functions whose cost depends on argument size. All others cost 1. */
  private library(
    name: string,
    on: Estimate | undefined,
    args: readonly Estimate[],
    nodes: readonly CelNode[],
    target: CelNode | undefined,
  ): Estimate | undefined {
    const [a = unknown(0), b = unknown(0)] = args;
    if (name === 'matches' || name === 'find' || name === 'findAll') {
      const [text, pattern] = on ? [on, a] : [a, b];
      const cost = capped(traversal(text.most + 1) * traversal(pattern.most, perPattern));
      return name === 'matches' ? fixed(cost) : { cost, most: text.most, least: 0 };
    }

    if (name === 'check') return fixed(350_000);
    if (traversing.has(name) && !on) return { cost: traversal(a.most), most: a.most, least: a.least };
    if (!on) return undefined;
    if (name === 'contains') return fixed(capped(traversal(on.most) * traversal(a.most)));
    if (name === 'format') return { cost: traversal(on.most), most, least: 0 };
    if (name === 'startsWith' || name === 'endsWith') return fixed(traversal(a.most));
    if (['lowerAscii', 'upperAscii', 'substring', 'trim'].includes(name))
      return { cost: traversal(on.most), most: on.most, least: on.least };
    if (name === 'replace')
      return { cost: traversal(on.most, 2 * perCharacter), most: maxReplacedLength(on, a, b), least: 0 };
    if (name === 'split')
      return {
        cost: traversal(on.most, 2 * perCharacter),
        most: typeof nodes[1]?.args === 'bigint' ? Number(nodes[1].args) : on.most,
        least: 0,
      };

    if (name === 'join') {
      const size = capped(
        on.most * this.elementsOf(on).most + (args.length > 0 ? a.most * Math.max(0, on.most - 1) : 0),
      );
      return { cost: traversal(size), most: size, least: 0 };
    }

    if (!listFunctions.has(name) || !target) return undefined;
    if (this.kind(target) !== 'list') return fixed(traversal(on.most));

    const element = this.elementsOf(on);
    return fixed(capped(on.most * (1 + (element.part?.isText ? traversal(element.most) : 0))));
  }
}

/** Returns the maximum length of a string after `replace`. */
function maxReplacedLength(text: Estimate, old: Estimate, by: Estimate): number {
  if (old.least === 0) return capped((text.most + 1) * by.most + text.most);
  return by.most <= old.least ? text.most : capped(Math.ceil(text.most / old.least) * by.most);
}

/** Estimates a rule's worst-case cost. `self` and `oldSelf` are the value whose schema declares the rule. */
export function estimateCelCost(root: CelNode, types: ReadonlyMap<CelNode, CelType>, self: CelSizeBounds): number {
  const value: Estimate = { cost: 1, most: self.most, least: 0, part: self };
  return new Coster(types).estimate(root, { self: value, oldSelf: value }).cost;
}
