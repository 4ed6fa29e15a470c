// Tests the release lifecycle from install to uninstall. Each test is a session of commands.
import { gunzipSync } from 'node:zlib';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { HelmTestSession } from './clusterSession.ts';

const chart = {
  'kiosk/Chart.yaml': 'apiVersion: v2\nname: kiosk\nversion: 1.2.0\nappVersion: "7"\n',
  'kiosk/values.yaml': 'papers: 3\nowner: ada\n',
  'kiosk/templates/rack.yaml':
    'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: "{{ .Release.Name }}-rack"}\ndata: {papers: "{{ .Values.papers }}", owner: "{{ .Values.owner }}"}\n',
  'kiosk/templates/till.yaml':
    '{{ if .Values.till }}\napiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: {{ .Release.Name }}-till\n  annotations: {helm.sh/resource-policy: keep}\n{{ end }}\n',
};

describe('a release', () => {
  let helmSession: HelmTestSession;
  beforeAll(() => {
    helmSession = new HelmTestSession(chart);
  });
  afterAll(() => helmSession.leave());

  const rack = (): string => helmSession.type("kubectl get cm paper-rack -o jsonpath='{.data.papers} {.data.owner}'");

  it('is upgraded, rolled back, stored and uninstalled', () => {
    // Keeps earlier values on upgrade only with --reuse-values.
    expect(helmSession.type('helm install paper kiosk --set papers=5')).toBe(
      'NAME: paper\nLAST DEPLOYED: Sat Nov 21 01:00:00 2026\nNAMESPACE: default\nSTATUS: deployed\nREVISION: 1\nDESCRIPTION: Install complete\nTEST SUITE: None\n',
    );
    helmSession.type('helm upgrade paper kiosk --set owner=bob');
    expect(rack()).toBe('3 bob');
    helmSession.type('helm upgrade paper kiosk --reuse-values --set papers=8');
    expect(rack()).toBe('8 bob');
    expect(helmSession.type('helm get values paper --revision 1')).toBe('USER-SUPPLIED VALUES:\npapers: 5\n');

    // Rolls back as a new revision.
    expect(helmSession.type('helm rollback paper 1')).toBe('Rollback was a success! Happy Helming!\n');
    expect(rack()).toBe('5 ada');
    expect(helmSession.type('helm history paper --max 2')).toBe(
      [
        'REVISION\tUPDATED                 \tSTATUS    \tCHART      \tAPP VERSION\tDESCRIPTION     \n',
        '3       \tSat Nov 21 01:00:00 2026\tsuperseded\tkiosk-1.2.0\t7          \tUpgrade complete\n',
        '4       \tSat Nov 21 01:00:00 2026\tdeployed  \tkiosk-1.2.0\t7          \tRollback to 1   \n',
      ].join(''),
    );

    // Is stored in a Secret in helm's standard format.
    const text = helmSession.type("kubectl get secret sh.helm.release.v1.paper.v4 -o jsonpath='{.data.release}'");
    const release = JSON.parse(gunzipSync(Buffer.from(Buffer.from(text, 'base64').toString(), 'base64')).toString());
    expect(Object.keys(release)).toEqual([
      'name',
      'info',
      'chart',
      'config',
      'manifest',
      'version',
      'namespace',
      'apply_method',
    ]);
    expect(
      release.chart.templates.map(({ name, data }: Record<string, string>) => [
        name,
        Buffer.from(data as string, 'base64').toString(),
      ]),
    ).toEqual([
      ['templates/rack.yaml', chart['kiosk/templates/rack.yaml']],
      ['templates/till.yaml', chart['kiosk/templates/till.yaml']],
    ]);

    // Leaves resources with the keep policy on uninstall.
    helmSession.type('helm upgrade paper kiosk --set till=true');
    expect(helmSession.type('helm uninstall paper --keep-history')).toBe(
      'These resources were kept due to the resource policy:\n[ConfigMap] paper-till\n\nrelease "paper" uninstalled\n',
    );
    expect(helmSession.type('kubectl get cm -o name')).toBe('configmap/kube-root-ca.crt\nconfigmap/paper-till\n');
    expect(helmSession.type('helm list -q --uninstalled')).toBe('paper\n');
  });

  it('adopts existing resources only with --take-ownership', () => {
    helmSession.type('kubectl create configmap shop-rack');
    expect(helmSession.type('helm install shop kiosk')).toContain(
      'ConfigMap "shop-rack" in namespace "default" exists and cannot be imported into the current release: invalid ownership metadata',
    );
    expect(helmSession.type('helm install shop kiosk --take-ownership')).toContain('STATUS: deployed');
    expect(helmSession.type("kubectl get cm shop-rack -o jsonpath='{.data.papers}'")).toBe('3');
  });

  it('can be stored in ConfigMaps', () => {
    const driver = { HELM_DRIVER: 'configmap' };
    helmSession.type('helm install map kiosk -n kube-public', driver);
    expect(helmSession.type('kubectl get cm -n kube-public -l owner=helm -o name')).toBe(
      'configmap/sh.helm.release.v1.map.v1\n',
    );
    expect(
      helmSession.type('helm list -n kube-public -q', driver) + helmSession.type('helm list -n kube-public -q'),
    ).toBe('map\n');
  });
});
