// helm status: prints the status and resources of a release.
import { exactly, type HelmCommand } from '../call.ts';
import { parseOutputFormat } from '../output.ts';
import { fetchReleaseResources, printRelease } from '../releases/printRelease.ts';
import { connectReleaseContext, findRelease } from '../releases/releaseContext.ts';

export const status: HelmCommand = {
  path: 'status',
  takes: exactly(1),
  run(call) {
    const format = parseOutputFormat(call);
    const releaseContext = connectReleaseContext(call);
    const { chart: _, ...release } = findRelease(releaseContext, call.args[0] ?? '', call.flags.int('revision'));
    const infos = releaseContext.cluster.build(release.manifest ?? '');
    printRelease(call, release, {
      resources: fetchReleaseResources(call, releaseContext.cluster, infos, format === 'table' ? 'table' : 'json'),
    });
  },
};
