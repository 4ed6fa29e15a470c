// The goal `discovery`: find out what the installed CRDs add to the API.
import { expectThat } from '../checks.ts';
import { kubernetesDocs } from '../docs.ts';
import { defineGoal, type TaskContent } from '../family.ts';
import { askForFile, expectAnswer, type FileQuestion } from '../fileQuestions.ts';
import type { Manifest } from '../manifests.ts';
import { script, stepComment, tableColumns, taskScript, withOutput } from '../scripts.ts';
import { composeTask, type Subtask } from '../subtasks.ts';
import { code } from '../text.ts';
import {
  apiGroupNames,
  type CustomKind,
  createDocumentedSchema,
  customKinds,
  definitionManifest,
  describeChoice,
} from './customKinds.ts';

const questions = ['crds', 'scope', 'version', 'explain', 'field'] as const;

interface DiscoverySpec {
  group: string;
  /** The first is the subject of the questions, and the third is cluster-scoped. */
  kinds: CustomKind[];
  /** It is in a group whose name ends with the name of `group`. */
  outsider: CustomKind;
  subject: CustomKind;
  version: string;
  asksNamespaced: boolean;
  questions: (typeof questions)[number][];
}

/** With the outsider, the other group has as many CRDs as the requested one, so listing all of them earns nothing. */
const legacyKinds = [
  { kind: 'Archive', plural: 'archives' },
  { kind: 'Mirror', plural: 'mirrors' },
];

type DiscoveryQuestion = Omit<FileQuestion, 'passage' | 'file' | 'why' | 'hint'>;

function describeCrdsQuestion(group: string, kinds: readonly CustomKind[]): DiscoveryQuestion {
  const crds = 'kubectl get crds --no-headers -o custom-columns=:.metadata.name';

  return {
    step: `Write the names of the CRDs in the API group ${code(group)} to \`~/crds.txt\`, one per line.`,
    subject: 'the CRDs of the group',
    as: 'column',
    nameKind: 'customresourcedefinition.apiextensions.k8s.io',
    answer: { names: kinds.map(({ plural }) => `${plural}.${group}`) },
    inspect: script(
      stepComment(
        'List the CRDs',
        `A CRD is named \`PLURAL.GROUP\`. ${code(`legacy.${group}`)} is a different group, although \`grep\` would match it.`,
      ),
      'kubectl get crds',
    ),
    note: 'The full name of a custom resource is also the name of its CRD.',
    run: `kubectl api-resources --api-group=${group} -o name`,
    also: [
      taskScript(
        'resources',
        'Filters the CRDs by their group with JSONPath.',
        `kubectl get crds -o jsonpath='{range .items[?(@.spec.group=="${group}")]}{.metadata.name}{"\\n"}{end}'`,
      ),
    ],
    wrong: [
      taskScript('suffix', 'You also matched a group whose name has the same ending.', `${crds} | grep ${group}`),
      taskScript('all', 'You listed all CRDs instead of only the requested ones.', crds),
    ],
    explanation: 'Each CRD adds one resource to an API group.',
  };
}

function describeListQuestions({
  group,
  kinds,
  subject,
  version,
  asksNamespaced,
}: DiscoverySpec): Record<'crds' | 'scope' | 'version', DiscoveryQuestion> {
  const resources = `kubectl api-resources --api-group=${group} --no-headers`;
  const scope = asksNamespaced ? 'namespaced' : 'cluster-scoped';
  const inScope = {
    subject: `the ${scope} kinds of the group`,
    answer: { names: kinds.filter((_, i) => i < 2 === asksNamespaced).map(({ kind }) => kind) },
  };
  const printKind = "awk '{print $NF}'";
  return {
    crds: describeCrdsQuestion(group, kinds),
    scope: {
      step: `Write the kinds of the ${scope} resources in the API group ${code(group)} to \`~/scope.txt\`, one per line.`,
      subject: inScope.subject,
      as: 'column',
      // Two of the three kinds can be right, so a share would pay for listing them all.
      answer: expectAnswer(inScope).conditions,
      inspect: script(
        stepComment(`List the ${scope} resources of the group`),
        `kubectl api-resources --api-group=${group} --namespaced=${asksNamespaced}`,
      ),
      isCopied: true,
      note: 'Copy the column KIND.',
      run: `${resources} --namespaced=${asksNamespaced} | ${printKind}`,
      wrong: [
        taskScript('both', 'You listed both namespaced and cluster-scoped resources.', `${resources} | ${printKind}`),
        taskScript(
          'plural',
          'You wrote the resource names instead of the kinds.',
          `${resources} --namespaced=${asksNamespaced} | awk '{print $1}'`,
        ),
      ],
      explanation: 'A manifest names the kind of a resource, whereas URLs and RBAC rules use its plural name.',
    },
    version: {
      step: `Write only the \`apiVersion\` for a manifest of the kind ${code(subject.kind)} to \`~/version.txt\`.`,
      subject: 'the apiVersion of the kind',
      as: 'word',
      answer: `${group}/${version}`,
      inspect: script(
        stepComment(`Look up the API version of ${subject.kind}`),
        withOutput(`kubectl api-resources | grep -wE 'KIND|${subject.kind}'`, tableColumns('APIVERSION', 'KIND')),
      ),
      isCopied: true,
      run: `${resources} | awk '$NF == "${subject.kind}" {print $(NF-2)}'`,
      wrong: [
        taskScript('no-group', 'The answer lacks the API group.', `echo ${version}`),
        taskScript(
          'crd',
          'You wrote the `apiVersion` of the CRD itself.',
          `kubectl get crd ${subject.plural}.${group} -o jsonpath='{.apiVersion}'`,
        ),
      ],
      explanation:
        'The `apiVersion` of a custom resource is its group and a served version, as `kubectl api-resources` shows it.',
    },
  };
}

