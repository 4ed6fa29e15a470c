// Scripts that are piped to the simulated bash of the built program.
import { expect, it } from 'vitest';
import { openHome } from './typedHome.ts';

it('reviews each command of a piped solution', { tags: ['nightly'] }, () => {
  const { type } = openHome();
  type('cka-lab start gen-rbac-1-1');
  type('cka-lab ssh base bash -s', type('cka-lab solution --script'));
  const commands: { line: string; points: number }[] = JSON.parse(type('cka-lab review --json')).commands;
  expect(commands.map(({ line, points }) => `${points} ${line}`).join('\n')).toMatchInlineSnapshot(`
    "0 ssh base bash -s
    0 kubectl get rolebindings -A -o wide | grep -wE 'NAME|finance'
    0 kubectl get clusterrolebindings -o wide | grep -wE 'NAME|finance'
    0 kubectl describe clusterrole alder
    30 kubectl delete clusterrolebinding alder
    100 kubectl create rolebinding alder -n lagoon --clusterrole=alder --group=finance
    100 kubectl get rolebindings -n lagoon -o wide
    100 kubectl auth can-i --list -n lagoon --as=member --as-group=finance
    100 kubectl auth can-i list services -n default --as=member --as-group=finance || true"
  `);
});

it('has no hint in a drill after a wrong answer has shown the tip', () => {
  const output = openHome().type('cka-lab drill dr-can-i-list', 'k auth can-i --list > /opt/drill/out.txt\nhint\n');
  expect(output.split('$ ')[2]).toBe('hint\nThere is no further hint.\ncandidate@base:~');
});
