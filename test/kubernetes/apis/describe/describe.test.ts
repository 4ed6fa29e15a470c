// Compares the complete describe output of each case with described.txt.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import type { KubeObject } from '#kubernetes/apimachinery/object.ts';
import { notFound } from '#kubernetes/apimachinery/status.ts';
import type { DescribeReader } from '#kubernetes/apis/describe/contract.ts';
import { formatFieldLabel } from '#kubernetes/apis/describe/generic.ts';
import { describeObject } from '#kubernetes/apis/describe/object.ts';
import { describerFor } from '#kubernetes/apis/describers.ts';
import type { ObjectOf } from '#kubernetes/apis/types.ts';
import { baselineRelease } from '#releases/index.ts';
import { cases, now } from './cases.ts';

const sections = readFileSync(new URL('described.txt', import.meta.url), 'utf8').split(/^# (.*)\n/m);
const textOf = (name: string): string | undefined => sections[sections.indexOf(name) + 1];

function readerOf(found: Record<string, KubeObject[]> = {}): DescribeReader {
  return {
    get: (resource, name) => {
      throw notFound(
        { group: resource.split('.').slice(1).join('.'), resource: resource.split('.')[0] as string },
        name,
      );
    },
    list: <R extends string>(resource: R) => (found[resource] ?? []) as ObjectOf<R>[],
  };
}

test.each(cases)('%s', (name, resource, object, found) => {
  const text = describeObject(describerFor(resource), object, {
    reader: readerOf(found),
    now,
    showEvents: true,
    release: baselineRelease,
  });
  expect(text).toBe(textOf(name));
});

test.each([
  ['apiVersion', 'API Version'],
  ['uid', 'UID'],
  ['hostIPs', 'Host I Ps'],
  ['seLinuxMount', 'Se Linux Mount'],
  ['fsGroupPolicy', 'Fs Group Policy'],
  ['JSONSchemaProps', 'JSONSchema Props'],
  ['x-kubernetes-int', 'X - Kubernetes - Int'],
  ['$patch', '$patch'],
  ['tls.crt', 'tls.crt'],
])('the field %s is shown as %s', (field, label) => {
  expect(formatFieldLabel(field)).toBe(label);
});
