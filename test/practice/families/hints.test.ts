// Tests that the hints of a generated task are about one item each, and hold in any order of the work.
import { expect, it } from 'vitest';
import { generateTask } from '#practice/families/index.ts';
import { combineRequirements, requireSetting } from '#practice/families/requirements.ts';
import { composeTask } from '#practice/families/subtasks.ts';

it('links the hint of each requirement to its own check', () => {
  const target = { resource: 'deployments.apps', name: 'web', namespace: 'shop' };
  const requirements = ['replicas', 'paused'].map((field) =>
    requireSetting(target, { path: `spec.${field}`, value: 1, step: field, title: field, why: field }),
  );

  const { hints } = composeTask([combineRequirements('jobs#overview', requirements, JSON.stringify)], {
    profile: 'solo',
  });
  expect(hints).toEqual([
    { text: 'Set `spec.replicas`.', checks: ['replicas'] },
    { text: 'Set `spec.paused`.', checks: ['paused'] },
  ]);
});

it('says how to change a ConfigMap that a later item has already made immutable', () => {
  expect(generateTask({ family: 'gen-workloads', level: 2, seed: 755414 }).hints[1]).toBe(
    'Change the line with `proxy_pass` to `proxy_pass http://importer-v2:7000;`. Then run `kubectl rollout restart`. ' +
      'If you have already made the ConfigMap immutable, instead save `pricing-site` to a file, and recreate it with ' +
      '`kubectl replace --force -f`. Then scale the Deployment to 0, and back when its Pods are gone.',
  );
});
