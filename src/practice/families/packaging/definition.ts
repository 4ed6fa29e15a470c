// The goal `definition`: write a CustomResourceDefinition.

import { joinWithAnd } from '#lib/formats/stringFormat.ts';
import type { CheckCondition } from '../../labs/checks/condition.ts';
import type { CheckTarget } from '../../labs/checks/target.ts';
import { asSlight, constraintCheck, expectNone, expectValue, objectCheck, type TaskCheck } from '../checks.ts';
import { kubernetesDocs } from '../docs.ts';
import { defineGoal, type TaskContent } from '../family.ts';
import { applyCommand, script, stepComment, taskScript, withOutput } from '../scripts.ts';
import { composeTask, type Subtask } from '../subtasks.ts';
import { code, codeList, gradedBy, type OptionalItems, paragraph, presentItems } from '../text.ts';
import { apiGroupNames, type CustomKind, customKinds, definitionManifest } from './customKinds.ts';

const features = ['short-name', 'enum', 'range', 'required', 'default', 'column'] as const;

type Feature = (typeof features)[number];

interface DefinitionSpec {
  custom: CustomKind;
  group: string;
  version: string;
  isNamespaced: boolean;
  features: Feature[];
  maximum: number;
}

const defaultAmount = 2;

function applyDefinition(
  { custom, group, version, isNamespaced, features: own, maximum }: DefinitionSpec,
  amountSchema: object = {},
): string {
  const { choice, amount, shortName } = custom;
  const has = (feature: Feature): boolean => own.includes(feature);
  const schema = {
    type: 'object',
    ...(has('required') && { required: [choice.field] }),
    properties: {
      [choice.field]: { type: 'string', ...(has('enum') && { enum: Object.keys(choice.values) }) },
      [amount.field]: {
        type: 'integer',
        ...(has('range') && { minimum: 1, maximum }),
        ...(has('default') && { default: defaultAmount }),
        ...amountSchema,
      },
    },
  };
  const extras = has('column')
    ? {
        additionalPrinterColumns: [
          { name: choice.field.toUpperCase(), type: 'string', jsonPath: `.spec.${choice.field}` },
        ],
      }
    : {};
  return applyCommand(
    definitionManifest(custom, {
      group,
      version,
      isNamespaced,
      schema,
      extras,
      ...(has('short-name') && { shortNames: [shortName] }),
    }),
  );
}

function describeFeatures({
  custom: { choice, amount, shortName },
  maximum,
}: DefinitionSpec): Record<Feature, { step: string; field: string }> {
  return {
    'short-name': { step: `Add the short name ${code(shortName)}.`, field: '`names.shortNames`' },
    enum: {
      step: `Make ${code(choice.field)} an enumeration of ${codeList(Object.keys(choice.values))}.`,
      field: '`enum`',
    },
    range: {
      step: `Accept only values from 1 to ${maximum} for ${code(amount.field)}.`,
      field: '`minimum` with `maximum`',
    },
    required: { step: `Reject a \`spec\` without ${code(choice.field)}.`, field: '`required`' },
    default: { step: `Set ${code(amount.field)} to ${defaultAmount} if a \`spec\` omits it.`, field: '`default`' },
    column: {
      step: `Show ${code(choice.field)} in a column ${code(choice.field.toUpperCase())} of \`kubectl get\`.`,

      field: '`additionalPrinterColumns`',
    },
  };
}

// CEL for the parts of the schema. A missing part is empty.
const servedVersions = 'object.spec.versions.filter(v, v.served)';
const root = `(${servedVersions} + object.spec.versions)[0].schema.openAPIV3Schema`;
const specSchema = `${root}.?properties.?spec.orValue({})`;
const requiredFields = `${specSchema}.?required.orValue([])`;
const schemaOf = (field: string): string => `${specSchema}.?properties[?"${field}"].orValue({})`;

function expectFeature({ custom, maximum }: DefinitionSpec, feature: Feature): CheckCondition {
  const { choice, amount, shortName } = custom;
  const values = Object.keys(choice.values).sort();
  const shortNames = 'object.spec.names.?shortNames.orValue([])';
  const columns = `${servedVersions}[0].?additionalPrinterColumns.orValue([])`;
  const isAccepted =
    '(!has(s.enum) || n in s.enum) && (!has(s.minimum) || n > s.minimum || n == s.minimum && !s.?exclusiveMinimum.orValue(false)) && ' +
    '(!has(s.maximum) || n < s.maximum || n == s.maximum && !s.?exclusiveMaximum.orValue(false))';

  return {
    'short-name': { that: `"${shortName}" in ${shortNames}`, expect: `the short name ${shortName}`, found: shortNames },
    enum: expectValue(
      `${schemaOf(choice.field)}.?enum.orValue([]).sort()`,
      values,
      `an enumeration of ${values.join(', ')}`,
    ),
    range: {
      that: `[${schemaOf(amount.field)}].all(s, lists.range(${maximum + 2}).all(n, (${isAccepted}) == (n >= 1 && n <= ${maximum})))`,
      expect: `a minimum of 1 and a maximum of ${maximum} for ${amount.field}`,
      found: schemaOf(amount.field),
    },
    required: {
      that: `"${choice.field}" in ${requiredFields}`,
      expect: `${choice.field} as a required field`,
      found: requiredFields,
    },
    default: expectValue(
      `${schemaOf(amount.field)}.default`,
      defaultAmount,
      `the default ${defaultAmount} for ${amount.field}`,
    ),
    column: {
      that: `${columns}.exists(c, c.name.lowerAscii() == "${choice.field}" && c.jsonPath == ".spec.${choice.field}" && c.type == "string" && c.?priority.orValue(0) == 0)`,
      expect: `a string column that shows .spec.${choice.field} by default`,
      found: columns,
    },
  }[feature];
}

