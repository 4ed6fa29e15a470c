// cka-lab incident: starts a generated troubleshooting lab. cka-lab incident list: lists the faults that it can have.

import { Option } from 'commander';
import { faultLayerNames } from '#practice/labs/index.ts';
import { readIncidentCatalog } from '../../content/labs.ts';
import { writeOut } from '../../system/stdio.ts';
import { faultsJson, formatFaultList } from '../text/faultList.ts';
import { detectOutputStyle } from '../text/outputStyle.ts';
import { createLevelOption } from './levelOption.ts';
import { parseSeed, startIncident } from './start.ts';
import type { AddCommand } from './types.ts';
import { createYesOption } from './yesOption.ts';

export const incident: AddCommand = (program) => {
  const command = program
    .command('incident')
    .description('troubleshoot a cluster with randomly drawn faults')
    .addOption(
      createLevelOption('one fault (easy, the default), two (exam), or three or more with distractions (hard)'),
    )
    .addOption(new Option('--layer <layer>', 'include a fault in this layer').choices(faultLayerNames))
    .option('--seed <number>', 'random seed, to repeat an incident', parseSeed)
    .addOption(createYesOption())
    .action(startIncident);
  command
    .command('list')
    .description('list the faults that an incident can have')
    .option('--json', 'print the faults as JSON')
    .action(({ json }: { json?: boolean }) => {
      const faults = faultLayerNames.flatMap((name) =>
        readIncidentCatalog().faults.filter((fault) => fault.layer === name),
      );
      writeOut(json ? faultsJson(faults) : formatFaultList(faults, detectOutputStyle()));
    });
};
