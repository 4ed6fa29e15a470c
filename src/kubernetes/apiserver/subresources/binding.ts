// POST pods/NAME/binding: the scheduler's request to assign a Pod to a node.

import { decodeKind } from '../decodeBody.ts';
import { bindPodToNode } from '../registry/bindings.ts';
import type { SubresourceHandlers } from './types.ts';

export const binding: SubresourceHandlers = {
  POST(context) {
    const body = decodeKind(context, { group: '', version: 'v1', kind: 'Binding' });
    bindPodToNode(context, context.info.name as string, body);
    return { code: 201, body: { kind: 'Status', apiVersion: 'v1', metadata: {}, status: 'Success', code: 201 } };
  },
};
