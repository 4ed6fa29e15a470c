// cka-lab why: prints the chain from a symptom to its cause. Exits with 0 whether or not it finds one.
import type { Command } from 'commander';
import { explainForUser } from '#practice/session/why/index.ts';
import { isRealLabActive } from '../../remote/labs.ts';
import { openUserLab } from '../../run/kubectl.ts';
import { closeOrphanedCluster, createDiskSessionStore } from '../../session/diskSessionStore.ts';
import { createWhyCaller } from '../../shell/whyCaller.ts';
import { labHome } from '../../system/home.ts';
import { writeOut } from '../../system/stdio.ts';
import { runWhy } from '../../ui/text/why.ts';
import { getSimulatedCaller } from '../inProcess.ts';
import { detectTextStyle } from '../text/outputStyle.ts';
import type { AddCommand } from './types.ts';

export const why: AddCommand = (program) => {
  program
    .command('why')
    .description('explain a failure, from its symptom to its cause')
    .usage('[options] [KIND/NAME | -- COMMAND...]')
    .argument(
      '[target...]',
      'an object or a command (default: the last command that failed, or else what is unhealthy)',
    )
    .option('-n, --namespace <name>', 'namespace of the object')
    .option('--all', 'show the whole chain in a troubleshooting lab, not one more link')
    .option('--json', 'print the whole chain as JSON')
    .option('--lang <language>', 'language of the explanation')
    .allowUnknownOption()
    .action((_: string[], __: unknown, command: Command) => {
      const style = detectTextStyle(command.opts().lang ?? program.opts().lang);
      if (isRealLabActive()) throw new Error(style.translations.format('why.output.realCluster'));

      closeOrphanedCluster();
      const lease = openUserLab();
      const store = createDiskSessionStore(labHome(), lease);

      // The app's prompt has no Commander, so both use a parser of their own, which also needs to see the `--`.
      const caller = getSimulatedCaller();
      const args = caller?.args.slice(1) ?? process.argv.slice(process.argv.indexOf('why', 2) + 1);
      const render = runWhy(
        args,
        (target, all) => explainForUser(store, target, createWhyCaller(lease, caller?.shell), all),
        style.translations,
      );
      writeOut(`${render(style).join('\n')}\n`);
    });
};
