// Tests that the hints of a generated task are about one item each, also if one manifest has all items.
import { expect, it } from 'vitest';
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
