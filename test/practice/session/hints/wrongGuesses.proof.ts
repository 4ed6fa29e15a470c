// Tests the way out of wrong guesses in an incident. Each snapshot has the hints of every round.
import { describe, expect, it } from 'vitest';
import { readIncidentCatalog } from '#app/content/labs.ts';
import { drawIncident } from '#practice/labs/incidents/draw.ts';
import { repairedSteps } from '#practice/session/hints/sources/hiddenFault.ts';
import { defineCase } from '../../../explore/define.ts';
import { expectMasked } from '../../../masks.ts';
import {
  brokenState,
  createIncident,
  createIncidentWith,
  drawValuesOf,
  getFault,
  gradeAfter,
} from '../../labs/incidents/proof.ts';
import { fillValues, Guesser } from './guesser.ts';
import { wrongGuesses } from './guesses.property.ts';

const maxRounds = 5;
const nightly = { tags: ['nightly'] };

/** In the script, `REPAIR` is the repair of the fault, and a word such as `__NS__` is a value of the incident. */
function guess(fault: string, script: string): Guesser {
  const lab = createIncidentWith(fault);
  const values = drawValuesOf(getFault(fault));
  const filled = fillValues(script, values).replace('REPAIR', () => lab.incident.faults[0]?.repair ?? '');
  return new Guesser(lab, filled);
}

function followToTheEnd(user: Guesser): string {
  const rounds: string[] = [];
  for (let hints = user.readHints(); !hints.includes(repairedSteps.way[0]?.text ?? ''); hints = user.readHints()) {
    rounds.push(hints);
    expect(rounds.length, rounds.join('\n=====\n')).toBeLessThan(maxRounds);
    user.followHints();
  }
  return rounds.join('\n=====\n');
}

const setTargetPort = (service: string, port: number): string =>
  `kubectl patch service ${service} -n __NS__ --type=json -p '[{"op":"replace","path":"/spec/ports/0/targetPort","value":${port}}]'`;
const setSelector = (service: string): string => `kubectl set selector service ${service} -n __NS__ app=other`;
const recreateClaim = `claim=$(kubectl get pvc -n __NS__ -o jsonpath='{.items[-1].metadata.name}')
kubectl scale deployment,statefulset --all -n __NS__ --replicas=0; kubectl delete pvc $claim -n __NS__
printf -- '---\\n{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: %s}, spec: {accessModes: [ReadWriteMany], resources: {requests: {storage: 1Gi}}}}' $claim | kubectl apply -n __NS__ -f -`;

// An iptables rule, and a removed probe after the solution has restarted its Deployment.
defineCase(wrongGuesses, 'easy', 12);
defineCase(wrongGuesses, 'hard', 107, nightly.tags);
defineCase(wrongGuesses, 'exam', 6, nightly.tags);

it('undoes a wrong value in front of the fault', nightly, () => {
  expectMasked(followToTheEnd(guess('database-password', setTargetPort('__FRONT__', 81)))).toMatchSnapshot();
});

it("gives a guess at the fault's own place the solution's value, and not the faulty one", () => {
  const catalog = { ...readIncidentCatalog(), faults: ['service-target-port', 'database-password'].map(getFault) };
  const draw = (seed: number) => drawIncident(catalog, { level: 2, seed })?.values ?? {};
  const seed =
    [...Array(100).keys()].find((each) => draw(each).tier !== undefined && draw(each).tier === draw(each).front) ??
    expect.unreachable();
  const lab = createIncident({ level: 2, seed }, catalog);
  const script = setTargetPort(String(draw(seed).front), 81).replace('__NS__', lab.namespace ?? '');

  expectMasked(new Guesser(lab, script).readHints()).toMatchSnapshot();
});

it('blames no distraction and lists no change once the incident is solved', () => {
  const lab = createIncident({ level: 3, seed: 23 });
  const repairs = lab.incident.faults.map(({ repair }) => `${repair}\nsleep 60`);
  expect(followToTheEnd(new Guesser(lab, ['kubectl create configmap notes', ...repairs].join('\n')))).toBe('');
});

it('names a change that breaks no check only after the open fault', () => {
  const script =
    "kubectl -n kube-system set image deploy/metrics-server '*=registry.k8s.io/metrics-server/metrics-server:latest'";
  expect(guess('cronjob-suspended', script).readHints()).not.toContain('metrics-server');
});

it('undoes two guesses that mask each other, and not the repair of the fault', () => {
  const script = `REPAIR\n${setSelector('__FRONT__')}\n${setSelector('__BACK__')}`;
  expectMasked(followToTheEnd(guess('cronjob-suspended', script))).toMatchSnapshot();
});

