// Where a task only requires that two places agree, the user's value is no mistake, and the repair uses it.
import { expect, it } from 'vitest';
import { readLab } from '#app/content/labs.ts';
import { splitScript } from '#practice/diagnosis/scripts.ts';
import { drawValues, withValues } from '#practice/labs/index.ts';
import { getTask } from '../../tasks/catalog.ts';
import { formatDiagnosis, ScriptedTask } from './scripts.ts';

const lab = getTask('sn-selectorless-endpointslice').load(0);
const task = new ScriptedTask({ ...lab, wrong: {} });
const [service = '', slice = ''] = splitScript(lab.solution).filter((line) => line.startsWith('kubectl apply'));

const namePort = (line: string, name: string): string => line.replace('name: https', `name: ${name}`);
const omitPortName = (line: string): string => line.replace(/name: https\s+/, '');

it.each([
  ['only a Service, with its own port name', [namePort(service, 'web')]],
  ['only a Service, without a port name', [omitPortName(service)]],
  ['only an EndpointSlice, without a port name', [omitPortName(slice)]],
  ['two different port names', [namePort(service, 'web'), namePort(slice, 'other')]],
  ['a wrong port beside its own name', [namePort(service, 'web').replace(/ port: \d+/, ' port: 81')]],
  ['a rejected EndpointSlice', [namePort(service, 'web'), namePort(slice, 'web').replace('addressType', 'adressType')]],
])('diagnoses %s', (_, lines) => {
  expect(formatDiagnosis(task.diagnoseScript(lines.join('\n')).diagnosis)).toMatchSnapshot();
});

it('does not call a value misplaced that another container lacks', { tags: ['nightly'] }, () => {
  const template = readLab('wl-requests-share-node')!;
  const values = { ...drawValues(template, 0), ns: 'bindery', app: 'folio', replicas: 3 };
  const script = `kubectl -n bindery scale deploy folio --replicas=0
kubectl -n bindery set resources deploy folio -c press --requests=cpu=420m,memory=920Mi
kubectl -n bindery scale deploy folio --replicas=3
sleep 60`;

  const { diagnosis } = new ScriptedTask(withValues(template, values)).diagnoseScript(script);
  expect(formatDiagnosis(diagnosis)).toMatchSnapshot();
});
