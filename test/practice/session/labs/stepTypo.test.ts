// Tests which words of a command count as misspellings of a tutorial step's solution.
import { expect, it } from 'vitest';
import type { TutorialStep } from '#practice/labs/index.ts';
import { findStepTypo } from '#practice/session/labs/stepTypo.ts';

it.each([
  ['kubectl run web --image=nginx', 'k run web --image=ngnix', false, { typed: 'ngnix', wanted: 'nginx' }],
  ['ssh node01 ip link', 'ssh node02 ip link', false, { typed: 'node02', wanted: 'node01' }],
  ['ssh node01 ip link', 'ssh node02 ip link', true, undefined],
  ['kubectl get nodes', 'kubectl get node', false, undefined],
  ['kubectl get nodes', 'kubectl get pods', false, undefined],
])('compares "%s" with "%s" (challenge: %s)', (solution, line, challenge, typo) => {
  expect(findStepTypo({ solution, challenge } as TutorialStep, line)).toEqual(typo);
});
