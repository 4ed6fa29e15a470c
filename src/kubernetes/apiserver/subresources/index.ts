// The registry of subresource handlers.
import { getOwn } from '#lib/json.ts';
import { handleUpdate } from '../handlers/create.ts';
import { handlePatch } from '../handlers/patch.ts';
import { handleGet } from '../handlers/read.ts';
import { approval } from './approval.ts';
import { attach } from './attach.ts';
import { binding } from './binding.ts';
import { eviction } from './eviction.ts';
import { exec } from './exec.ts';
import { log } from './log.ts';
import { finalize, podPartialUpdate } from './partialUpdates.ts';
import { portforward } from './portforward.ts';
import { proxy } from './proxy.ts';
import { scale } from './scale.ts';
import { token } from './token.ts';
import type { SubresourceHandlers } from './types.ts';

const status: SubresourceHandlers = { GET: handleGet, PUT: handleUpdate, PATCH: handlePatch };

/**
 * Keyed by subresource name, or by a qualified name such as `pods/log` where the name alone is ambiguous. Keep each
 * entry on one line.
 */
const subresources: Readonly<Record<string, SubresourceHandlers>> = {
  approval,
  attach,
  binding,
  ephemeralcontainers: podPartialUpdate,
  eviction,
  exec,
  finalize,
  log,
  portforward,
  proxy,
  resize: podPartialUpdate,
  scale,
  status,
  token,
};

export const subresourceHandlersOf = (subresource: string): SubresourceHandlers | undefined =>
  getOwn(subresources, subresource);
