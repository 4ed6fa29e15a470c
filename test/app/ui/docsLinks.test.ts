// Tests the documentation links that are shown with a task.
import { expect, it } from 'vitest';
import { inEnglish, plainTheme } from '#app/cli/text/outputStyle.ts';
import { docsLinkLines } from '#app/ui/text/task.ts';

it('lists a page once, without the sections that have the examples', () => {
  const volumes = { title: 'Volumes', url: 'https://kubernetes.io/docs/concepts/storage/volumes/', search: 'volumes' };
  const pods = { title: 'Pods', url: 'https://kubernetes.io/docs/concepts/workloads/pods/' };
  const links = [{ ...volumes, section: 'emptyDir' }, pods, { ...volumes, section: 'hostPath' }];
  expect(docsLinkLines(links, inEnglish({ width: 80, theme: plainTheme }))).toEqual([
    '',
    'Docs',
    'Volumes: https://kubernetes.io/docs/concepts/storage/volumes/',
    'Pods: https://kubernetes.io/docs/concepts/workloads/pods/',
  ]);
});
