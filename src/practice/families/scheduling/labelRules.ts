// The rules about node labels that a task can require, and conditions that compare a Pod template with such a rule.
import type { NodeSelectorRequirement } from '#kubernetes/apis/types.ts';
import type { CheckCondition } from '../../labs/checks/condition.ts';
import { expectNone } from '../checks.ts';
import { code } from '../text.ts';
import { controlPlaneRole, type NodeLabel, pairOf, schedulingRules } from './placement.ts';

export type RuleForm = 'equals' | 'both' | 'in' | 'not-in' | 'exists' | 'either' | 'greater';

export interface NodeRule {
  /** Completes "nodes that". */
  text: string;
  /** Alternatives, each of which is a list of requirements. */
  terms: NodeSelectorRequirement[][];
  /** The labels of the node that matches at the start, and of the node that does not. */
  matching: string[];
  rejected: string[];
  note: string;
}

export const isIn = (key: string, ...values: string[]): NodeSelectorRequirement => ({ key, operator: 'In', values });

const nodeRule = (
  text: string,
  terms: NodeRule['terms'],
  matching: NodeRule['matching'],
  rejected: NodeRule['rejected'],
  note: string,
): NodeRule => ({ text, terms, matching, rejected, note });

export function describeRule(form: RuleForm, label: NodeLabel, extra: NodeLabel): NodeRule {
  const { key, value, second, third } = label;
  const one = pairOf(label);
  const two = `${key}=${second}`;
  const three = `${key}=${third}`;
  const also = pairOf(extra);
  const own = isIn(key, value);
  const further = isIn(extra.key, extra.value);
  const rules: Record<RuleForm, NodeRule> = {
    equals: nodeRule(
      `have the label ${code(one)}`,
      [[own]],
      [one],
      [three],
      'A `nodeSelector` is enough for an exact label.',
    ),
    both: nodeRule(
      `have both labels ${code(one)} and ${code(also)}`,
      [[own, further]],
      [one, also],
      [one],
      'A node must have all labels of a `nodeSelector`.',
    ),
    in: nodeRule(
      `have the label ${code(one)} or ${code(two)}`,
      [[isIn(key, value, second)]],
      [one],
      [three],
      'The operator `In` accepts several values, which a `nodeSelector` cannot.',
    ),
    'not-in': nodeRule(
      `do not have the label ${code(three)}`,
      [[{ key, operator: 'NotIn', values: [third] }]],
      [one],
      [three],
      'The operator `NotIn` also matches nodes without the label.',
    ),
    exists: nodeRule(
      `have the label ${code(key)}, with any value`,
      [[{ key, operator: 'Exists' }]],
      [one],
      [],
      'The operator `Exists` takes no values.',
    ),
    either: nodeRule(
      `have the label ${code(one)}, the label ${code(also)}, or both`,
      [[own], [further]],
      [one],
      [three],
      'A node must match one of the `nodeSelectorTerms`, and all expressions of that term.',
    ),
    greater: nodeRule(
      'have a `generation` label greater than `4`',
      [[{ key: 'generation', operator: 'Gt', values: ['4'] }]],
      ['generation=7'],
      ['generation=4'],
      'The operator `Gt` compares integers. Write its one value as a string.',
    ),
  };
  return rules[form];
}

type Terms = NodeRule['terms'];

const keysOf = (terms: Terms): string[] => [...new Set(terms.flat().map(({ key }) => key))];

const required = schedulingRules['a required node affinity'];
const preferred = schedulingRules['a preferred node affinity'];
const selectorRequirements = `requirements({"matchLabels": ${schedulingRules['a nodeSelector']}})`;
const allRequirements = `((${required} + ${preferred}.map(t, t.preference)).map(t, requirements(t)).flatten() + ${selectorRequirements})`;

/** Stands for a missing label in a sample node. It is not a valid label value. */
const missing = '"(none)"';

/**
 * CEL for sample nodes, with every combination of values that the rule or the Pod template can tell apart. Both treat
 * any other node like one of these, so a comparison on the samples is exact.
 */
function listSampleNodes(terms: Terms): string {
  const named = terms.flat().flatMap(({ values = [] }) => values);
  const numbers = named.filter(Number).flatMap((value) => [0, Number(value) + 1, 99_991].map(String));
  const values = `([${missing}] + ${JSON.stringify([...named, ...numbers])} + ${allRequirements}.map(e, e.values).flatten() + ["another-value"]).distinct()`;
  const [first, second] = keysOf(terms);
  return second
    ? `${values}.map(a, ${values}.map(b, {"${first}": a, "${second}": b})).flatten()`
    : `${values}.map(a, {"${first}": a})`;
}

/** CEL for whether the sample `node` meets a list of requirements. It meets all those about other labels. */
const meetsAll = (requirements: string): string =>
  `${requirements}.all(e, !(e.key in node) || selects({"matchExpressions": [e]}, node[e.key] == ${missing} ? {} : node))`;

const meetsTerm = (term: string): string => `(size(requirements(${term})) > 0 && ${meetsAll(`requirements(${term})`)})`;

export const isEligible = `(${meetsAll(selectorRequirements)} && (size(${required}) == 0 || ${required}.exists(t, ${meetsTerm('t')})))`;

/** CEL for the weights of the preferences that the sample `node` meets. */
export const preferenceWeights = `${preferred}.filter(t, ${meetsTerm('t.preference')}).map(t, t.weight)`;

/** A CEL condition on every sample `node` that matches the rule, or on every one that does not. */
export function expectOfNodes(
  terms: Terms,
  which: 'matching' | 'other',
  that: string,
  expect: string,
  found: string,
): CheckCondition {
  const matches = `dyn(${JSON.stringify(terms)}).exists(term, ${meetsAll('term')})`;
  const failing = `${listSampleNodes(terms)}.filter(node, ${matches} == ${which === 'matching'} && !(${that}))`;
  const labels = `node.map(key, node[key] == ${missing} ? "no " + key + " label" : key + "=" + node[key]).join(" and ")`;
  return {
    that: `size(${failing}) == 0`,
    expect,
    found: `${failing}.map(node, "a node with " + ${labels} + " ${found}")[0]`,
  };
}

export const expectNoOtherNodes = (terms: Terms): CheckCondition =>
  expectOfNodes(terms, 'other', `!${isEligible}`, 'no other node is eligible', 'is also eligible');

/** The template may also exclude the control plane, because the tasks are about worker nodes. */
export const expectNoOtherLabels = (terms: Terms): CheckCondition =>
  expectNone(
    `${allRequirements}.filter(e, !(e.key in ${JSON.stringify(keysOf(terms))} || e.key == "${controlPlaneRole}" && e.operator == "DoesNotExist")).map(e, "it also depends on " + e.key).distinct()`,
    'a rule that depends only on the labels that the task names',
  );
