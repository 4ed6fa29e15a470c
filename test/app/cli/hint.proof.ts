// End-to-end tests of the help in a lab that hides a fault. Each command is a process of its own.
import { expect, it } from 'vitest';
import { openHome } from './typedHome.ts';

it("prints a hint's commands, and remembers a file that was looked up on the wrong host", () => {
  const { type } = openHome();
  const [, node = ''] = /ssh (node0\d)/.exec(type('cka-lab start ts-static-pod-worker')) ?? [];
  const mask = (text: string): string => text.replaceAll(node, 'node0X');

  type('cka-lab ssh controlplane cat /etc/kubernetes/manifests/foghorn.yaml');
  expect(mask(type('cka-lab why'))).toMatchSnapshot('why');
  expect(mask([1, 2, 3].map(() => type('cka-lab hint')).join(''))).toMatchSnapshot('hints');
});
