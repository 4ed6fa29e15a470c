// POST pods/NAME/attach: forwards stdin to the container's PID 1 if it reads input. Otherwise the response instructs
// the client to follow the container log.
import { getObject } from '../handlers/read.ts';
import { queryFlag } from '../route.ts';
import { kubeletOfPod, preflightOkResponse, resolveContainerName } from './podContainer.ts';
import type { SubresourceHandlers } from './types.ts';

export const attach: SubresourceHandlers = {
  POST(context) {
    const pod = getObject(context);
    const container = resolveContainerName(context, pod);
    const kubelet = kubeletOfPod(context, pod);
    const { isProbe, stdin, session } = context.request.body ?? {};
    if (isProbe) return preflightOkResponse;

    const open = queryFlag(context.request, 'stdin');
    const request = { terminal: queryFlag(context.request, 'tty'), session, ...(open ? { input: stdin } : {}) };
    const response = kubelet.attach(pod, container, request);
    return { code: 200, body: open ? response : { follow: true } };
  },
};
