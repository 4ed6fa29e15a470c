// A diagnosis for the tests of screens.
import { phrase } from '#practice/diagnosis/phrases.ts';
import type { Diagnosis } from '#practice/diagnosis/types.ts';

const subject = phrase('subject.object', { kind: 'PVC', name: 'data' });

export const sampleDiagnosis: Diagnosis = {
  kind: 'mistake',
  key: 'sample',
  checks: ['bound'],
  isHidden: false,
  where: subject,
  subjects: ['PersistentVolumeClaim/default/data'],
  what: [phrase('verdict.none', { state: phrase('state.noField', { subject, setting: '`spec.storageClassName`' }) })],
  command: 1,
  others: 0,
  concept: 'You left out the storage class.',
  repair: [{ command: 'kubectl edit pvc data', edit: [' spec:', '+  storageClassName: fast'] }],
  evidence: undefined,
};
