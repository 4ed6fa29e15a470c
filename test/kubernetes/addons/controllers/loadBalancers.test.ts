// Tests MetalLB in a cluster: address assignment, and reassignment when a Service requests another address.
import { expect, it } from 'vitest';
import { openRootShell } from '../../../node/commands/kubeadm/rootShell.ts';

it('a Service moves to the address or pool that it later requests', async () => {
  const driver = await openRootShell('controlplane');
  await driver.session([
    'kubectl apply -f https://raw.githubusercontent.com/metallb/metallb/v0.15.3/config/manifests/metallb-native.yaml; sleep 30',
    "printf 'apiVersion: metallb.io/v1beta1\\nkind: IPAddressPool\\nmetadata: {name: %s, namespace: metallb-system}\\nspec: {addresses: [%s]}\\n---\\n' one 172.30.1.200-172.30.1.209 two 172.30.1.220/30 | kubectl apply -f -",
    'kubectl create service loadbalancer web --tcp 80',
  ]);
  const address = async (annotations: string): Promise<string> => {
    await driver.type(`kubectl annotate --overwrite service web ${annotations}; sleep 2`);
    return (await driver.type("kubectl get service web --no-headers | awk '{ print $4 }'"))
      .split('\n')
      .at(-2) as string;
  };
  expect(await address('a=b')).toBe('172.30.1.200');
  expect(await address('metallb.io/loadBalancerIPs=172.30.1.205')).toBe('172.30.1.205');
  expect(await address('metallb.io/loadBalancerIPs- metallb.io/address-pool=two')).toBe('172.30.1.220');
  expect(await address('metallb.io/address-pool=three')).toBe('<pending>');
});
