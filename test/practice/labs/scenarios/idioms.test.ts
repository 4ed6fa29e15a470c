// Idioms that are common in the setup scripts of published scenarios.
import { expect, it } from 'vitest';
import { loadPlayed, play, writeScenario } from './fixture.ts';

const missingIn = (script: string): string[] | undefined =>
  loadPlayed(writeScenario({ 'background.sh': script })).source?.missing.map(({ name }) => name);

it('finds the assets that a script names and index.json does not list', async () => {
  const { setup, type } = play(
    writeScenario({
      'foreground.sh': 'cat assets/one.txt "./assets/more/two.txt"\n# Not assets/../step.md or assets/gone.txt',
      'assets/one.txt': 'one\n',
      'assets/more/two.txt': 'two\n',
      'assets/solution.txt': 'secret\n',
    }),
  );
  expect(setup()).toBe('one\ntwo');
  expect(await type('find assets -type f | sort')).toBe('assets/more/two.txt\nassets/one.txt\n');
});

it("adds NGINX's chart repository, writes to the standard directories, and reads zeros", async () => {
  const script = `set -e
helm repo add nginx-stable https://helm.nginx.com/stable
helm repo update
helm install edge nginx-stable/nginx-ingress --set controller.service.type=NodePort --wait 2> /tmp/notice
touch /usr/share/keyrings/a.gpg /etc/apt/trusted.gpg.d/a.gpg /etc/apt/preferences.d/a /etc/bash_completion.d/a`;
  const { setup, type } = play(writeScenario({ 'background.sh': script }));
  expect(setup()).toBe('');
  expect(missingIn(script)).toEqual([]);
  expect(await type('cat /tmp/notice; head -c 10000 < /dev/zero | wc -c')).toBe(
    "cka-lab: F5's NGINX Ingress Controller is not simulated. This is a limit of the lab. The Pods run, but serve no Ingresses. Use the chart ingress-nginx.\n10000\n",
  );
});

it('names only the remote kustomizations that are not served', () => {
  expect(
    missingIn(`kubectl kustomize "https://github.com/nginx/nginx-gateway-fabric/config/crd/gateway-api/standard?ref=v2.3.0"
kubectl apply -k 'github.com/kubernetes-sigs/gateway-api/config/crd?ref=v1.2.0'
kubectl apply -k overlays/test
kubectl apply -k github.com/acme/tool/deploy
kubectl apply --kustomize=https://github.com/acme/other`),
  ).toEqual(['github.com/acme/tool/deploy', 'https://github.com/acme/other']);
});

it('does not take a word of a script with a syntax error for a missing program', () => {
  expect(missingIn('iff true; then\n  echo yes\nfi')).toEqual([]);
});
