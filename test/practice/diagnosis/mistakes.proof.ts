// Natural mistakes with their whole diagnosis. The solution is a worked example, with scratch files and a test Pod.
import { expect, it } from 'vitest';
import { readLabs } from '#app/content/labs.ts';
import { loadTranslations } from '#app/content/translations.ts';
import { recordScript } from '#practice/diagnosis/scripts.ts';
import { drawValues, type Lab, withValues } from '#practice/labs/index.ts';
import { formatRepairMarkdown } from '#practice/session/hints/text.ts';
import { reviewLabs } from '../../app/store/attempts/reviewLab.ts';
import { ScriptedTask } from './scripts.ts';

const generate = 'kubectl create service clusterip web -n shop --tcp=80:8080 --dry-run=client -o yaml > web.yaml';
const service =
  'kubectl create service clusterip web -n shop --tcp=80:8080\nkubectl label service web -n shop tier=front';
const bind = (
  role: string,
  verbs: string,
): string => `kubectl create role ${role} -n shop --verb=${verbs} --resource=pods
kubectl create rolebinding ${role} -n shop --role=${role} --user=ada`;

const lab = {
  ...reviewLabs[0],
  id: 'sn-shop',
  task: 'In `shop`, create the Service `web` for port `8080` with `tier=front`. Let `ada` `get` and `list` Pods.',
  prepare: ['kubectl create namespace shop', 'kubectl create clusterrole reader --verb=get,list --resource=pods'],
  solution: `# Create the Service
kubectl get services -n shop
${generate}
tier=front
kubectl patch --local -f web.yaml -o yaml -p "metadata: {labels: {tier: $tier}}" | kubectl apply -f -
# Grant access
kubectl create rolebinding reader -n shop --clusterrole=reader --user=ada
# Verify the result
kubectl run test --rm -i --restart=Never --image=busybox:1.37 -- wget -qO- -T 3 web.shop || true
`,
  checks: [
    {
      ...{ id: 'web', kind: 'object', title: 'The Service is correct', weight: 50 },
      ...{ resource: 'services', namespace: 'shop', name: 'web' },
      conditions: [
        { that: 'object.spec.ports[0].targetPort == 8080', expect: 'port 8080' },
        { that: 'has(object.metadata.labels.tier) && object.metadata.labels.tier == "front"', expect: 'the label' },
      ],
    },
    {
      ...{ id: 'access', kind: 'authz', title: 'ada can read Pods', weight: 50 },
      ...{ user: 'ada', allow: [{ verbs: ['get', 'list'], resources: ['pods'], namespace: 'shop' }] },
    },
  ],
} as object as Lab;

const cases = Object.entries({
  'only the second part': bind('pods', 'get,list'),
  'a failed test request': `${bind('pods', 'get,list')}\nkubectl run test --rm -i --restart=Never --image=busybox:1.37 -- wget -T 1 web`,
  'a missing verb in a Role that the solution does not have': `${service}\n${bind('pods', 'get')}`,
  'a wrong port': `${service.replace('8080', '80')}\n${bind('pods', 'get,list')}`,
  'a manifest that was not applied': `${generate}\nsed -i 's/^  labels:/&\\n    tier: front/' web.yaml\n${bind('pods', 'get,list')}`,
  'a manifest that was corrected, but not applied again': `${generate.replace('8080', '81')}
kubectl apply -f web.yaml\nkubectl label service web -n shop tier=front
sed -i 's/targetPort: 81/targetPort: 8080/' web.yaml\n${bind('pods', 'get,list')}`,
});

for (const [name, script] of cases)
  it(`diagnoses ${name}`, () => {
    const { diagnosis, text } = new ScriptedTask(lab).diagnoseScript(script);
    const repair = formatRepairMarkdown(diagnosis?.repair ?? [], loadTranslations('en'));
    expect(`${diagnosis?.kind}: ${text}\n\n${repair}`).toMatchSnapshot();
  });

it('traces a mistake to a script on the standard input of ssh', () => {
  const scripted = new ScriptedTask(lab);
  const { steps, state } = recordScript(scripted.task, `${bind('pods', 'get,list')}\n${service.replace('8080', '80')}`);
  const piped = steps.map((step) => ({ ...step, line: 'ssh base', input: step.line }));
  expect(scripted.diagnoseWork({ steps: piped, state }).text).toMatchSnapshot();
});

it('does not call a built-in resource misspelled if no role names it', () => {
  const template = readLabs().find(({ id }) => id === 'ca-rbac-node-viewers') as Lab;
  const viewers = withValues(template, drawValues(template, 0));
  // Without its Verify step, the solution has only the similar word `clusterrolebinding`.
  const solution = viewers.solution.slice(0, viewers.solution.indexOf('# Verify'));
  const script = solution.replace('--resource=nodes', '--resource=clusterrolebindings,nodes');

  const { diagnosis, text } = new ScriptedTask({ ...viewers, solution, wrong: {} }).diagnoseScript(script);
  expect(`${text}\n\n${formatRepairMarkdown(diagnosis?.repair ?? [], loadTranslations('en'))}`).toMatchSnapshot();
});
