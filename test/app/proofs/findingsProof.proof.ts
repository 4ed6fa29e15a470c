// Tests that the findings proof reports findings that name no difference, and the protection proof unprotected fields.
import { describe, expect, it } from 'vitest';
import { configMapExists, prove, type SmallLab } from './fixture.ts';

describe('findings', () => {
  const labWith = (found: string, exemptions?: object[]): SmallLab => ({
    checks: [
      {
        ...configMapExists('flour'),
        conditions: [{ that: 'object.data.grain == "rye"', expect: 'the right content', found }],
      },
    ],
    solution: 'kubectl create configmap flour -n mill --from-literal=grain=rye',
    wrong: 'kubectl create configmap flour -n mill --from-literal=grain=oat',
    ...(exemptions && { exemptions }),
  });
  const passes = ['PASS findings: the findings name what differs'];

  it.each(['object.data.grain', '"another grain"'])('accepts %s', (found) => {
    expect(prove('findings', labWith(found))).toEqual(passes);
  });

  it('reports a fixed text, unless that script has an exemption', () => {
    const exempt = (script: string): object[] => [{ proof: 'findings', scripts: [script], reason: 'R' }];
    expect(prove('findings', labWith('"it differs"', exempt('first.sh')))).toEqual([
      'WARN findings: no finding of wrong/second.sh names a key or a value that differs from the solution: Expected: the right content. Found: it differs',
      'WARN exemptions: wrong/first.sh does not need the exemption "R"',
    ]);
    expect(prove('findings', labWith('"it differs"', exempt('second.sh')))).toEqual(passes);
  });

  it('reports an exemption that no script needs', () => {
    expect(prove('findings', labWith('object.data.grain', [{ proof: 'findings', reason: 'R' }]))).toEqual([
      ...passes,
      'WARN exemptions: no wrong script needs the exemption "R"',
    ]);
  });
});

describe('other changes', () => {
  const labWith = (constraint: string, selection: object): SmallLab => ({
    prepare: ['kubectl create deployment web -n mill --image=nginx:1.29'],
    constraint,
    checks: [
      configMapExists('done'),
      { kind: 'unchanged', objects: [{ resource: 'deployments.apps', namespace: 'mill', ...selection }] },
    ],
    solution: 'kubectl create configmap done -n mill',
  });
  const some = { fields: ['image', 'env', 'resources'].map((field) => `spec.template.spec.containers.*.${field}`) };

  it.each(['Do not modify the `web` container.', 'Keep `web`. Do not make any other changes to the Deployment.'])(
    'reports the unprotected fields for "%s"',
    (constraint) => {
      expect(prove('protection', labWith(constraint, some))).toEqual([
        "WARN other changes to Deployment/web: the score is still 100 after a change to the container's envFrom, imagePullPolicy, lifecycle, livenessProbe, ports, readinessProbe, resizePolicy, securityContext, startupProbe, stdin, stdinOnce, terminationMessagePath, terminationMessagePolicy, tty, workingDir",
      ]);
    },
  );

  it('accepts a container that is protected by name', () => {
    const selection = { fields: ['spec.template.spec.containers.name=nginx'] };
    expect(prove('protection', labWith('Do not modify `web`.', selection))).toEqual([
      'PASS other changes to Deployment/web: each change loses points',
    ]);
  });

  it('does not apply if the task names the protected fields', () => {
    expect(prove('protection', labWith('Do not change the image of `web`.', some))).toEqual([]);
  });
});
