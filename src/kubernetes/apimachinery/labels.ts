// Parses, matches and formats label selectors. Mirrors k8s.io/apimachinery/pkg/labels and metav1.LabelSelector.
import { tryOr } from '#lib/errors.ts';
import { getOwn, type Json, memoizeFrozen } from '#lib/json.ts';
import { compareText } from '#lib/strings.ts';
import { type FieldError, FieldPath, formatFieldError, invalidValue } from './fieldErrors.ts';
import { isQualifiedName, isValidLabelValue } from './names.ts';
import { type LabelRequirement, parseRequirements, type SelectionOperator } from './selectorParser.ts';

export type Labels = Readonly<Record<string, string>>;
const isInt64 = (text: string): boolean =>
  /^[+-]?\d+$/.test(text) && BigInt.asIntN(64, BigInt(text.replace('+', ''))) === BigInt(text.replace('+', ''));

function requirementMatches({ key, operator, values }: LabelRequirement, labels: Labels): boolean {
  const value = getOwn(labels, key);
  switch (operator) {
    case 'exists':
      return value !== undefined;
    case '!':
      return value === undefined;
    case 'in':
    case '=':
    case '==':
      return value !== undefined && values.includes(value);
    case 'notin':
    case '!=':
      return value === undefined || !values.includes(value);
    default: {
      if (value === undefined || !isInt64(value)) return false;
      const bound = BigInt(values[0] as string);
      return operator === 'gt' ? BigInt(value) > bound : BigInt(value) < bound;
    }
  }
}

/** A list of requirements that must all hold. */
export class Selector {
  readonly requirements: readonly LabelRequirement[];

  constructor(
    requirements: readonly LabelRequirement[],
    private readonly nothing = false,
  ) {
    this.requirements = [...requirements].sort((a, b) => compareText(a.key, b.key));
  }

  matches(labels: Labels | undefined): boolean {
    return !this.nothing && this.requirements.every((requirement) => requirementMatches(requirement, labels ?? {}));
  }

  /** Whether the selector matches everything. */
  get empty(): boolean {
    return !this.nothing && this.requirements.length === 0;
  }
}

const selectNothing = (): Selector => new Selector([], true);

const operatorNeeds: Partial<Record<SelectionOperator, string>> = {
  '=': 'exact-match compatibility requires one single value',
  '==': 'exact-match compatibility requires one single value',
  '!=': 'exact-match compatibility requires one single value',
  gt: "for 'Gt', 'Lt' operators, exactly one value is required",
  lt: "for 'Gt', 'Lt' operators, exactly one value is required",
};

function keyErrors(key: string): FieldError[] {
  const messages = isQualifiedName(key);
  return messages.length > 0 ? [invalidValue('<nil>', key, messages.join('; '))] : [];
}

function valueErrors({ key, operator, values }: LabelRequirement): FieldError[] {
  const at = FieldPath.root('values');
  const errors: FieldError[] = [];
  if ((operator === 'in' || operator === 'notin') && values.length === 0)
    errors.push(invalidValue(at, values, "for 'in', 'notin' operators, values set can't be empty"));
  if (operatorNeeds[operator] && values.length !== 1) errors.push(invalidValue(at, values, operatorNeeds[operator]));
  if ((operator === 'exists' || operator === '!') && values.length !== 0)
    errors.push(invalidValue(at, values, 'values set must be empty for exists and does not exist'));
  if (operator === 'gt' || operator === 'lt') {
    values.forEach((value, i) => {
      if (!isInt64(value))
        errors.push(invalidValue(at.index(i), value, "for 'Gt', 'Lt' operators, the value must be an integer"));
    });
  }

  values.forEach((value, i) => {
    const messages = isValidLabelValue(value);
    if (messages.length > 0) errors.push(invalidValue(at.index(i).key(key), value, messages.join('; ')));
  });

  return errors;
}

function failOn(errors: FieldError[]): void {
  if (errors.length === 0) return;
  const texts = [...new Set(errors.map(formatFieldError))];
  throw new Error(texts.length === 1 ? texts[0] : `[${texts.join(', ')}]`);
}

