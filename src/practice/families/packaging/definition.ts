// The goal `definition`: write a CustomResourceDefinition.
import { joinWithAnd } from '#lib/formats/stringFormat.ts';
import type { CheckCondition } from '../../labs/checks/condition.ts';
import type { CheckTarget } from '../../labs/checks/target.ts';
import type { ProofExemption } from '../../labs/exemptions.ts';
import { expectNone, expectThat, expectValue, objectCheck, type TaskCheck } from '../checks.ts';
import { kubernetesDocs } from '../docs.ts';
import { defineGoal, type TaskContent } from '../family.ts';
import { adminKubectl, applyCommand, script, stepComment, taskScript, withOutput } from '../scripts.ts';
import { composeTask } from '../subtasks.ts';
import { code, codeList, gradedBy, type OptionalItems, presentItems } from '../text.ts';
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
}: DefinitionSpec): Record<Feature, { step: string; field: string; check?: string }> {
  return {
    'short-name': { step: `Add the short name ${code(shortName)}.`, field: '`names.shortNames`', check: 'names' },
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
      check: 'column',
      field: '`additionalPrinterColumns`',
    },
  };
}

/** Sends objects to the API server as a dry run, and compares what it would store. */
function createSchemaCheck({ custom, group, version, features: own, maximum }: DefinitionSpec): TaskCheck {
  const { choice, amount, kind } = custom;
  const [valid = ''] = Object.keys(choice.values);
  const withAmount = (value: number | string): string => `${choice.field}: ${valid}, ${amount.field}: ${value}`;
  const has = (feature: Feature): boolean => own.includes(feature);
  const samples: [fields: string, stored: string][] = [
    ...Object.keys(choice.values).map((value): [string, string] => [
      `${choice.field}: ${value}, ${amount.field}: 1`,
      `${value}/1`,
    ]),
    [withAmount(maximum), `${valid}/${maximum}`],
    [withAmount(2.5), ''],
    [`${choice.field}: 7, ${amount.field}: 1`, ''],
    [`${choice.field}: ${valid}`, `${valid}/${has('default') ? defaultAmount : ''}`],
    [`${amount.field}: 1`, has('required') ? '' : '/1'],
    [`${choice.field}: ${valid}x, ${amount.field}: 1`, has('enum') ? '' : `${valid}x/1`],
    ...[0, maximum + 1].map((value): [string, string] => [withAmount(value), has('range') ? '' : `${valid}/${value}`]),
  ];
  const create = (fields: string): string =>
    `echo '{apiVersion: ${group}/${version}, kind: ${kind}, metadata: {name: schema-sample}, ` +
    `spec: {${fields}}}' | sed '1i ---' | ${adminKubectl} create --dry-run=server -f - -o ` +
    `jsonpath='{.spec.${choice.field}}/{.spec.${amount.field}}'`;
  return {
    id: 'schema',
    kind: 'host',
    title: 'The schema accepts exactly the valid objects',
    why: 'The API server validates custom resources with the schema, and drops the fields that it does not declare.',
    weight: 50,
    host: 'controlplane',
    within: 5,
    run: Object.fromEntries(samples.map(([fields], i) => [`sample${i}`, create(fields)])),
    conditions: samples.map(([fields, stored], i) => ({
      that: `sample${i}.stdout == "${stored}"${i > 0 ? ' || sample0.status != 0' : ''}`,
      expect: `the spec {${fields}} ${stored === '' ? 'rejected' : `accepted${has('default') && !fields.includes(amount.field) ? ', with the default' : ''}`}`,
      found: `sample${i}.status != 0 ? "it is rejected" : ${JSON.stringify(stored === '' ? 'it is accepted' : 'it is stored with other values')}`,
    })),
  };
}

