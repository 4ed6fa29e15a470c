// The goal that rolls out a new version of a Deployment.

import { expectValue, protectOtherSettings } from '../checks.ts';
import {
  appArguments,
  containerFields,
  containerNamed,
  createKeptRolloutCheck,
  deploymentTarget,
  describeApp,
  drawTaskApp,
  otherSettingsConstraint,
  pausedScript,
  showRollout,
  type TaskApp,
} from '../deployment.ts';
import { kubernetesDocs, seeExplain } from '../docs.ts';
import { defineGoal } from '../family.ts';
import { type Fields, fieldsAt, mergeFields } from '../manifests.ts';
import { combineRequirements, type Requirement, requireFields, requireSetting, type Setting } from '../requirements.ts';
import { patchCommand, script, stepComment, tableColumns, withOutput } from '../scripts.ts';
import { composeTask, type Subtask } from '../subtasks.ts';
import { code, paragraph, presentItems } from '../text.ts';
import { listApplicationObjects } from './application.ts';
import { drawRolloutSettings } from './controls.ts';

export const docsOf = (section: string) =>
  kubernetesDocs('Deployments', 'concepts/workloads/controllers/deployment', 'deployment', section);
export const causeKey = 'kubernetes.io/change-cause';

interface UpdateSpec extends TaskApp {
  strategy: 'surge' | 'no-surge' | 'recreate' | undefined;
  settings: Setting[];
  recordsCause: boolean;
}

function requireStrategy({ app, namespace }: TaskApp, strategy: NonNullable<UpdateSpec['strategy']>): Requirement {
  const target = deploymentTarget(app, namespace);
  const rolling = (maxSurge: number): Fields =>
    fieldsAt('spec.strategy.rollingUpdate', { maxSurge, maxUnavailable: 1 - maxSurge });
  if (strategy === 'recreate') {
    const why =
      'The strategy `Recreate` causes downtime, but never runs two versions at once. It allows no `rollingUpdate` field.';
    const step = 'Make every update terminate all old Pods before it creates new ones.';
    return {
      ...requireSetting(target, {
        path: 'spec.strategy.type',
        value: 'Recreate',
        step,
        title: 'Two versions never run at once',
        why,
      }),
      fields: fieldsAt('spec.strategy', { type: 'Recreate', rollingUpdate: null }),
    };
  }
  const surge = strategy === 'surge' ? 1 : 0;
  const why =
    '`maxSurge` limits the additional Pods of a rolling update, and `maxUnavailable` limits the missing ones.';
  const limit = (field: string, count: number) => ({
    that: `string(object.spec.strategy.rollingUpdate.${field}) in ${JSON.stringify(count === 0 ? ['0', '0%'] : ['1'])}`,
    expect: `${field}: ${count}`,
  });
  return requireFields(target, {
    id: 'strategy',
    step: surge
      ? 'Allow exactly one additional Pod and no unavailable Pods during updates, for any number of replicas.'
      : 'Allow exactly one unavailable Pod and no additional Pods during updates, for any number of replicas.',
    hint: 'The limits are in `spec.strategy.rollingUpdate`.',
    title: 'Updates stay within the limits',
    why,
    conditions: [limit('maxSurge', surge), limit('maxUnavailable', 1 - surge)],
    fields: rolling(surge),
    mistake: { comment: 'You swapped `maxSurge` and `maxUnavailable`.', fields: rolling(1 - surge) },
  });
}

function requireImage(spec: UpdateSpec): Requirement[] {
  const { app, namespace, recordsCause } = spec;
  const target = deploymentTarget(app, namespace);
  const causeWhy = `\`kubectl rollout history\` shows the annotation ${code(causeKey)} of each revision.`;
  const cause = 'security update';
  const revision = 'metadata.annotations["deployment.kubernetes.io/revision"]';
  const current = `revisions.filter(r, r.${revision} == object.${revision})[0]`;
  const image = requireFields(target, {
    id: 'image',
    step: 'Roll out the image `nginx:1.29`.',
    passage: 'deployments#update-a-deployment',
    hint: '`kubectl set image` changes the image of a container.',
    title: 'The Deployment uses the new image',
    why: 'Only a change to the Pod template starts a rollout and creates a revision.',
    conditions: [expectValue(`shortImage(${containerNamed(app)}.image)`, 'nginx:1.29', 'nginx:1.29')],
    fields: containerFields(app, { image: 'nginx:1.29' }),
    mistake: {
      comment: 'The image has no tag, which selects `latest`.',
      fields: containerFields(app, { image: 'nginx' }),
    },
  });

  return presentItems<Requirement>([
    { ...image, checks: [...image.checks, { ...createKeptRolloutCheck(spec), needs: ['min-ready-seconds'] }] },
    recordsCause && {
      id: 'cause',
      step: `Record ${code(cause)} as the change cause of the new revision.`,
      passage: 'deployments#update-a-deployment',
      explanation: causeWhy,
      checks: [
        {
          id: 'cause',
          kind: 'converge',
          needs: ['image'],
          hold: 0,
          title: 'The change cause is recorded',
          why: causeWhy,
          weight: 20,
          ...target,
          with: { revisions: { resource: 'replicasets.apps', namespace, selector: `app=${app}` } },
          conditions: [expectValue(`${current}.metadata.annotations["${causeKey}"]`, cause, cause)],
        },
      ],
      fields: { metadata: { annotations: { [causeKey]: cause } } },
    },
  ]);
}

