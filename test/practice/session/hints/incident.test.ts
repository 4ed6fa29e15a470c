// One case of each kind of work in an incident. Only the nodes are graded, which keeps the trials short.
import { it } from 'vitest';
import { expectMasked } from '../../../masks.ts';
import { createIncidentWith, drawValuesOf, getFault } from '../../labs/incidents/proof.ts';
import { fillValues, Guesser } from './guesser.ts';

const fault = 'runtime-endpoint';
const whole = createIncidentWith(fault);
const lab = { ...whole, checks: whole.checks.filter(({ id }) => id === 'nodes') };

const guess = (...lines: string[]): Guesser =>
  new Guesser(lab, fillValues(lines.join('\n'), drawValuesOf(getFault(fault))));
const setSocket = (socket: string): string =>
  `ssh __NODE__ sudo sed -i s,crio/crio.sock,${socket}, /var/lib/kubelet/config.yaml`;
const restart = 'ssh __NODE__ sudo systemctl restart kubelet';

it('follows the open fault after a harmless change', () => {
  expectMasked(guess('kubectl label node __NODE__ checked=yes').readHints()).toMatchSnapshot();
});

it('names the harmful one of two guesses while the fault is open', () => {
  const user = guess('kubectl create configmap notes', 'ssh __OTHER_NODE__ sudo systemctl stop kubelet');
  expectMasked(user.readHints()).toMatchSnapshot();
});

it("gives a wrong value at the fault's place the solution's value", () => {
  expectMasked(guess(setSocket('docker.sock'), restart).readHints()).toMatchSnapshot();
});

it('completes a repair whose unit was not started again', () => {
  // The failing kubelet restarts by itself, so it is stopped first.
  const user = guess('ssh __NODE__ sudo systemctl stop kubelet', setSocket('containerd/containerd.sock'));
  expectMasked(user.readHints()).toMatchSnapshot();
});

it('blames a guess, and not a right repair that differs from the solution', () => {
  const deleteLine = 'ssh __NODE__ sudo sed -i /crio.sock/d /var/lib/kubelet/config.yaml';
  const user = guess(deleteLine, restart, 'kubectl delete node __OTHER_NODE__');
  expectMasked(user.readHints()).toMatchSnapshot();
});

it('lists and undoes needless changes of a kernel and a unit', () => {
  const user = guess(
    'ssh __OTHER_NODE__ sudo sysctl -w vm.swappiness=1',
    'ssh __OTHER_NODE__ sudo iptables -I INPUT -p tcp --dport 23 -j DROP',
    'ssh __OTHER_NODE__ sudo systemctl disable kubelet',
    'kubectl scale deployment __FRONT__ -n __NS__ --replicas=3',
  );
  expectMasked(user.listStandingChanges()).toMatchSnapshot();
});
