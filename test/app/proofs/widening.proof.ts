// Tests that the widening proof finds checks that accept more than the task grants.
import { describe, expect, it } from 'vitest';
import { configMapExists, createLab, prove } from './fixture.ts';

const createRole = 'kubectl create role reader -n mill --verb=get --resource=pods';
const createBinding = 'kubectl create rolebinding ada -n mill --role=reader --user=ada';
const solution = `${createRole}\n${createBinding}`;
const getPods = { verbs: ['get'], resources: ['pods'], namespace: 'mill' };
const sampled = { kind: 'authz', user: 'ada', allow: [getPods], deny: [{ ...getPods, verbs: ['delete'] }] };
const exact = { ...sampled, mayGain: [] };

const role = 'Role/reader in mill with';
const moreRules = `${role} {"apiGroups":[""],"resources":["secrets"],"verbs":["delete"]} added to rules`;
const moreVerbs = `${role} "delete" added to rules[0].verbs`;
const moreGroups = `${role} "*" added to rules[0].apiGroups`;
const moreResources = `${role} "secrets" added to rules[0].resources`;
const moreSubjects =
  'RoleBinding/ada in mill with {"kind":"User","apiGroup":"rbac.authorization.k8s.io","name":"another-user"} added to subjects';
const hole = (name: string, gain: string): string => `WARN ${name}: the score is still 100, although ${gain}`;

describe('roles and bindings', () => {
  it('reports each list whose excess the samples miss', () => {
    expect(prove('widening', { checks: [sampled], solution })).toEqual([
      hole(moreRules, 'user ada can also delete secrets in namespace mill'),
      `PASS ${moreVerbs}`,
      expect.stringContaining(hole(moreGroups, 'user ada can also get pods')),
      hole(moreResources, 'user ada can also get secrets in namespace mill'),
      hole(moreSubjects, 'user another-user can also get pods in namespace mill'),
    ]);
  });

  it('passes if the check compares all permissions', () => {
    expect(prove('widening', { checks: [exact], solution })).toEqual(
      [moreRules, moreVerbs, moreGroups, moreResources, moreSubjects].map((name) => `PASS ${name}`),
    );
  });

  it('skips an addition that another role already grants', () => {
    const prepare = [
      'kubectl create role deleter -n mill --verb=delete --resource=pods',
      'kubectl create rolebinding deleter -n mill --role=deleter --user=ada',
    ];
    const checks = [{ kind: 'authz', user: 'ada', allow: [getPods], mayGain: [] }];
    expect(prove('widening', { prepare, checks, solution })).toContain(`PASS ${role} "create" added to rules[0].verbs`);
  });

  it('widens only the new rule of an existing role, even without a binding', () => {
    const rule = '{"apiGroups":["*"],"resources":["*"],"verbs":["list"]}';
    const patch = `kubectl patch role reader -n mill --type=json -p '[{"op":"add","path":"/rules/-","value":${rule}}]'`;
    const fields = { prepare: [createRole], checks: [configMapExists('done')] };
    expect(prove('widening', { ...fields, solution: `${patch}\nkubectl create cm done -n mill` })).toEqual([
      hole(moreRules, 'a subject of the role can also delete secrets in namespace mill'),
      hole(
        `${role} "delete" added to rules[1].verbs`,
        'a subject of the role can also delete secrets in namespace mill',
      ),
    ]);
  });

  it('leaves a solution that fails to its own proof', () => {
    expect(prove('widening', { checks: [exact], solution: createRole })).toEqual([]);
  });
});

describe('exemptions', () => {
  it('cover only their object and lists', () => {
    const exemptions = [
      {
        proof: 'widening',
        object: 'Role/reader',
        lists: ['rules', 'apiGroups', 'subjects'],
        reason: 'Any role will do.',
      },
    ];
    expect(prove('widening', { checks: [sampled], solution, exemptions })).toEqual([
      `PASS ${moreRules}: exempt: Any role will do.`,
      `PASS ${moreVerbs}`,
      hole(moreResources, 'user ada can also get secrets in namespace mill'),
      hole(moreSubjects, 'user another-user can also get pods in namespace mill'),
    ]);
  });

  it('are reported if they are not needed', () => {
    const exemptions = [{ proof: 'widening', reason: 'Outdated.' }];
    expect(prove('widening', { checks: [exact], solution, exemptions }).at(-1)).toBe(
      'WARN exemptions: no widened solution needs the exemption "Outdated."',
    );
  });

  it.each([
    [{ proof: 'widening' }, 'reason is missing'],
    [{ proof: 'widening', reason: ' ' }, 'must not be empty'],
    [
      { proof: 'coverage', reason: 'R' },
      'must be one of widening, other-changes, findings, verification, waiting, test-pods, test-objects',
    ],
  ])('refuse %j', (exemption, message) => {
    expect(() => createLab({ checks: [exact], solution, exemptions: [exemption] })).toThrow(message);
  });
});

describe('NetworkPolicies', () => {
  const web = { namespace: 'mill', pods: 'app=web' };
  const db = { namespace: 'mill', pods: 'app=db' };
  const allow = [{ from: web, to: db, ports: [5432] }];
  const policy = `kubectl apply -n mill -f - <<EOF
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: db}
spec:
  podSelector: {matchLabels: {app: db}}
  ingress: [{from: [{podSelector: {matchLabels: {app: web}}}], ports: [{port: 5432}]}]
EOF`;
  const names = [
    '{"from":[{"ipBlock":{"cidr":"172.17.0.0/16"}}],"ports":[{"protocol":"TCP","port":6379}]} added to spec.ingress',
    '{"ipBlock":{"cidr":"172.17.0.0/16"}} added to spec.ingress[0].from',
    '{"namespaceSelector":{"matchLabels":{"project":"myproject"}}} added to spec.ingress[0].from',
    '{"podSelector":{"matchLabels":{"role":"frontend"}}} added to spec.ingress[0].from',
    '{"protocol":"TCP","port":6379} added to spec.ingress[0].ports',
  ].map((addition) => `NetworkPolicy/db in mill with ${addition}`);
  const proveDenying = (deny: object) =>
    prove('widening', { checks: [{ kind: 'probe', traffic: { allow, deny: [deny] } }], solution: policy });

  it('reports each peer and port that a sample misses', () => {
    expect(proveDenying({ from: web, to: db, ports: [80] })).toEqual(
      names.map((name) => expect.stringContaining(hole(name, ''))),
    );
  });

  it('passes if the check denies all other traffic', () => {
    expect(proveDenying({ to: db })).toEqual(names.map((name) => `PASS ${name}`));
  });
});
