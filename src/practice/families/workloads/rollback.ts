// The goal that rolls a Deployment back.

import { objectCheck, protectObjects, type TaskCheck } from '../checks.ts';
import {
  appArguments,
  createKeptRolloutCheck,
  deploymentTarget,
  describeApp,
  drawTaskApp,
  scaledScript,
  showApp,
  showRollout,
  type TaskApp,
} from '../deployment.ts';
import { defineGoal } from '../family.ts';
import { deploymentManifest, namespaceManifest, toYaml } from '../manifests.ts';
import { neutralNames } from '../names.ts';
import { script, stepComment, taskScript, withOutput } from '../scripts.ts';
import { code, gradedBy, paragraph, plainText } from '../text.ts';
import { webContainer } from './application.ts';
import { causeKey, docsOf } from './rollouts.ts';

interface RollbackSpec extends TaskApp {
  /** The value of a variable that differs in each revision. */
  editions: string[];
  revision: number;
  clue: 'previous' | 'cause' | 'template';
  isPaused: boolean;
}

function revisionManifest({ app, namespace }: TaskApp, edition: string, index: number): string {
  const env = [
    { name: 'EDITION', value: edition },
    { name: 'WORKERS', value: String(index + 2) },
  ];
  const manifest = deploymentManifest(app, namespace, { containers: [{ ...webContainer(app), env }] }, 1);
  return toYaml({
    ...manifest,
    metadata: { ...manifest.metadata, annotations: { [causeKey]: `ticket ${edition.length * 100 + index * 7}` } },
  });
}

const rollbackEffect =
  'A rollback restores the whole Pod template of a revision, including settings that are easy to overlook.';

function listRollbackChecks(spec: RollbackSpec, wanted: string): TaskCheck[] {
  const { app, namespace, editions, revision } = spec;
  const target = deploymentTarget(app, namespace);
  const variables = [`EDITION=${editions[revision - 1]}`, `WORKERS=${revision + 1}`];
  return [
    {
      ...objectCheck(target, 'revision', 'The Deployment has the template of the required revision', rollbackEffect, {
        that: `object.spec.template.spec.containers.map(c, [c.image] + c.env.map(e, e.name + "=" + e.value)) == ${JSON.stringify([['nginx:1.28', ...variables]])}`,
        expect: `the Pod template of ${plainText(wanted)}`,
        found: 'object.spec.template.spec.containers.map(c, [c.image] + c.env.map(e, e.name + "=" + e.value))',
      }),
      weight: 60,
    },
    createKeptRolloutCheck(spec),
    protectObjects(
      'The Deployment was not recreated, scaled or otherwise changed',
      'Recreating a Deployment deletes its history, and any other change to the template creates an untested revision.',
      8,
      // The revisions differ only in their variables.
      { ...target, fields: ['spec.replicas', 'spec.template'], ignore: ['spec.template.spec.containers.*.env'] },
    ),
  ];
}

function solveRollback(spec: RollbackSpec): string {
  const { revision, clue, isPaused } = spec;
  const subject = appArguments(spec);
  const undo = `kubectl rollout undo ${subject}${revision === 3 ? '' : ` --to-revision=${revision}`}`;
  const notes = {
    previous: 'The highest number is the current revision, so the previous one is 3.',
    cause: `Revision ${revision} has that change cause.`,
    template: `The list does not show variables, so read the Pod templates one by one. Revision ${revision} has that value.`,
  };
  const showRevision = (number: number): string =>
    withOutput(`kubectl rollout history ${subject} --revision=${number}`, '^ +(?:EDITION|WORKERS):');
  return script(
    stepComment('Find the revision', notes[clue]),
    `kubectl rollout history ${subject}`,
    clue === 'template' && revision > 1 && showRevision(1),
    showRevision(revision),
    isPaused
      ? script(
          stepComment(
            'Resume the Deployment, and roll it back',
            'The first attempt shows that the Deployment is paused.',
          ),
          `${undo} 2>&1 || true`,
          `kubectl rollout resume ${subject}`,
        )
      : stepComment('Roll the Deployment back'),
    undo,
    stepComment('Verify that the Pod template has the values of that revision'),
    showRollout(spec),
    showApp(spec, '^ +(?:EDITION|WORKERS):'),
  );
}

