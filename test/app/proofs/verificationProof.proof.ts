// Tests which wrong answers the verification proof examines, and which differences in the output count.
import { describe, expect, it } from 'vitest';
import { surveyVerification } from '#app/proofs/verificationProof.ts';
import { normalizeOutputs } from '#practice/walkthrough/normalize.ts';
import { configMapExists, createRuns, prove, type SmallLab } from './fixture.ts';

describe('the proof', () => {
  const create = (grain: string): string => `kubectl create configmap flour -n mill --from-literal=grain=${grain}`;
  const hasRye = { ...configMapExists('flour'), conditions: [{ that: 'object.data.grain == "rye"', expect: 'rye' }] };
  const list = 'kubectl get configmap flour -n mill';
  const labWith = (verify: string, fields?: Partial<SmallLab>): SmallLab => ({
    checks: [hasRye],
    solution: `# Create it\n${create('rye')}\ngrain=$(${list} -o jsonpath={.data.grain})\n# Verify it\n${verify}\n`,
    wrong: create('oat'),
    ...fields,
  });
  const survey = (lab: SmallLab) => Object.fromEntries(surveyVerification(createRuns(lab), {}).revealing);

  it('finds the commands that reveal each mistake, with the variables of that answer', () => {
    expect(survey(labWith(`${list}\necho $grain`))).toEqual({ 'wrong/first.sh': [0, 1], 'wrong/second.sh': [1] });
  });

  it('reports a difference that the walkthrough does not show, unless it is exempt', () => {
    const verify = `${list} -o yaml\n#> name:`;
    expect(prove('verification', labWith(verify))).toEqual([
      'WARN verification: the Verify step prints the same after wrong/second.sh as after the solution',
    ]);
    const exemptions = [{ proof: 'verification', scripts: ['first.sh', 'second.sh'], reason: 'R' }];
    expect(prove('verification', labWith(verify, { exemptions }))).toEqual([
      'PASS verification: the Verify step reveals each mistake',
      'WARN exemptions: wrong/first.sh does not need the exemption "R"',
    ]);
  });

  it('reports a step that cannot be repeated', () => {
    expect(prove('verification', labWith('kubectl create namespace test\n#> created'))).toEqual([
      'WARN verification: "kubectl create namespace test" does not print the expected lines when it runs again',
    ]);
  });

  it('continues after a wait that never ends', () => {
    const wait = `until ${list} -o yaml | grep -q rye; do sleep 60; done`;
    expect(survey(labWith(`${wait}\necho $grain`))).toEqual({ 'wrong/first.sh': [1], 'wrong/second.sh': [1] });
  });

  const sack = { resource: 'configmaps', namespace: 'mill', name: 'sack' };

  it('leaves out an answer that breaks a constraint', () => {
    const wrong = `${create('rye')}\nkubectl create configmap sack -n mill`;
    const checks = [hasRye, { kind: 'absent', ...sack, expect: 'no sack' }];
    expect(survey(labWith(list, { checks, wrong }))).toEqual({ 'wrong/first.sh': [0] });
  });

  it('leaves out an answer of which only the history is wrong', () => {
    const checks = [hasRye, { kind: 'history', ...sack, ever: [{ that: 'object != null', expect: 'a sack' }] }];
    expect(survey(labWith(list, { checks, wrong: create('rye') }))).toEqual({ 'wrong/first.sh': [0] });
  });
});

describe('the comparison', () => {
  /** `|` separates the outputs of two commands. */
  const normalize = (text: string, task: string): string[] =>
    normalizeOutputs(
      text.split('|').map((output) => output.split('\n')),
      task,
    );

  it.each([
    ['ages', 'NAME   AGE\nweb    5m', 'NAME   AGE\nweb    62s'],
    ['generated names', 'web-68ffb6f964-b8zn2', 'web-5d4c7b9f8-fgg2x'],
    ['addresses', 'Endpoints: 10.244.1.4:80', 'Endpoints: 10.244.2.17:80'],
    ['order', 'a\nb', 'b\na'],
  ])('ignores %s', (_, a, b) => expect(normalize(a, '')).toEqual(normalize(b, '')));

  it.each([
    ['a quantity', 'cpu: 5m', 'cpu: 62m', ''],
    ['a port', '10.244.1.4:80', '10.244.1.4:81', ''],
    ['a range', '10.244.0.0/24', '10.244.1.0/24', ''],
    ['an address of the task', '192.0.2.20', '192.0.2.2', 'Use 192.0.2.20.'],
    ['an address outside the range of the task', '10.7.0.5', '10.96.0.5', 'Use 10.7.0.0/16.'],
    ['a file that differs from its source', '10.96.0.5|10.96.0.5', '10.96.0.5|10.244.1.4', ''],
    ['an order that the task asks for', 'a\nb', 'b\na', 'Sort the names.'],
  ])('counts %s', (_, a, b, task) => expect(normalize(a, task)).not.toEqual(normalize(b, task)));
});
