// An observer for Live that watches a cluster of the test.
import type { AppClusterObserver } from '#app/ui/appDeps.ts';
import { observeTraffic } from '#cluster/trafficLog.ts';
import type { Cluster } from '#practice/live/trace/index.ts';
import { runScriptOnHost } from '#practice/runner/scripts/run.ts';

export const observerFactory = (cluster: Cluster): (() => AppClusterObserver) => {
  const type: AppClusterObserver['type'] = (lines) => {
    for (const { host, line } of lines) {
      const { status, stderr } = runScriptOnHost(cluster, host, line);
      if (status !== 0) return stderr;
    }
    return undefined;
  };
  const poller: AppClusterObserver = {
    ...{ cluster, type, listens: false, close: () => {} },
    watch: () => {
      if (poller.listens) observeTraffic(cluster.state);
    },
  };
  return () => poller;
};
