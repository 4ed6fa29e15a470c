// helm version: prints the build information.

import { goQuote } from '#kubernetes/apimachinery/index.ts';
import { parseGoTemplate } from '#lib/go/goTemplate.ts';
import { clientReleaseOf } from '../../kubectl/environment.ts';
import { exactly, type HelmCommand } from '../call.ts';

export const version: HelmCommand = {
  path: 'version',
  takes: exactly(0),
  run({ environment, flags, print }) {
    const helmBuildInfo = clientReleaseOf(environment).tools.helm.build;
    const template = flags.string('template');
    if (template) print(parseGoTemplate(template, { name: '_' }).execute(helmBuildInfo));
    else if (flags.bool('short')) print(`${helmBuildInfo.Version}+g${helmBuildInfo.GitCommit.slice(0, 7)}\n`);
    else
      print(
        `version.BuildInfo{${Object.entries(helmBuildInfo)
          .map(([name, value]) => `${name}:${goQuote(value)}`)
          .join(', ')}}\n`,
      );
  },
};
