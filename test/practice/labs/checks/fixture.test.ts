// Tests that a fixture's result does not depend on the fixture that was graded before it.
import { expect, it } from 'vitest';
import { gradeScript } from './fixture.ts';

it('records new baselines for a lab that differs only in its checks', async () => {
  for (const id of ['first', 'second']) {
    const checks = `  - {id: ${id}, kind: authz, title: T, weight: 100, mayGain: []}`;
    expect(await gradeScript({ checks }, 'kubectl create rolebinding ada --clusterrole=view --user=ada')).toEqual({
      [id]: [expect.stringMatching(/^no new permissions: user ada /)],
    });
  }
});
