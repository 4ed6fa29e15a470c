// Collects the `cka-lab:` notices of one kubectl or helm command and prints them after its own output.
import type { Program } from '#lib/sim/index.ts';
import type { KubectlEnvironment } from './environment.ts';

export function* withLimitNotices(
  environment: KubectlEnvironment,
  run: (environment: KubectlEnvironment) => Program<number>,
): Program<number> {
  const notices = new Set<string>();
  const noteLimit = (notice: string | undefined): void => void (notice && notices.add(notice));
  const fetch: KubectlEnvironment['fetch'] = (url) => {
    const response = environment.fetch?.(url);
    noteLimit(response?.notice);
    return response;
  };
  // Copying the descriptors keeps lazy properties lazy.
  const copy = Object.defineProperties({}, Object.getOwnPropertyDescriptors(environment)) as KubectlEnvironment;
  const status = yield* run(Object.assign(copy, { fetch, noteLimit }));
  for (const notice of notices) environment.stderr(notice);
  return status;
}