it('undoes a change on a host, and restarts its reader', nightly, () => {
  const edit = (change: string): string =>
    `ssh node01 "sudo sed -i '${change}' /var/lib/kubelet/config.yaml; sudo systemctl restart kubelet"`;
  const script = `REPAIR\n${edit('s/ca.crt/ca.pem/')}\n${edit('s/containerd.sock/crio.sock/;s/^cgroupDriver: .*/cgroupDriver: none/')}`;
  expectMasked(followToTheEnd(guess('cronjob-suspended', script))).toMatchSnapshot();
});

it('names the list of a changed item', () => {
  const script =
    'ssh node01 "sudo sed -i s/10.96.0.10/10.96.0.53/ /var/lib/kubelet/config.yaml; sudo systemctl restart kubelet"';
  expectMasked(guess('cronjob-suspended', script).readHints()).toMatchSnapshot();
});

it('corrects the one wrong setting of a file that was replaced as a whole', nightly, () => {
  const script = `ssh node02 'containerd config default | sudo tee /etc/containerd/config.toml; sudo systemctl restart containerd'`;
  expectMasked(new Guesser(createIncident({ level: 1, seed: 338945 }), script).readHints()).toMatchSnapshot();
});

describe('a right step that shows no gain yet', () => {
  const readHints = (level: 2 | 3, seed: number, script: string): string =>
    new Guesser(createIncident({ level, seed }), script).readHints();
  const correctResolver =
    'ssh node02 sudo sed -i s,/run/resolvconf/,/run/systemd/resolve/, /var/lib/kubelet/config.yaml';

  it('is not traced as a mistake while its Pod backs off', nightly, () => {
    const script =
      'sleep 60\nkubectl get cm kube-flannel-cfg -n kube-flannel -o yaml | sed s/10.42.0.0/10.244.0.0/ | kubectl replace -f -';
    expectMasked(readHints(2, 208357, script)).toMatchSnapshot();
  });

  it('comes after the guess that masks it', nightly, () => {
    const script = `kubectl -n kube-system get cm coredns -o yaml | sed s/cluster.local/cluster.lan/ | kubectl replace -f -
kubectl -n kube-system rollout restart deploy coredns\n${correctResolver}`;
    expectMasked(readHints(3, 570610, script)).toMatchSnapshot();
  });

  it('is the partial repair, and not the whole repair of another fault', () => {
    const script = `kubectl set selector service metrics-server -n kube-system k8s-app=metrics-server\n${correctResolver}`;
    expectMasked(readHints(3, 570610, script)).toMatchSnapshot();
  });
});

it('does not call a guess that the repair removes a part of the repair', nightly, () => {
  const script = `kubectl -n gallery patch deploy photos -p '{"spec":{"template":{"spec":{"nodeSelector":{"disk":"ssd"}}}}}'`;
  expectMasked(new Guesser(createIncident({ level: 2, seed: 401732 }), script).readHints()).toMatchSnapshot();
});

it("does not ask for the approval of a kubelet's outdated request", () => {
  const script = `ssh __NODE__ sudo systemctl restart kubelet; sleep 10
kubectl certificate approve $(kubectl get csr --sort-by=.metadata.creationTimestamp -o name | tail -1)`;
  expect(guess('kubelet-serving-certificate', script).listOpenFaults()).toEqual([]);
});

it('fails the health of nodes that stay Ready only because nothing can reach the API server', () => {
  const lab = createIncidentWith('cronjob-suspended');
  const script = `ssh controlplane sudo sed -i s/--secure-port=6443/--secure-port=8443/ /etc/kubernetes/manifests/kube-apiserver.yaml`;
  expect(
    gradeAfter(lab, brokenState(lab), script).findings.filter((each) => each.startsWith('nodes')),
  ).toMatchSnapshot();
});

describe('the list of changes', () => {
  const list = (fault: string, script: string): string => guess(fault, script).listStandingChanges();
  const bind =
    'kubectl create clusterrolebinding everything --clusterrole=cluster-admin --group=system:serviceaccounts';

  it("leaves out any value at the fault's own place", () => {
    expect(list('service-target-port', setTargetPort('__TIER__', 8080))).toBe('');
  });

  it('has a workaround only if there is no other change', () => {
    const fault = 'role-verb';
    const lists = [list(fault, `${bind}\nkubectl create configmap notes`), list(fault, bind)];
    expectMasked(lists.join('\n=====\n')).toMatchSnapshot();
  });

  it.each([
    ['a new Namespace', 'kubectl create namespace notes'],
    ['a recreated PVC', recreateClaim],
  ])('names %s, but offers no command that could delete data', (_, script) => {
    expectMasked(list('cronjob-suspended', `REPAIR\n${script}`)).toMatchSnapshot();
  });
});
