// POST pods/NAME/portforward: sends bytes to a Pod's port and returns the reply.
import { badRequest } from '../../apimachinery/status.ts';
import { getObject } from '../handlers/read.ts';
import { kubeletOfPod, preflightOkResponse } from './podContainer.ts';
import type { SubresourceHandlers } from './types.ts';

export const portforward: SubresourceHandlers = {
  POST(context) {
    const pod = getObject(context);
    const kubelet = kubeletOfPod(context, pod);
    const { isProbe, port, data = '' } = context.request.body ?? {};
    if (isProbe) return preflightOkResponse;
    if (typeof port !== 'number') throw badRequest('you must specify at least 1 port');
    return { code: 200, body: { data: kubelet.portForward(pod, port, data) } };
  },
};