/** Returns the requirement if its key and values are valid, and throws otherwise. */
function validateRequirement(requirement: LabelRequirement): LabelRequirement {
  failOn([...keyErrors(requirement.key), ...valueErrors(requirement)]);
  return requirement;
}

/** Parses a selector such as `env in (prod,dev),tier!=back,!old`. */
export const parseSelector = (text: string): Selector =>
  new Selector(parseRequirements(text, (key) => failOn(keyErrors(key)), validateRequirement));

function requirementText({ key, operator, values }: LabelRequirement): string {
  if (operator === 'exists') return key;
  if (operator === '!') return `!${key}`;
  if (operator === 'in' || operator === 'notin') return `${key} ${operator} (${[...values].sort().join(',')})`;
  const sign = operator === 'gt' ? '>' : operator === 'lt' ? '<' : operator;
  return `${key}${sign}${values.join(',')}`;
}

/** Formats a selector for the labelSelector query parameter. */
export const formatSelector = (selector: Selector): string => selector.requirements.map(requirementText).join(',');

const expressionOperators: Record<string, SelectionOperator> = {
  In: 'in',
  NotIn: 'notin',
  Exists: 'exists',
  DoesNotExist: '!',
};

/** Builds an equality selector from a map, without validating its keys or values. */
export const selectorFromSet = (labels: Readonly<Record<string, string>>): Selector =>
  new Selector(Object.entries(labels).map(([key, value]) => ({ key, operator: '=', values: [value] })));

/** Converts a metav1.LabelSelector. A missing selector matches no objects, and an empty one matches all. */
export function fromLabelSelector(selector: Json): Selector {
  if (selector === undefined || selector === null) return selectNothing();
  return convertLabelSelector(selector);
}

const convertLabelSelector = memoizeFrozen((selector: Json): Selector => {
  const requirements = Object.entries<string>(selector.matchLabels ?? {}).map(([key, value]) =>
    validateRequirement({ key, operator: '=', values: [value] }),
  );
  for (const expression of selector.matchExpressions ?? []) {
    const operator = getOwn(expressionOperators, expression.operator);
    if (!operator)
      throw new Error(`${JSON.stringify(expression.operator ?? '')} is not a valid label selector operator`);
    requirements.push(validateRequirement({ key: expression.key, operator, values: expression.values ?? [] }));
  }
  return new Selector(requirements);
});

/** Converts to the equivalent metav1.LabelSelector. Throws for operators that it cannot express. */
export function toLabelSelector(selector: Selector, { convertsNotEqualsSelectors = false } = {}): Json {
  const names = Object.fromEntries(Object.entries(expressionOperators).map(([name, operator]) => [operator, name]));
  const matchLabels: Record<string, string> = {};
  const matchExpressions: Json[] = [];
  for (const { key, operator, values } of selector.requirements) {
    if (operator === '=' || operator === '==') matchLabels[key] = values[0] as string;
    else if (operator === 'gt' || operator === 'lt')
      throw new Error(`"${operator}" isn't supported in label selectors`);
    else if (operator === '!=' && !convertsNotEqualsSelectors)
      throw new Error('"!=" is not a valid label selector operator');
    else
      matchExpressions.push({
        key,
        operator: operator === '!=' ? 'NotIn' : names[operator],
        ...(values.length > 0 ? { values: [...values].sort() } : {}),
      });
  }
  return {
    ...(Object.keys(matchLabels).length > 0 ? { matchLabels } : {}),
    ...(matchExpressions.length > 0 ? { matchExpressions } : {}),
  };
}

/** Formats a metav1.LabelSelector for table and describe output. */
export function formatLabelSelector(selector: Json): string {
  return tryOr(() => formatSelector(fromLabelSelector(selector)) || '<none>', '<error>');
}

/** `a=1,b=2`, or `<none>`. */
export function formatLabels(labels: Labels | undefined | null): string {
  const text = Object.entries(labels ?? {})
    .map(([key, value]) => `${key}=${value}`)
    .sort()
    .join(',');
  return text || '<none>';
}