/** Samples cannot find every additional rule, so these conditions read the keywords of the schema. */
function listKeywordConditions({
  custom: { choice, amount },
  features: own,
  maximum,
}: DefinitionSpec): CheckCondition[] {
  const has = (feature: Feature): boolean => own.includes(feature);
  const root = 'object.spec.versions.filter(v, v.served)[0].schema.openAPIV3Schema';
  const spec = `${root}.properties.spec`;
  const schemaOf = (field: string): string => `${spec}.properties["${field}"]`;
  // `exception` is CEL for a further keyword, `key`, that is allowed with certain values.
  const listOthers = (schema: string, allowed: OptionalItems<string>, exception = 'false'): string => {
    const known = ['type', 'description', 'title', 'example', 'externalDocs', 'x-kubernetes-preserve-unknown-fields'];
    return `${schema}.filter(key, !(key in ${JSON.stringify([...known, ...presentItems(allowed)])} || ${schema}[key] == false || ${exception}))`;
  };
  const expectKeywords = (subject: string, ...others: Parameters<typeof listOthers>): CheckCondition =>
    expectNone(listOthers(...others), `no other restriction or default for ${subject}`);
  const bounds = has('range') ? ['minimum', 'maximum', 'exclusiveMinimum', 'exclusiveMaximum'] : [];
  const values = Object.keys(choice.values).sort();
  return presentItems([
    expectValue(
      `${spec}.properties.map(name, name).sort()`,
      [choice.field, amount.field].sort(),
      'only the two fields',
    ),
    has('enum') &&
      expectValue(
        `${schemaOf(choice.field)}.?enum.orValue([]).sort()`,
        values,
        `an enumeration of ${values.join(', ')}`,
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
      spec,
      ['properties', 'required'],
      `${has('default')} && key == "default" && size(${spec}[key]) == 0`,
    ),
    expectKeywords(
      'the whole object',
      root,
      ['properties'],
      `${has('required')} && key == "required" && ${root}.required == ["spec"]`,
    ),
    expectNone(
      `${root}.properties.filter(name, !(name in ["spec", "status"]) && size(${listOthers(`${root}.properties[name]`, [])}) > 0)`,
      'no restriction for fields outside spec',
    ),
  ]);
}

const createRulesCheck = (spec: DefinitionSpec, target: CheckTarget): TaskCheck =>
  objectCheck(
    target,
    'rules',
    'The schema has only the required rules',
    'Any additional rule rejects objects that users expect to be valid.',
    ...listKeywordConditions(spec),
  );

function listDefinitionChecks(spec: DefinitionSpec): TaskCheck[] {
  const { custom, group, version, isNamespaced } = spec;
  const target = {
    kind: 'object',
    resource: 'customresourcedefinitions.apiextensions.k8s.io',
    name: `${custom.plural}.${group}`,
  } as const;
  const scope = isNamespaced ? 'Namespaced' : 'Cluster';
  const column = `c.name.lowerAscii() == "${custom.choice.field}" && c.jsonPath == ".spec.${custom.choice.field}" && c.type == "string" && c.?priority.orValue(0) == 0`;
  const checks: TaskCheck[] = [
    {
      ...target,
      id: 'names',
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
        ...(spec.features.includes('short-name')
          ? [
              expectThat(
                `"${custom.shortName}" in object.spec.names.?shortNames.orValue([])`,
                `the short name ${custom.shortName}`,
                'it is missing',
              ),
            ]
          : []),
      ],
    },
    createSchemaCheck(spec),
    createRulesCheck(spec, target),
  ];
  const conditions = [
    expectThat(
      `object.spec.versions.exists(v, v.served && v.?additionalPrinterColumns.orValue([]).exists(c, ${column}))`,
      `a string column that shows .spec.${custom.choice.field} by default`,
      'no such column',
    ),
  ];
  if (spec.features.includes('column'))
    checks.push({
      ...target,
      id: 'column',
      title: 'kubectl get shows the column',
      why: 'Without printer columns, kubectl shows only the name and the age of a custom resource.',
      weight: 15,
      conditions,
    });
  return checks;
}

const exemptions: ProofExemption[] = [
  {
    proof: 'findings',
    scripts: ['definition-no-required.sh'],
    reason: 'Several schemas are correct, so the check shows an object that is accepted.',
  },
];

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

const listDefinitionSteps = ({ custom }: DefinitionSpec, described: readonly { step: string; check?: string }[]) => [
  gradedBy(
    `Declare only the string ${code(custom.choice.field)} and the integer ${code(custom.amount.field)} under \`spec\`.`,
    'names',
    'schema',
    'rules',
  ),
  ...described.map(({ step, check = 'schema' }) => gradedBy(step, check)),
];

function buildDefinitionTask(spec: DefinitionSpec): TaskContent {
  const { custom, group, version, isNamespaced } = spec;
  const described = spec.features.map((feature) => describeFeatures(spec)[feature]);
  const subtask = {
    id: 'definition',
    steps: listDefinitionSteps(spec, described),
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
          `You omitted ${described[i]?.field}.`,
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
    exemptions,
    lead:
      `Create a CustomResourceDefinition (CRD) for the ${isNamespaced ? 'namespaced' : 'cluster-scoped'} kind ` +
      `${code(custom.kind)}, with the plural name ${code(custom.plural)} and the API version ` +
      `${code(`${group}/${version}`)}:`,
    constraints: ['Do not use CEL validation rules, and do not add other restrictions or defaults.'],
    docs: [definitionDocs],
    verify: verifyDefinition(spec),
    hints: ['Copy the first example from the documentation. The name of a CRD must be `PLURAL.GROUP`.'],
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