function solveInEditor(spec: UpdateSpec, replicas: number): Pick<Subtask, 'run' | 'verify'> {
  const subject = appArguments(spec);
  const template = { spec: { containers: [{ name: spec.app, image: 'nginx:1.29' }] } };
  return {
    run: script(
      stepComment(
        'Change the replicas and the image',
        '`kubectl scale` and `kubectl set image` do the same without an editor.',
      ),
      patchCommand(subject, { spec: { replicas, template } }),
    ),
    verify: script(
      showRollout(spec),
      withOutput(`kubectl get ${subject} -o wide`, tableColumns('READY', 'UP-TO-DATE', 'IMAGES')),
    ),
  };
}

function solveUpdate(spec: UpdateSpec): Pick<Subtask, 'run' | 'verify'> {
  const { app, namespace, strategy, settings, recordsCause } = spec;
  const subject = appArguments(spec);
  const scaling = settings.find(({ path }) => path === 'spec.replicas');
  const others = settings.filter((setting) => setting !== scaling);
  const edited = presentItems([
    strategy && requireStrategy(spec, strategy),
    ...others.map((setting) => requireSetting(deploymentTarget(app, namespace), setting)),
  ]);
  const keys = others.map(({ path }) => `^  ${path.replace('spec.', '')}:`);

  // The easiest task follows the tutorial on the editor, which comes before `kubectl scale` and `kubectl set`.
  if (scaling && edited.length === 0 && !recordsCause) return solveInEditor(spec, Number(scaling.value));
  return {
    run: script(
      edited.length > 0 &&
        script(
          stepComment(
            'Change the rollout settings first',
            paragraph(
              'They then apply to the rollout of the new image.',
              edited[0]?.explanation,
              seeExplain('deployment.spec'),
            ),
            docsOf('Strategy'),
          ),
          patchCommand(subject, mergeFields(...edited.map(({ fields }) => fields))),
        ),
      scaling && script(stepComment('Scale the Deployment'), `kubectl scale ${subject} --replicas=${scaling.value}`),
      stepComment(
        'Set the new image',
        'The argument has the form `CONTAINER=IMAGE`. `-o wide` shows the name of the container.',
      ),
      withOutput(`kubectl get ${subject} -o wide`, tableColumns('CONTAINERS', 'IMAGES')),
      `kubectl set image ${subject} ${app}=nginx:1.29`,
      recordsCause &&
        script(
          stepComment(
            'Record the change cause',
            'Do this after the change, because the annotation is copied to the current revision.',
          ),
          `kubectl annotate ${subject} ${causeKey}='security update'`,
        ),
    ),
    verify: script(
      showRollout(spec),
      withOutput(`kubectl get ${subject} -o wide`, tableColumns('READY', 'UP-TO-DATE', 'IMAGES')),
      edited.length > 0 &&
        withOutput(
          `kubectl get ${subject} -o yaml`,
          '^  strategy:',
          '^    (?:rollingUpdate|  max\\w+|type: R\\w+)',
          ...keys,
        ),
      recordsCause && `kubectl rollout history ${subject}`,
    ),
  };
}

export const updateGoal = defineGoal<UpdateSpec>({
  id: 'update',
  draw(draw, level) {
    const replicas = draw.int(3, 4);
    const scaling: Setting = {
      path: 'spec.replicas',
      value: replicas,
      step: `Scale the Deployment to ${replicas} replicas.`,
      passage: 'kubectl#update-and-delete-objects',
      title: 'The Deployment has the required number of replicas',
      why: 'Scaling resizes existing ReplicaSets, and does not create a revision.',
    };
    return {
      ...drawTaskApp(draw, 2),
      strategy: level === 1 ? undefined : draw.pick(['surge', 'no-surge', 'recreate']),
      settings: level === 1 ? [scaling] : draw.sample([scaling, ...drawRolloutSettings(draw)], level - 1),
      recordsCause: level === 3 || draw.chance(),
    };
  },
  outline: ({ strategy, settings, recordsCause }) => ({
    title: 'Update a Deployment',
    skills: ['rollouts', 'deployments'],
    minutes: (strategy ? 4 : 2) + settings.length + Number(recordsCause),
    shape: [strategy?.replace('no-', ''), ...settings.map(({ path }) => path), recordsCause && 'cause'],
  }),
  build(spec) {
    const { app, namespace, strategy, settings } = spec;
    const target = deploymentTarget(app, namespace);
    const task = combineRequirements(
      'deployments#overview',
      [
        strategy && requireStrategy(spec, strategy),
        ...settings.map((setting) => requireSetting(target, setting)),
        ...requireImage(spec),
      ],
      (fields) => patchCommand(appArguments(spec), fields),
    );
    const changed = presentItems([
      strategy && 'spec.strategy',
      ...settings.map(({ path }) => path),
      'spec.template.spec.containers.*.image',
      `metadata.annotations.${causeKey}`,
    ]);
    return composeTask(
      [
        {
          ...task,
          ...solveUpdate(spec),
          explanation:
            'Only a change to the Pod template starts a rollout and creates a revision. Scaling and the rollout settings do not.',
        },
      ],
      {
        profile: 'solo',
        verify: stepComment(
          'Verify the rollout',
          'Compare the replicas, the image with its tag, and each setting with the task.',
        ),
        namespace,
        docs: [docsOf(strategy ? 'Strategy' : 'Updating a Deployment')],
        setup: listApplicationObjects(spec),
        lead: `Update the ${describeApp(spec)}:`,
        constraints: [otherSettingsConstraint],
        hints: [
          '`kubectl explain deployment.spec` lists the settings, and `kubectl rollout status` follows the update.',
        ],
        checks: [protectOtherSettings(target, 'Deployment', changed)],
        mistakes: [pausedScript(spec, task.run)],
      },
    );
  },
});
