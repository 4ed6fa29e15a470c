// Tests the text that is derived from a solution, and the proof that types it.
import { expect, it } from 'vitest';
import { proveWalkthrough } from '#app/proofs/walkthrough/index.ts';
import { expandDifference } from '#practice/labs/difference.ts';
import { createRuns } from './fixture.ts';

const checks = [
  {
    ...{ kind: 'object', resource: 'configmaps', namespace: 'mill', name: 'flour' },
    conditions: [{ that: 'object.data.grain == "rye"', expect: 'rye', found: 'object.data.grain' }],
  },
];

const prove = (solution: string) =>
  proveWalkthrough(
    createRuns({ prepare: ['kubectl create configmap flour -n mill --from-literal=grain=oat'], checks, solution }),
    'at once',
  );

it('shows logins, edits, waits, values and the selected output', () => {
  const { passed, transcript } = prove(`# List the ConfigMaps
# Only \`flour\` has data of ours.
kubectl get configmaps -n mill
#> ^flour +(1)

# Change the grain
name=$(kubectl get configmaps -n mill -o jsonpath='{.items[0].metadata.name}')
kubectl patch configmap $name -n mill -p '{"data":{"grain":"rye"}}'
sleep 10

# Change a file on a node
ssh node01 "sudo sed -i 's/^healthzPort: .*/healthzPort: 10249/' /var/lib/kubelet/config.yaml"

# Verify the port
ssh node01 sudo grep healthzPort /var/lib/kubelet/config.yaml
`);
  expect(transcript?.join('\n')).toMatchInlineSnapshot(`
    "1/4  List the ConfigMaps
         Only \`flour\` has data of ours.
      base$ kubectl get configmaps -n mill
         NAME    DATA   …
         flour   1

    2/4  Change the grain
      base$ kubectl edit configmap flour -n mill
       │  data:
       │ -  grain: oat
       │ +  grain: rye
       │  kind: ConfigMap
         Wait about 10 seconds.

    3/4  Change a file on a node
      base$ ssh node01
      node01$ sudo vim /var/lib/kubelet/config.yaml
       │  healthzBindAddress: 127.0.0.1
       │ -healthzPort: 10248
       │ +healthzPort: 10249
       │  httpCheckFrequency: 0s

    4/4  Verify the port
      node01$ sudo grep healthzPort /var/lib/kubelet/config.yaml
         healthzPort: 10249
      node01$ exit"
  `);
  expect(passed).toBe(true);
});

it('reports what makes a working solution a poor example', () => {
  const { points, details } = prove(`kubectl get configmap flour -n mill
#> barley
kubectl patch configmap flour -n mill -p '{"data":{"grain":"rye"}}'
kubectl get configmaps -n mill | awk '{print $1}'
`);
  expect(points).toBe(100);
  expect(details).toMatchInlineSnapshot(`
    [
      "the pattern "barley" does not match the output of "kubectl get configmap flour -n mill":
    NAME    DATA   AGE
    flour   1      30s
    ",
      "the first commands have no comment with a title",
      "the last step must have a title that starts with "Verify", and show output",
      ""kubectl get configmaps -n mill | awk '{print $1}'" shows sed or awk",
    ]
  `);
});

it('expands a script that is written as a difference, and refuses one that no longer applies', () => {
  const solution = '# Create it\nkubectl create ns mill\n#> created\n';
  const expand = (from: string): string =>
    expandDifference(
      'wrong/a.yaml',
      `description: A typo.\nreplace: [{from: ${from}, to: mil}]\nafter: ls\n`,
      solution,
    );
  expect(expand('mill')).toBe('# A typo.\nkubectl create ns mil\nls\n');
  expect(() => expand('barn')).toThrow('must occur once in solution.sh, but occurs 0 times');
  expect(() => expand('c')).toThrow('must occur once in solution.sh, but occurs 2 times');
});

it('shows no editor for lines that another program writes to the file', () => {
  const { transcript } = prove(`# Sort the grains
printf 'rye\\noat\\n' | sort > grains.txt
`);
  expect(transcript?.join('\n')).toMatchInlineSnapshot(`
    "1/1  Sort the grains
      base$ printf 'rye\\noat\\n' | sort > grains.txt"
  `);
});