/** Lists the keywords that no item asks for. */
function listKeywordConditions({
  custom: { choice, amount },
  features: own,
  maximum,
}: DefinitionSpec): CheckCondition[] {
  const has = (feature: Feature): boolean => own.includes(feature);
  // `exception` is CEL for a further keyword, `key`, that is allowed with certain values.
  const listOthers = (schema: string, allowed: OptionalItems<string>, exception = 'false'): string => {
    const known = ['type', 'description', 'title', 'example', 'externalDocs', 'x-kubernetes-preserve-unknown-fields'];
    return `${schema}.filter(key, !(key in ${JSON.stringify([...known, ...presentItems(allowed)])} || ${schema}[key] == false || ${exception}))`;
  };
  const expectKeywords = (subject: string, ...others: Parameters<typeof listOthers>): CheckCondition =>
    expectNone(listOthers(...others), `no other restriction or default for ${subject}`);
  const bounds = has('range') ? ['minimum', 'maximum', 'exclusiveMinimum', 'exclusiveMaximum'] : [];
  const mayBeRequired = presentItems([has('required') && choice.field, has('default') && amount.field]);

  return presentItems([
    expectNone(
      `${requiredFields}.filter(name, !(name in dyn(${JSON.stringify(mayBeRequired)})))`,
      'no other required field',
    ),
    expectKeywords(choice.field, schemaOf(choice.field), [has('enum') && 'enum']),
    expectKeywords(
      amount.field,
      schemaOf(amount.field),
      ['format', has('default') && 'default', ...bounds],
      `${has('range')} && key == "enum" && ${schemaOf(amount.field)}.enum.sort() == lists.range(${maximum}).map(n, n + 1)`,
    ),
    expectKeywords(
      'spec',
      specSchema,
      ['properties', 'required'],
      `${has('default')} && key == "default" && size(${specSchema}[key]) == 0`,
    ),
    expectKeywords(
      'the whole object',
      root,
      ['properties'],
      `${has('required')} && key == "required" && ${root}.required == ["spec"]`,
    ),
    expectNone(
      `${root}.?properties.orValue({}).filter(name, !(name in ["spec", "status"]) && size(${listOthers(`${root}.properties[name]`, [])}) > 0)`,
      'no restriction for fields outside spec',
    ),
  ]);
}

const createRulesCheck = (spec: DefinitionSpec, target: CheckTarget): TaskCheck =>
  asSlight(
    constraintCheck(
      target,
      'rules',
      'The schema has only the required rules',
      'Any additional rule rejects objects that users expect to be valid.',
      ...listKeywordConditions(spec),
    ),
  );

function listDefinitionChecks(spec: DefinitionSpec): TaskCheck[] {
  const { custom, group, version, isNamespaced } = spec;
  const target = {
    resource: 'customresourcedefinitions.apiextensions.k8s.io',
    name: `${custom.plural}.${group}`,
  } as const;
  const scope = isNamespaced ? 'Namespaced' : 'Cluster';
  const fields = [`${custom.choice.field}: string`, `${custom.amount.field}: integer`].sort();
  const declared = `[${specSchema}.?properties.orValue({})].map(all, all.map(name, name + ": " + all[name].?type.orValue("no type")).sort())[0]`;

  return [
    {
      ...target,
      id: 'names',
      kind: 'object',
      title: 'The CRD has the required names, scope and version',
      why: 'The names, the scope and the version determine the URL of the new API.',
      weight: 35,
      conditions: [
        expectValue('object.spec.names.kind', custom.kind, `the kind ${custom.kind}`),
        expectValue('object.spec.scope', scope, `the scope ${scope}`),
        expectValue(
          'object.spec.versions.filter(v, v.served).map(v, v.name)',
          [version],
          `${version} as the only served version`,
        ),
      ],
    },
    objectCheck(
      target,
      'schema',
      'The schema declares the two fields',
      'The API server rejects a value of another type, and drops a field that is not declared.',
      expectValue(declared, fields, `only ${fields.join(' and ')}`),
    ),
    ...spec.features.map((feature) => {
      const condition = expectFeature(spec, feature);
      return {
        ...objectCheck(
          target,
          feature,
          `The CRD has ${condition.expect}`,
          'The API server applies the CRD to every object of the kind.',
          condition,
        ),
        needs: ['names'],
      };
    }),
    createRulesCheck(spec, target),
  ];
}

