// Tests the helm command line: version, environment, help and usage errors.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import facts from '#clients/helm/helm.json' with { type: 'json' };
import { helmBuild, helmShortVersion } from '../../versions.ts';
import { HelmTestSession } from './clusterSession.ts';

const helmSession = new HelmTestSession();
afterAll(() => helmSession.leave());

it('prints its version', () => {
  expect(helmSession.type('helm version --short')).toBe(`${helmShortVersion}\n`);
  expect(helmSession.type("helm version --template '{{ .Version }} {{ .GoVersion }}'")).toBe(
    `${helmBuild.Version} ${helmBuild.GoVersion}`,
  );
});

it('reports usage errors', () => {
  expect(helmSession.type('helm instal x')).toBe(
    'Error: unknown command "instal" for "helm"\n\nDid you mean this?\n\tinstall\n\nRun \'helm --help\' for usage.\n[1]\n',
  );
  expect(helmSession.type('helm version now')).toBe(
    'Error: "helm version" accepts no arguments\n\nUsage:  helm version [flags]\n[1]\n',
  );
  expect(helmSession.type('helm version --long')).toBe('Error: unknown flag: --long\n[1]\n');
  expect(helmSession.type('helm version -n')).toBe("Error: flag needs an argument: 'n' in -n\n[1]\n");
});

it('takes its file locations from environment variables', () => {
  expect(helmSession.type('helm env HELM_REPOSITORY_CONFIG')).toBe('~/.config/helm/repositories.yaml\n');
  expect(helmSession.type('helm env HELM_REPOSITORY_CONFIG', { XDG_CONFIG_HOME: '/etc/xdg' })).toBe(
    '/etc/xdg/helm/repositories.yaml\n',
  );
  expect(helmSession.type('helm env HELM_NAMESPACE', { HELM_NAMESPACE: 'shop' })).toBe('shop\n');
  expect(helmSession.type('helm env HELM_NAMESPACE -n kitchen', { HELM_NAMESPACE: 'shop' })).toBe('kitchen\n');
});

it("does not touch the user's real files at the locations that environment variables name", () => {
  const own = 'apiVersion: ""\nrepositories:\n- name: prod\n  url: https://charts.example.com\n';
  helmSession.write({ 'xdg/helm/repositories.yaml': own, 'own.yaml': own });
  const places: Record<string, string>[] = [
    { XDG_CONFIG_HOME: `${helmSession.home}/xdg` },
    { HELM_CONFIG_HOME: `${helmSession.home}/xdg/helm` },
    { HELM_REPOSITORY_CONFIG: `${helmSession.home}/own.yaml` },
  ];
  for (const env of places) {
    expect(
      helmSession.type('helm repo add shop http://charts.lab:8080 --force-update', {
        ...env,
        HELM_CACHE_HOME: `${helmSession.home}/cache`,
      }),
    ).toContain('"shop" has been added');
    expect(helmSession.type('helm repo list', env)).toBe(
      'NAME\tURL                   \nshop\thttp://charts.lab:8080\n',
    );
  }
  expect(readdirSync(helmSession.home).sort()).toEqual(['lab', 'own.yaml', 'xdg']);
  expect(
    ['xdg/helm/repositories.yaml', 'own.yaml'].map((name) => readFileSync(join(helmSession.home, name), 'utf8')),
  ).toEqual([own, own]);
});

it("every command's help lists its flags", () => {
  for (const [path, command] of Object.entries(facts.commands)) {
    const help = helmSession.type(`helm ${path} --help`);
    expect(help).toContain(`Usage:\n  helm ${path}`.trimEnd());
    for (const flag of 'flags' in command ? (command.flags as string[]) : []) {
      const { deprecated } = (facts.flags as Record<string, { deprecated?: string }>)[flag] ?? {};
      expect(help.includes(`--${flag.replace(/#.*/, '')} `)).toBe(deprecated === undefined);
    }
  }
});

it('provides the same shell completions as real helm', () => {
  const proposed = (line: string): string[] =>
    helmSession.type(`helm __completeNoDesc ${line}`).split('\n').slice(0, -2);
  helmSession.type('helm repo add dock http://charts.lab:8080');
  helmSession.type('helm install bells dock/kiosk');
  expect(proposed('in')).toEqual(['install', ':4']);
  expect(proposed('install x do')).toEqual(['dock/', ':2']);
  expect(proposed('install x dock/ki')).toEqual(['dock/kiosk', ':0']);
  expect(proposed('install x dock/kiosk --version 0.9')).toEqual(['0.9.2', '0.9.1', ':4']);
  expect(proposed('uninstall be')).toEqual(['bells', ':4']);
  expect(helmSession.type('helm __complete rollback bells 1')).toBe(
    '1\tApp: 1.29, Chart: kiosk-0.9.2\n:4\nCompletion ended with directive: ShellCompDirectiveNoFileComp\n',
  );
  expect(proposed('list --all')).toEqual(['--all-namespaces', ':4']);
  expect(helmSession.type('helm completion bash')).toContain('complete -o default -F __start_helm helm');
});
