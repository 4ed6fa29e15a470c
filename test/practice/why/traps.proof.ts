// Failures in which the most obvious suspect is correct.
import { expect, it } from 'vitest';
import { commandOnHost } from '#practice/diagnosis/why/context.ts';
import { askWhy, expectSameBareAnswer, newSandbox, runSetup } from './sandbox.ts';

const client = 'kubectl run client --image=busybox:1.37 -- sleep 3600; sleep 20';
const isolatedKubectl = `kubectl run ops --image=alpine/k8s:1.37.1 --command -- sleep 3600; sleep 20
kubectl apply -f - <<EOF
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: shut}
spec: {podSelector: {}, policyTypes: [Egress]}
EOF`;
const grant = `kubectl create role reader --verb=get,list --resource=configmaps --resource-name=app
kubectl create rolebinding reader --role=reader --user=tester --serviceaccount=default:alice`;
const moveCniConfig = `ssh node01 sudo mv /etc/cni/net.d/10-flannel.conflist /root/; sleep 30
ssh node01 sudo mv /root/10-flannel.conflist /etc/cni/net.d/; sleep 30`;

const setResolvConf = (path: string): string => `for node in $(kubectl get nodes -o jsonpath={..metadata.name}); do
  ssh $node "sudo sed -i -e /^resolvConf/d -e '/^kind:/a resolvConf: ${path}' /var/lib/kubelet/config.yaml; sudo systemctl restart kubelet"
done; sleep 20`;
const loop = `${setResolvConf('/etc/resolv.conf')}; kubectl delete pods -n kube-system -l k8s-app=kube-dns; sleep 60`;

it.each([
  ['a lookup without the search list', client, '-- kubectl exec client -- nslookup kubernetes.default'],
  ['a lookup that fails despite an answer', client, '-- kubectl exec client -- nslookup kubernetes'],
  ['a list under a rule with resourceNames', grant, '-- kubectl get configmaps --as=tester'],
  ['a ServiceAccount that is impersonated as a user', grant, '-- kubectl auth can-i get configmap/app --as=alice'],
  ['kubectl in a Pod behind a NetworkPolicy', isolatedKubectl, '-- kubectl exec ops -- kubectl get --raw /version'],
  ['a CNI configuration that was moved back', moveCniConfig, 'node/node01'],
  ["a loop through the kubelet's resolvConf", loop, 'deployment/coredns -n kube-system'],
  [
    'a loop that only the old Pods have',
    `${loop}\n${setResolvConf('/run/systemd/resolve/resolv.conf')}`,
    'deployment/coredns -n kube-system',
  ],
])('explains %s', (_, setup, args) => {
  const cluster = newSandbox();
  runSetup(cluster, setup);
  const answer = askWhy(cluster, args);
  expect(answer).toMatchSnapshot();
  expectSameBareAnswer(cluster, args, answer);
});

it.each(['https://kubernetes/api', 'http://web/missing'])('does not say that curl has failed for %s', (url) => {
  const cluster = newSandbox();
  runSetup(cluster, 'kubectl run web --image=nginx:1.29 --port=80 --expose; sleep 20');
  const command = commandOnHost('base', `kubectl exec web -- curl -sk ${url}`);
  expect(askWhy(cluster, '', { command, isLatest: true })).toMatchSnapshot();
});