export const rollbackGoal = defineGoal<RollbackSpec>({
  id: 'rollback',
  draw: (draw, level) => ({
    ...drawTaskApp(draw),
    editions: Array.from({ length: 4 }, () => draw.name(neutralNames)),
    revision: level === 1 ? 3 : draw.int(1, 2),
    clue: level === 1 ? 'previous' : draw.pick(['cause', 'template']),
    isPaused: level === 3 || (level === 2 && draw.chance(0.3)),
  }),
  outline: ({ clue, isPaused }) => ({
    title: 'Roll back a Deployment',
    skills: ['rollouts', 'deployments'],
    minutes: clue === 'previous' ? 2 : isPaused ? 6 : 4,
    shape: [clue, isPaused && 'resume'],
  }),
  build(spec) {
    const { namespace, editions, revision, clue, isPaused } = spec;
    const subject = appArguments(spec);
    const edition = editions[revision - 1] ?? '';
    const files = Object.fromEntries(
      editions.map((each, i) => [`revision-${i + 1}.yaml`, revisionManifest(spec, each, i)]),
    );
    const wanted = {
      previous: 'its previous revision',
      cause: `the revision with the change cause ${code(`ticket ${edition.length * 100 + (revision - 1) * 7}`)}`,
      template: `the revision in which the environment variable \`EDITION\` was ${code(edition)}`,
    }[clue];
    const resume = isPaused && `kubectl rollout resume ${subject}`;
    const undo = (to: number): string =>
      script(resume, `kubectl rollout undo ${subject}${to === 3 ? '' : ` --to-revision=${to}`}`);
    const notes = paragraph(
      '`kubectl rollout undo` returns to the previous revision, unless `--to-revision` selects another one.',
      isPaused && 'A paused Deployment must be resumed before it can be rolled back.',
    );
    return {
      profile: 'solo',
      namespace,
      docs: [docsOf('Rolling Back a Deployment')],
      files,
      setup: [namespaceManifest(namespace)],
      prepare: [
        ...Object.keys(files).flatMap((file, i) => [`kubectl ${i === 0 ? 'create' : 'replace'} -f ${file}`, 'settle']),
        isPaused && `kubectl rollout pause ${subject}`,
      ],
      task: {
        context: [`The current version of the ${describeApp(spec)} returns incorrect results.`],
        steps: [
          gradedBy(
            `Roll the Deployment back to ${wanted}, and ensure that the rollout completes.`,
            'revision',
            'rolled-out',
          ),
        ],
        passage: 'deployments#roll-back',
        constraints: ['Do not recreate or scale the Deployment, or change any other settings of its Pods.'],
      },
      hints: [
        `${code(`kubectl rollout history ${subject}`)} lists the revisions, and \`--revision=N\` shows the Pod template of one.`,
        notes,
      ],
      checks: listRollbackChecks(spec, wanted),
      solution: solveRollback(spec),
      wrong: [
        taskScript(
          'other-revision',
          'You rolled back to a different revision than the one that the task describes.',
          undo(revision === 3 ? 1 : 3),
        ),
        taskScript(
          'one-variable',
          'You restored one variable while the Deployment is paused, instead of rolling back.',
          !isPaused && `kubectl rollout pause ${subject}`,
          `kubectl set env ${subject} EDITION=${edition}`,
        ),
        scaledScript(spec, undo(revision)),
      ],
      explanation: [paragraph(rollbackEffect, 'The restored template gets the next revision number.')],
    };
  },
});
