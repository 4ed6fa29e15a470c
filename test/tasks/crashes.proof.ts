// A crash in the simulator must fail the proof of a task that reaches it.
// @module-tag nightly
import { afterEach, expect, it, vi } from 'vitest';
import { ApiClient } from '#kubernetes/client/index.ts';
import { Etcd } from '#kubernetes/etcd/index.ts';
import { tasks } from './catalog.ts';
import { proveVariant } from './index.ts';

afterEach(() => void vi.restoreAllMocks());

it.each([
  ['a controller', ApiClient.prototype, 'create', '"SuccessfulCreate"'],
  ['the kubelet', ApiClient.prototype, 'create', '"Pulling"'],
  ['the API server', Etcd.prototype, 'txn', '"SuccessfulCreate"'],
])('a crash in %s fails a proof', (_, prototype, method, trigger) => {
  const prove = () => proveVariant(tasks.find(({ id }) => id === 'dr-create-deploy')!, 0);
  prove();

  const methods = prototype as unknown as Record<string, (...args: unknown[]) => unknown>;
  const original = methods[method]!;
  vi.spyOn(methods, method).mockImplementation(function (this: unknown, ...args) {
    if (JSON.stringify(args).includes(trigger)) throw new Error('planted');
    return original.apply(this, args);
  });
  expect(prove).toThrow('planted');
});
