// Tests a Job's generated selector, its mutable fields and its table row.
import { describe, expect, it } from 'vitest';
import type { Json } from '#lib/json.ts';
import { buildStoredObject, errorsOnCreate, errorsOnUpdate, resourceOf, uid } from '../../objects.ts';

const manifest = (spec = ''): string =>
  `{apiVersion: batch/v1, kind: Job, metadata: {name: j}, spec: {${spec} template: {spec: {restartPolicy: Never, containers: [{name: c, image: "busybox:1.36"}]}}}}`;

describe('a Job', () => {
  it('selects Pods by its UID', () => {
    const job = buildStoredObject(manifest());
    expect(job.spec.selector).toEqual({ matchLabels: { 'batch.kubernetes.io/controller-uid': uid } });
    const labels = {
      'batch.kubernetes.io/controller-uid': uid,
      'batch.kubernetes.io/job-name': 'j',
      'controller-uid': uid,
      'job-name': 'j',
    };
    expect(job.spec.template.metadata.labels).toEqual(labels);
    expect(job.metadata.labels).toEqual(labels);
    expect(errorsOnCreate(job)).toEqual([]);
  });

  it('has an immutable template', () => {
    const [text = ''] = errorsOnUpdate(buildStoredObject(manifest()), (job) =>
      Object.assign(job.spec.template.spec.containers[0], { image: 'busybox:1.37' }),
    );
    expect(text.replace(/\{.*\}/, '{}')).toBe('spec.template: Invalid value: {}: field is immutable');
    const shown = JSON.parse(/\{.*\}/.exec(text)?.[0] ?? '');
    expect(Object.keys(shown)).toEqual(['labels', 'Spec']);
    expect(shown.Spec.Containers[0]).toMatchObject({
      Name: 'c',
      Image: 'busybox:1.37',
      Command: null,
      WorkingDir: '',
      Resources: { Limits: null, Requests: null, Claims: null },
      TTY: false,
    });
    expect(shown.Spec).toMatchObject({
      Volumes: null,
      RestartPolicy: 'Never',
      DNSPolicy: 'ClusterFirst',
      SecurityContext: { HostNetwork: false, FSGroup: null },
    });
  });

  it('allows scheduling changes only before it starts', () => {
    const place = (job: Json): void => Object.assign(job.spec.template.spec, { nodeSelector: { disk: 'ssd' } });
    expect(errorsOnUpdate(buildStoredObject(manifest('suspend: true,')), place)).toEqual([]);
    expect(errorsOnUpdate(buildStoredObject(manifest()), place)).toHaveLength(1);
  });
});

describe('the table row of a Job', () => {
  it('shows its status', () => {
    const now = Date.UTC(2026, 10, 21);
    const row = (status: Json): unknown[] =>
      resourceOf(buildStoredObject(manifest()))
        .logic.row?.({ ...buildStoredObject(manifest('completions: 3,')), status }, { now })
        ?.slice(1, 4) ?? [];
    expect(row({ startTime: '2026-11-20T23:59:00Z' })).toEqual(['Running', '0/3', '60s']);
    expect(
      row({
        startTime: '2026-11-20T23:59:00Z',
        completionTime: '2026-11-20T23:59:30Z',
        succeeded: 3,
        conditions: [{ type: 'Complete', status: 'True' }],
      }),
    ).toEqual(['Complete', '3/3', '30s']);
    expect(row({ conditions: [{ type: 'Suspended', status: 'True' }] })).toEqual(['Suspended', '0/3', '']);
  });
});
