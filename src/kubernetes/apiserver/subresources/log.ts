// GET pods/NAME/log: fetches container logs from the kubelet on the Pod's node.
import { getQueryParam } from '../context.ts';
import { getObject } from '../handlers/read.ts';
import { queryFlag } from '../route.ts';
import { kubeletOfPod, resolveContainerName } from './podContainer.ts';
import type { SubresourceHandlers } from './types.ts';

const flags = ['previous', 'timestamps'];

export const log: SubresourceHandlers = {
  GET(context) {
    const pod = getObject(context);
    const container = resolveContainerName(context, pod);
    // An unscheduled Pod has no kubelet, so its log is empty.
    if (!pod.spec.nodeName) return { code: 200, body: '' };
    return {
      code: 200,
      body: kubeletOfPod(context, pod).containerLogs(pod, container, (name) =>
        flags.includes(name) ? String(queryFlag(context.request, name)) : getQueryParam(context, name),
      ),
    };
  },
};
