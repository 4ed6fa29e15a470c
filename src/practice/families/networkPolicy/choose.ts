// The goal that chooses the correct policy among drafts with typical mistakes.

import { expectValue, type TaskCheck } from '../checks.ts';
import { defineGoal } from '../family.ts';
import { toYaml } from '../manifests.ts';
import { neutralNames } from '../names.ts';
import { script, stepComment, taskScript, withOutput } from '../scripts.ts';
import { code, codeList, paragraph } from '../text.ts';
import { createTrafficChecks, policyResource } from './checks.ts';
import {
  createProtectionCheck,
  deletePolicy,
  describeEnvironment,
  explainRules,
  labelMistakes,
  listBluntMistakes,
  noteUnreachableRanges,
  outlinePolicy,
  selectPolicyPassage,
} from './content.ts';
import { bothTypesMistake, listMistakes, type PolicyMistake } from './mistakes.ts';
import { listRules, type Policy, policyManifest } from './policy.ts';
import { defaultDenyOf, drawPolicy } from './rules.ts';
import { findTargetPorts, listPolicies, verifyTraffic } from './steps.ts';

interface ChoiceSpec {
  correct: Policy;
  /** Each result has the name of its file. */
  rejected: PolicyMistake[];
}

const createDraftCheck = (correct: Policy, deny: Policy): TaskCheck => ({
  id: 'one-draft',
  kind: 'object',
  title: 'Only the correct draft is applied',
  why: 'NetworkPolicies are additive, so a permissive policy stays in effect even when a stricter one is added.',
  weight: 25,
  resource: policyResource,
  namespace: correct.namespace,
  conditions: [
    expectValue(
      `objects.map(policy, policy.metadata.name).filter(name, name != "${deny.name}")`,
      [correct.name],
      'the policy of the correct draft, and no other',
    ),
  ],
});

const fileOf = ({ name }: Policy): string => `${name}.yaml`;

const apply = (...policies: Policy[]): string =>
  `kubectl apply ${policies.map((policy) => `-f ${fileOf(policy)}`).join(' ')}`;

const solveChoice = ({ correct, rejected }: ChoiceSpec): string =>
  script(
    findTargetPorts(correct),
    stepComment(
      'Compare the drafts in pairs',
      paragraph(
        'Check each difference against the task.',
        ...rejected.map(({ effect, result }) => `${code(fileOf(result))} ${effect}.`),
      ),
    ),
    ...rejected.map(({ result }) => withOutput(`diff ${fileOf(correct)} ${fileOf(result)} || true`, '^[<>]   [^n]')),
    stepComment('Apply the remaining draft'),
    apply(correct),
    verifyTraffic(correct),
    listPolicies(correct),
  );

export const chooseGoal = defineGoal<ChoiceSpec>({
  id: 'choose',
  levels: [1, 2],
  draw(draw, level) {
    const policy = drawPolicy(draw, level === 1 ? 'ingress' : draw.pick(['ingress', 'egress']), level);
    const rejected = draw
      .sample([...listMistakes(policy), bothTypesMistake(policy)], level + 1)
      .map((mistake) => ({ ...mistake, result: { ...mistake.result, name: draw.name(neutralNames) } }));
    return { correct: { ...policy, name: draw.name(neutralNames) }, rejected };
  },
  outline: ({ correct, rejected }) => outlinePolicy('Choose the correct NetworkPolicy', 2 + rejected.length, correct),
  build({ correct, rejected }) {
    const { namespace, direction } = correct;
    const deny = defaultDenyOf(correct);
    const drafts = [correct, ...rejected.map(({ result }) => result)].sort((a, b) => (a.name < b.name ? -1 : 1));
    const given = drafts.map(fileOf);
    return {
      ...describeEnvironment([deny], [correct]),
      files: Object.fromEntries(drafts.map((draft) => [fileOf(draft), toYaml(policyManifest(draft))])),
      given,
      task: {
        context: [
          `All ${direction} traffic is denied by default in namespace ${code(namespace)}.`,
          `${codeList(given.map((file) => `~/${file}`))} are drafts of a NetworkPolicy for its Pods labeled ${code(`app=${correct.app}`)}.`,
        ],
        note: noteUnreachableRanges(correct),
        steps: [`Apply exactly one of the drafts. It must allow only ${listRules(correct)}`],
        passage: selectPolicyPassage(correct),
        constraints: [
          'Do not allow or block any other traffic.',
          'Do not modify the files, the Pods or the existing NetworkPolicy.',
        ],
      },
      hints: [
        'Compare the drafts with `diff`. Check the selected Pods, the policy types, the peers and the ports.',
        paragraph(...explainRules(correct)),
      ],
      checks: [
        ...createTrafficChecks([correct, deny], [deny]),
        createDraftCheck(correct, deny),
        createProtectionCheck([correct], [deny], given),
      ],
      solution: solveChoice({ correct, rejected }),
      wrong: [
        ...rejected.map(({ name, effect, result }) =>
          taskScript(name, `You applied the draft that ${effect}.`, apply(result)),
        ),
        taskScript(
          'all-drafts',
          'You applied every draft, which allows everything that any of them allows.',
          apply(...drafts),
        ),
        taskScript(
          'no-default-deny',
          'You deleted the default deny policy, which allows all traffic.',
          deletePolicy(deny),
        ),
        ...listBluntMistakes(correct).slice(-1),
      ],
      breaks: { '*': ['one-draft', 'constraints'], ...labelMistakes(rejected, [correct], 'one-draft') },
      explanation: [
        'Policies are additive, so the draft makes an exception to the default deny policy. A draft that allows too much stays in effect even if you apply a stricter one afterward.',
      ],
    };
  },
});
