// One quick case of Settings. sections.proof.tsx has the others.
import { expect, it } from 'vitest';
import { Student } from '../../practice/progress/study/student.ts';
import { openHome } from './study.ts';
import { keys } from './window.tsx';

it('saves a Kubernetes version only while it is chosen', async () => {
  const { app, deps, frame, type } = await openHome(new Student(), 120, 20);
  app.navigate('tutorials');
  await type('g', keys.down, keys.down, keys.left);
  expect(frame()).toMatch(/Kubernetes version +1\.38 .*faq-cka-ckad-cks/s);
  await type('\r');
  expect([deps.readPreferences().kubernetes, deps.getKubernetesVersion()]).toEqual(['1.38', '1.38']);

  await type('g', keys.down, keys.down, keys.right, '\r');
  expect(deps.readPreferences().kubernetes).toBeUndefined();
});