const definitionDocs = kubernetesDocs(
  'Extend the Kubernetes API with CustomResourceDefinitions',
  'tasks/extend-kubernetes/custom-resources/custom-resource-definitions',
  'customresourcedefinition',
  'Create a CustomResourceDefinition',
);

const verifyDefinition = ({ custom, group }: DefinitionSpec): string =>
  script(
    stepComment(
      'Verify that the API server serves the kind with its schema',
      'Compare the names, the scope, and the type and limits of each field with the task.',
    ),
    'sleep 8',
    `kubectl api-resources --api-group=${group}`,
    withOutput(`kubectl explain ${custom.plural}.spec`, `^ +(?:${custom.choice.field}|${custom.amount.field}|enum:)`),
    withOutput(
      `kubectl get crd ${custom.plural}.${group} -o yaml | grep -E ' (scope|m..imum|default|rule|jsonPath):'`,
      '(\\w.*)',
    ),
  );

function listDefinitionSteps(spec: DefinitionSpec) {
  const { custom, group, version, isNamespaced } = spec;
  return [
    paragraph(
      `Create a CustomResourceDefinition (CRD) for the ${isNamespaced ? 'namespaced' : 'cluster-scoped'} kind ${code(custom.kind)},`,
      `with the plural name ${code(custom.plural)} and the API version ${code(`${group}/${version}`)}.`,
      `Declare only the string ${code(custom.choice.field)} and the integer ${code(custom.amount.field)} under \`spec\`.`,
    ),
    ...spec.features.map((feature) => gradedBy(describeFeatures(spec)[feature].step, feature)),
  ];
}

function buildDefinitionTask(spec: DefinitionSpec): TaskContent {
  const { isNamespaced } = spec;
  const described = spec.features.map((feature) => describeFeatures(spec)[feature]);
  const subtask: Subtask = {
    id: 'definition',
    steps: listDefinitionSteps(spec),
    passage: 'custom-resources#overview',
    breaks: {
      'extra-rule': ['constraints'],
      ...Object.fromEntries(spec.features.map((each) => [`no-${each}`, [each]])),
    },
    checks: listDefinitionChecks(spec),
    run: script(
      stepComment(
        'Write the CRD',
        `Adapt the example. The name must be \`PLURAL.GROUP\`. Search the same page for ${joinWithAnd(described.map(({ field }) => field))}.`,
        definitionDocs,
      ),
      applyDefinition(spec),
    ),
    wrong: [
      taskScript('scope', 'The CRD has the wrong `scope`.', applyDefinition({ ...spec, isNamespaced: !isNamespaced })),
      taskScript(
        'number',
        'You used the type `number`, which also accepts fractions.',
        applyDefinition(spec, { type: 'number' }),
      ),
      taskScript(
        'extra-rule',
        'You added a validation rule that the task does not ask for.',
        applyDefinition(spec, { 'x-kubernetes-validations': [{ rule: 'self != 4' }] }),
      ),
      ...spec.features.map((feature, i) =>
        taskScript(
          `no-${feature}`,
          `The CRD lacks ${described[i]?.field}.`,
          applyDefinition({ ...spec, features: spec.features.filter((own) => own !== feature) }),
        ),
      ),
    ],
    hint: `Search the page for ${described.map(({ field }) => field).join(', then for ')}.`,
    explanation:
      'Each version of a CRD has its own `openAPIV3Schema`. The API server validates custom resources against it, applies its defaults, and drops the fields that it does not declare.',
  };
  return composeTask([subtask], {
    profile: 'solo',
    constraints: ['Do not use CEL validation rules, and do not add other restrictions or defaults.'],
    docs: [definitionDocs],
    verify: verifyDefinition(spec),
    hints: [
      gradedBy('Copy the first example from the documentation. The name of a CRD must be `PLURAL.GROUP`.', 'names'),
    ],
    prepare: ['settle'],
  });
}

export const definitionGoal = defineGoal<DefinitionSpec>({
  id: 'definition',
  levels: [2, 3],
  draw: (draw, level) => ({
    custom: draw.pick(customKinds),
    group: draw.pick(apiGroupNames),
    version: draw.pick(['v1', 'v1alpha1', 'v1beta1']),
    isNamespaced: draw.chance(0.6),
    features: draw.sample(features, level === 2 ? 2 : 4),
    maximum: draw.pick([5, 10, 30]),
  }),
  outline: (spec) => ({
    title: 'Create a CustomResourceDefinition',
    skills: ['crds'],
    minutes: 5 + spec.features.length,
    shape: spec.features,
  }),
  build: buildDefinitionTask,
});