const listExplainMistakes = (plural: string): Subtask['wrong'] => [
  taskScript(
    'spec',
    'You saved the documentation of the whole spec instead of the one field.',
    `kubectl explain ${plural}.spec`,
  ),
  taskScript('recursive', 'You listed the fields without their descriptions.', `kubectl explain ${plural} --recursive`),
];

function describeFieldQuestions({ subject }: DiscoverySpec): Record<'explain' | 'field', DiscoveryQuestion> {
  const { kind, plural, choice, amount } = subject;
  const text = 'value.join(" ")';
  return {
    explain: {
      step: `Using kubectl, save the documentation of only the field ${code(`spec.${choice.field}`)} of the kind ${code(kind)} to \`~/explain.txt\`.`,
      subject: 'the documentation of the field',
      as: 'lines',
      answer: [
        expectThat(
          `${text}.contains(${JSON.stringify(describeChoice(subject))})`,
          `the description of spec.${choice.field}`,
          'the file does not contain it',
        ),
        expectThat(
          `!${text}.matches("(${amount.field}|priority) <integer>")`,
          'the documentation of this field only',
          'the file also documents other fields',
        ),
      ],
      note: '`kubectl explain` takes the resource, followed by the path of a field.',
      verify: withOutput('cat explain.txt', '^FIELD', '^DESCRIPTION', choice.subject),
      run: `kubectl explain ${plural}.spec.${choice.field}`,
      wrong: listExplainMistakes(plural),
      explanation: '`kubectl explain RESOURCE.PATH` prints the descriptions from the schema of the CRD.',
    },
    field: {
      step: `Find the field in the \`spec\` of a ${code(kind)} that sets the ${amount.subject}. Write only its name to \`~/field.txt\`.`,
      subject: 'the name of the field',
      as: 'word',
      answer: [
        {
          that: `value.matches("^([.]?spec[.])?${amount.field}$")`,
          expect: 'only the name of the field',
          found: 'value',
        },
      ],
      inspect: script(
        stepComment('Read the descriptions of the fields'),
        withOutput(`kubectl explain ${plural}.spec`, '<integer>', '^ +The '),
      ),
      isCopied: true,
      run: `kubectl explain ${plural}.spec | grep -B 1 '${amount.subject}' | awk 'NR == 1 {print $1}'`,
      wrong: [
        taskScript('integer', 'You wrote the name of a different integer field.', 'echo priority'),
        taskScript(
          'all',
          'You saved the whole documentation instead of only the requested part.',
          `kubectl explain ${plural}.spec`,
        ),
      ],
      explanation: '`kubectl explain RESOURCE.PATH` prints the descriptions from the schema of the CRD.',
    },
  };
}

function buildDiscoveryTask(spec: DiscoverySpec): TaskContent {
  const { group, kinds, outsider, version } = spec;
  const define = (custom: CustomKind, own: string, isNamespaced: boolean, ownVersion = 'v1'): Manifest =>
    definitionManifest(custom, {
      group: own,
      version: ownVersion,
      isNamespaced,
      schema: createDocumentedSchema(custom),
    });
  const described = { ...describeListQuestions(spec), ...describeFieldQuestions(spec) };
  const subtasks = spec.questions.map((question) =>
    askForFile({
      ...described[question],
      file: `${question}.txt`,
      passage: 'custom-resources#explore-an-unfamiliar-api',
      why: 'The API server publishes the names and schemas of all resources, including those that CRDs add.',
      hint:
        question === 'explain' || question === 'field'
          ? '`kubectl explain RESOURCE.spec` also works for custom resources.'
          : '`kubectl api-resources --api-group=GROUP` shows the resources of one group.',
    }),
  );
  return composeTask(subtasks, {
    profile: 'solo',
    context: ['Several CustomResourceDefinitions (CRDs) are installed in the cluster.'],
    docs: [
      kubernetesDocs(
        'kubectl api-resources',
        'reference/kubectl/generated/kubectl_api-resources',
        'kubectl api-resources',
      ),
      kubernetesDocs('kubectl explain', 'reference/kubectl/generated/kubectl_explain', 'kubectl explain'),
    ],
    hints: ['`kubectl get crds` lists the installed CRDs.'],
    setup: [
      ...kinds.map((custom, i) => define(custom, group, i < 2, i === 0 ? version : 'v1')),
      ...[outsider, ...legacyKinds].map((names) =>
        define({ ...outsider, ...names }, `legacy.${group}`, spec.asksNamespaced),
      ),
    ],
  });
}

export const discoveryGoal = defineGoal<DiscoverySpec>({
  id: 'discovery',
  draw(draw, level) {
    const outsider = draw.pick(customKinds);
    const subject = draw.pick(customKinds.filter((custom) => custom !== outsider));
    return {
      group: draw.pick(apiGroupNames),
      kinds: [subject, ...draw.shuffle(customKinds.filter((custom) => custom !== outsider && custom !== subject))],
      outsider,
      subject,
      version: draw.pick(['v1beta1', 'v1alpha2', 'v2']),
      asksNamespaced: draw.chance(),
      questions: draw.sample(questions, level),
    };
  },
  outline: (spec) => ({
    title: 'Explore the APIs of installed CRDs',
    skills: ['api-discovery', 'crds'],
    minutes: 1 + 2 * spec.questions.length,
    shape: spec.questions,
  }),
  build: buildDiscoveryTask,
});
